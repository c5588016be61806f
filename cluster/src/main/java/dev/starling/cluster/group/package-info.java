/**
 * The node of an external learner, and the group that such nodes form.
 *
 * <p>A group has no coordinator and needs no majority, so its nodes use Akka's remoting without
 * Akka Cluster. Each member sends its whole state to every other in a heartbeat ({@link
 * dev.starling.cluster.group.GroupActor}), and derives its slot, its rank and its part in the final
 * consensus from what it hears ({@link dev.starling.cluster.group.MemberLifecycle}). Models travel
 * over the same data plane as those of a run ({@link dev.starling.cluster.group.MemberLane}).
 * {@link dev.starling.cluster.group.GroupNode} assembles these parts.
 */
package dev.starling.cluster.group;
