/**
 * Lanes: threads that run learners and poll their frames.
 *
 * <p>A lane owns learners and polls its own Aeron stream, so that a frame is mixed into a learner's
 * θ with no lock. {@link dev.starling.cluster.lane.Lane} is the whole of one, {@code DutyCycle}
 * what it does over and over, {@code LaneRun} its part of a run and {@code LearnerSlot} one learner
 * on it. What belongs to a run is freed on its lane.
 */
package dev.starling.cluster.lane;
