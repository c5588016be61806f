/**
 * The rules that choose a learner's node, and the Akka Cluster Sharding entities that host learners
 * there.
 */
package dev.starling.cluster.placement;
