/**
 * A cluster of nodes that train together in real time. This package holds only what its subpackages
 * share: node names, addresses, ports and the startup exception.
 *
 * <p>The subpackages, from the lowest layer up; each may depend only on those listed before it:
 *
 * <ul>
 *   <li>{@code measure}: lane counters and the evaluation results of learners
 *   <li>{@code seal}: authenticated encryption of frames
 *   <li>{@code aeron}: the media driver and the streams between nodes
 *   <li>{@code frames}: sending frames and validating received ones
 *   <li>{@code lane}: worker threads that run learners and poll their frames
 *   <li>{@code tls}: certificates of the control plane
 *   <li>{@code membership}: cluster membership and node failures
 *   <li>{@code churn}: joins and departures during a run
 *   <li>{@code messages}: the protocol between nodes, a run's coordinator and its submitter
 *   <li>{@code placement}: the assignment of learners to nodes
 *   <li>{@code joining}: checks made before a node joins
 *   <li>{@code reporter}: each node's part in a run
 *   <li>{@code coordinator}: manages a run from submission to result
 *   <li>{@code client}: submits or follows a run from outside the cluster
 *   <li>{@code node}: starts a node and wires all of the above
 * </ul>
 */
package dev.starling.cluster;
