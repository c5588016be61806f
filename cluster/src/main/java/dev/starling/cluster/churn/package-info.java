/**
 * The membership history of a run: nodes that left, were lost or joined, the recovery of their
 * learners, and the silences on the links between them, which each node detects with a {@link
 * dev.starling.cluster.churn.SilentLinkDetector}.
 *
 * <p>The coordinator writes a {@link dev.starling.cluster.churn.MembershipLog}; {@link
 * dev.starling.cluster.churn.MembershipEvents} is its snapshot. Times are seconds of run time.
 */
package dev.starling.cluster.churn;
