/**
 * The rules that choose a learner's node, and the Akka Cluster Sharding entities that host learners
 * there.
 *
 * <p>The coordinator's {@code LearnerMoves} moves a learner with its state, while the other
 * learners train on. A learner with node-local data never changes its node.
 */
package dev.starling.cluster.placement;
