/**
 * Which nodes are in the cluster, and who decides that one is lost.
 *
 * <p>{@code NodeFailureDetector} finds that a node does not answer, {@code LostNodeRemover} that
 * its process has gone. What the parts of a cluster do that cannot reach each other says {@link
 * dev.starling.cluster.membership.OnSplit}; {@code SplitHealer} brings them together again, and
 * {@code FrozenNodeCheck} a node that was frozen. {@link
 * dev.starling.cluster.membership.Membership} remembers who was there and who went.
 */
package dev.starling.cluster.membership;
