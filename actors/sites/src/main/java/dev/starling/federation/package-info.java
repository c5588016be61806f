/**
 * A run among sites that keep their data (cross-silo federated learning), apart from its messages.
 *
 * <p>{@link dev.starling.federation.SiteRequest} is all that a submitter decides. {@link
 * dev.starling.federation.SiteTraining} is one site's share of the work, and {@link
 * dev.starling.federation.SiteReport} its result. Each site hosts one learner, which trains on all
 * of the site's rows, so that no model is ever fitted to a few of them.
 */
package dev.starling.federation;
