/**
 * What a run is held against: what its learners reach alone, and what one learner reaches with all
 * the data.
 *
 * <p>{@link dev.starling.baseline.BaselineRunner} computes what the same learners reach alone (the
 * lower bound) and what plain SGD reaches with all their data in one place (the upper one), with
 * the same {@link dev.starling.learning.Learner} that gossips in a run, in virtual time:
 *
 * <pre>
 *                 data            steps            samples per step   step size
 * isolated        own partition   those it made    batch              its own, scaled by the objective
 * centralised     all             mean over n      n·batch            the schedule's
 * </pre>
 *
 * Both compute as many sample gradients as the run. {@link dev.starling.baseline.BaselineCache}
 * keeps them; {@link dev.starling.baseline.Fingerprint} tells whether a learner of a run ended
 * bit-equal to one in isolation.
 */
package dev.starling.baseline;
