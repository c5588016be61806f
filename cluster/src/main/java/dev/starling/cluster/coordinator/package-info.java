/**
 * The coordinator: a cluster singleton that takes a run from its submission to its result.
 *
 * <p>{@link dev.starling.cluster.coordinator.RunCoordinator} is the actor, and restarts on another
 * node when its node departs. {@code CoordinatorProtocol} makes its decisions. {@code RunLifecycle}
 * is the run's state machine, {@code RunState} holds its state, and {@link
 * dev.starling.metrics.ReportAggregator} aggregates the nodes' reports.
 *
 * <p>Once per second, and after each change, the coordinator sends every node a backup of the run
 * and that node's whole plan. The node answers with its whole state.
 *
 * <p>If the coordinator is lost, its successor first asks all nodes to accept a higher
 * <em>term</em> number. From then on the nodes ignore the predecessor, and the successor continues
 * from the newest backup. Akka's receptionist lists a new node only after some gossip, so the
 * successor waits up to 30 s for a node of the backup that is neither listed nor known to have
 * gone. The nodes store a run's outcome before the submitter gets it. Tests run both sides of this
 * protocol in virtual time, under random faults.
 *
 * <p>Runs wait in a {@code RunQueue}. Each sync lists it, and {@code QueueReplicas} copies each
 * submission to the nodes once, so a successor restores the queue. A run with an owner starts only
 * once all reachable nodes have it on their disks, and {@code QueueRecovery} merges what restarted
 * nodes find there. Unfetched results belong to the nodes: the coordinator only asks what they
 * store.
 *
 * <p>A run passes through the phases of {@code RunPhase}. It fails if a phase times out, if no node
 * is left, or if a node or a learner reports an error.
 *
 * <ul>
 *   <li>{@code PREPARING} ends when every node has loaded the data, and times out after 2 min
 *       without word from a node that is still loading.
 *   <li>{@code SEATING} ends when every learner has a slot on a lane, and times out after 1 min.
 *   <li>{@code CONNECTING} ends when every node has opened its streams, and times out after 1 min.
 *   <li>{@code RUNNING} ends when a stopping criterion is met, the run is stopped, or all learners
 *       have diverged.
 *   <li>{@code ENDING} ends when every node has sent its final scores, and times out after 2 min
 *       without progress.
 * </ul>
 */
package dev.starling.cluster.coordinator;
