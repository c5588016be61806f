/**
 * Places learners on nodes, as entities of Akka Cluster Sharding.
 *
 * <p>A learner whose data every node can read may run on any node ({@code LearnerShards}); a
 * learner with node-local data is pinned to that node ({@code PinnedShards}).
 */
package dev.starling.cluster.placement;
