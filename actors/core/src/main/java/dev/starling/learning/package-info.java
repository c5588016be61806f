/**
 * The learner: a pure state machine that trains one model and gossips it.
 *
 * <p>A {@link dev.starling.learning.Learner} is driven by inputs (a step is due, a push is due, a
 * frame came, a push was sent, the peers changed), each with the time at which it happens, and
 * answers through {@link dev.starling.learning.message.LearnerEffects}. It reads no clock, sends
 * nothing and starts no thread: the same inputs at the same times with the same seed give the same
 * effects. A host in real time and a host in virtual time drive the same object.
 *
 * <p>It is made of two processes, {@link dev.starling.learning.UpdateProcess} with the {@link
 * dev.starling.learning.LocalTraining}, and {@link dev.starling.learning.mixing.GossipProcess} with
 * a {@link dev.starling.learning.mixing.GossipProtocol}. There are four protocols, each in a
 * package of its own: {@code push}, {@code exchange}, {@code round} and {@code clock}. Below them
 * lie {@code mixing}, what they all work with; {@code settings}; and {@code message}, what learners
 * send. {@link dev.starling.learning.LearnerParts} puts a learner together, with the {@link
 * dev.starling.learning.SharedParts} of its thread. A host of thousands has them fetched by {@link
 * dev.starling.learning.LearnerPrefetcher}.
 *
 * <p>A learner's whole state goes out through a {@link dev.starling.params.StateWriter} and comes
 * back through a {@link dev.starling.params.StateReader}: learning knows no files.
 */
package dev.starling.learning;
