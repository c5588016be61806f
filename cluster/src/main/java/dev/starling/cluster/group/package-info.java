/**
 * The node of an external learner: the real-time host of {@link dev.starling.group}, which makes
 * the group's decisions.
 *
 * <p>A group has no coordinator and needs no majority, so its nodes use Akka's remoting without
 * Akka Cluster. Heartbeats are Akka messages ({@link dev.starling.cluster.group.GroupProtocol}),
 * and models travel over the same data plane as those of a run ({@link
 * dev.starling.cluster.group.MemberLane}). {@link dev.starling.cluster.group.GroupNode} assembles
 * these parts.
 */
package dev.starling.cluster.group;
