/**
 * The learner: a pure state machine that trains one model and gossips it.
 *
 * <p>A {@link dev.starling.learning.Learner} is driven by timestamped inputs (a step is due, a push
 * is due, a frame arrived, a push was sent, the peers changed) and responds through {@link
 * dev.starling.learning.message.LearnerEffects}. It reads no clock, sends nothing and starts no
 * thread: the same inputs at the same times with the same seed give the same effects. The real-time
 * host and the virtual-time (discrete-event) host drive the same object.
 *
 * <p>A learner consists of two processes: {@link dev.starling.learning.UpdateProcess}, which runs
 * {@link dev.starling.learning.LocalTraining}, and {@link
 * dev.starling.learning.mixing.GossipProcess}, which drives a {@link
 * dev.starling.learning.mixing.GossipProtocol}. The kernel has the protocols of {@code push} and
 * {@code exchange}. Those of {@code round} (synchronous) and {@code async} come from the module
 * {@code actors/algorithms}, as a {@link dev.starling.learning.GossipMethod}. They build on {@code
 * mixing} (shared components), {@code settings} and {@code message} (the messages between
 * learners). {@link dev.starling.learning.LearnerParts} assembles a learner, using the {@link
 * dev.starling.learning.SharedParts} of its thread. A host with thousands of learners prefetches
 * them with {@link dev.starling.learning.LearnerPrefetcher}.
 *
 * <p>A learner's state is saved through a {@link dev.starling.params.StateWriter} and restored
 * through a {@link dev.starling.params.StateReader}, so this package does no file I/O.
 */
package dev.starling.learning;
