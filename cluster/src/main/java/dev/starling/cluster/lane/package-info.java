/**
 * Lanes: the worker threads that run learners and poll their frames.
 *
 * <p>A lane owns its learners and polls its own Aeron stream, so that a frame is mixed into a
 * learner's θ without a lock. {@link dev.starling.cluster.lane.Lane} is the thread, {@code
 * DutyCycle} its event loop, {@code LaneRun} its state for one run, and {@code LearnerSlot} the
 * host of one learner. A run's resources are freed on the lane that owns them.
 */
package dev.starling.cluster.lane;
