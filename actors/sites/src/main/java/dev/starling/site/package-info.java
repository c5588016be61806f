/**
 * The protocol of sites, as a state machine behind ports for time, disk and sending.
 *
 * <p>There is no coordinator and no membership, because either would need a majority. A submitter
 * puts a {@link dev.starling.site.Question} to each site. Once a run has started, its sites send
 * each other {@link dev.starling.site.RunMessage}s, any of which may be lost. Each site decides for
 * itself, from the heartbeats that it receives, whether it trains or waits, and the sites agree on
 * the final mean by a vote. {@link dev.starling.site.SiteProtocol} is the entry point.
 *
 * <p>Three rules hold throughout. A line is in the audit log before anything that depends on the
 * rows is handed to the network. A decision that must survive a crash is on disk before a peer
 * hears of it. A site counts toward a quorum or a vote only what comes from the counted site
 * itself, or has its signature.
 *
 * <p>The checks against a faulty site assume certificates, and that at most one site lies. They
 * hold with and without DP-SGD, and are tested in 1,000 seeded simulations of outages, in which one
 * site forges claims or results, or has damaged files. A quorum counts only linked sites, and those
 * that have signed a nonce of the last 4 s ({@link dev.starling.site.RelayedLinks}). {@link
 * dev.starling.site.MeanAgreement} checks a mean, {@link dev.starling.site.Invitations} prevents a
 * replay, and {@link dev.starling.site.ModelChoice} compares the answers to the submitter.
 */
package dev.starling.site;
