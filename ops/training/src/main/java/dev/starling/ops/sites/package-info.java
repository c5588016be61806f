/**
 * The submitter of a run among sites, {@code train --sites}. The submitter holds no data and
 * decides nothing for a site: it asks, and reports the answers. {@code dev.starling.cluster.site}
 * describes the steps.
 */
package dev.starling.ops.sites;
