/**
 * The rules of a site that keeps its data, and its record of what left.
 *
 * <p>{@link dev.starling.policy.SitePolicy} is the content of {@code site.conf}. {@link
 * dev.starling.policy.RunCheck} compares a requested run with it, and refuses the run with the name
 * of a {@link dev.starling.policy.PolicyRule}. The checks are pure, and the site runs them itself,
 * so they hold whatever the submitter or a peer does. {@link dev.starling.policy.AuditLog} appends
 * each decision and each release to {@code audit.jsonl}.
 */
package dev.starling.policy;
