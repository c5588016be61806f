/**
 * The node of an external learner: the real-time host of {@link dev.starling.group}, which makes
 * the group's decisions.
 *
 * <p>A group has no coordinator and needs no majority, so its nodes use Akka's remoting without
 * Akka Cluster. Heartbeats are Akka messages ({@link dev.starling.cluster.group.GroupProtocol}),
 * and models travel over the same data plane as those of a run ({@link
 * dev.starling.cluster.group.MemberLane}). {@link dev.starling.cluster.group.GroupNode} assembles
 * these parts.
 *
 * <p>Every 3 s, members search the ports of the listed machines and tell each other of their peers.
 * Each member claims one of 64 slots, which is its column in the version vectors. It sends its
 * state to every other member four times a second. A member that is silent for 5 s is dropped, and
 * returns with its next heartbeat. Heartbeats use mutual TLS, with a token or certificates. Frames
 * between machines are encrypted with a secret that the heartbeats pass on. If several secrets
 * exist, all members adopt the oldest.
 */
package dev.starling.cluster.group;
