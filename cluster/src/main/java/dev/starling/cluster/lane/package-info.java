/**
 * Lanes: the worker threads that run learners and poll their frames.
 *
 * <p>A lane owns its learners and polls its own Aeron stream, so that a frame is mixed into a
 * learner's θ without a lock. {@link dev.starling.cluster.lane.Lane} is the thread, {@code
 * DutyCycle} its event loop, {@code LaneRun} its state for one run, and {@code LearnerSlot} the
 * host of one learner. A run's resources are freed on the lane that owns them.
 *
 * <p>{@code LaneExecutor} runs each learner's mailbox on its lane, one mini-batch at a time. On a
 * node with several lanes, the last is the <em>extra lane</em>, which shares its core with the
 * transport between nodes. That delays models, so a node uses the lane only if it is alone, or for
 * {@code primal-gossip}. A lane that has had no learner in a run sleeps until it gets a task; only
 * the first lane stays awake.
 *
 * <h2>State that threads share</h2>
 *
 * <p>ARM reorders memory accesses that x86 keeps in order, so all sharing must be correct by Java's
 * memory model alone.
 *
 * <ul>
 *   <li>Only a learner's lane touches the learner, its θ and its counters. Other threads send a
 *       task through the lane's queue, and get a copy through a future.
 *   <li>Only an actor touches its fields. The result of a future returns as a message.
 *   <li>The data, the graph and the description of a run are complete before a queue or a future
 *       hands them over, and are never changed or filled lazily.
 *   <li>Routes, peer tables and the controller's choice are replaced as a whole through a volatile
 *       field.
 *   <li>The staleness grid, the node's controller and the live page are guarded by a monitor.
 *   <li>Totals per link are atomic. The plain counters per link are read only after the lanes have
 *       stopped.
 *   <li>Frames are written between Aeron's claim and commit, and read only inside the poll.
 *   <li>A lane marks each duty cycle with a volatile store. Aeron's memory is unmapped once every
 *       lane has left the cycle in which it could see that memory.
 *   <li>The header words of a member's shared file are volatile in Java. Python has no atomics, so
 *       the package surrounds each access with a lock's release and acquire. A writer stores the
 *       data before the word that announces them.
 * </ul>
 */
package dev.starling.cluster.lane;
