/**
 * Cluster membership, failure detection and downing.
 *
 * <p>{@code NodeFailureDetector} detects an unresponsive node, and {@code LostNodeRemover} a dead
 * process. {@link dev.starling.cluster.membership.OnSplit} selects the policy for a network
 * partition. {@code SplitHealer} merges the parts afterwards, and {@code FrozenNodeCheck} makes a
 * node rejoin that was removed while paused. {@link dev.starling.cluster.membership.Membership}
 * records joins and departures.
 *
 * <p>Akka's failure detector marks a silent node unreachable after about 4 s, and the split brain
 * resolver decides at least 7 s later.
 */
package dev.starling.cluster.membership;
