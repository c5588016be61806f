/**
 * A cluster of nodes that train together in real time; here is only what all its rooms share: what
 * a node is called, where it is reached, and why it cannot take part.
 *
 * <p>The rooms, from the bottom up; each sees only those above it in this list:
 *
 * <ul>
 *   <li>{@code measure}: what lanes count, and how well their learners do
 *   <li>{@code aeron}: the media driver, and the streams between nodes
 *   <li>{@code frames}: sending frames, and checking those that come
 *   <li>{@code lane}: threads that run learners and poll their frames
 *   <li>{@code tls}: certificates of the control plane
 *   <li>{@code membership}: which nodes are in the cluster, and which are lost
 *   <li>{@code membershipEvents}: who came and went in the course of a run
 *   <li>{@code messages}: what nodes, the coordinator of a run and its submitter tell each other
 *   <li>{@code placement}: on which node a learner lives
 *   <li>{@code joining}: what is looked at before a node is let in
 *   <li>{@code reporter}: what each node does in a run
 *   <li>{@code coordinator}: who keeps a run, from its submission to its result
 *   <li>{@code client}: who submits a run or follows it, from outside the cluster
 *   <li>{@code node}: starting a node, with all of the above
 * </ul>
 */
package dev.starling.cluster;
