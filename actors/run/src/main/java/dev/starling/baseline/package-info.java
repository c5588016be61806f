/**
 * The baselines that a run is compared with: local-only training and centralised training. Options
 * and stored files call them "bounds".
 *
 * <p>{@link dev.starling.baseline.BaselineRunner} trains the run's learners without communication
 * (the lower bound) and plain SGD on their pooled data (the upper bound). Both use the same {@link
 * dev.starling.learning.Learner} as a run, in virtual time:
 *
 * <pre>
 *                 data            steps            samples per step   learning rate
 * isolated        own partition   as in the run    batch              own × objective scale
 * centralised     all             mean over n      n·batch            the schedule's
 * </pre>
 *
 * Both compute as many per-sample gradients as the run. {@link dev.starling.baseline.BaselineCache}
 * caches the results, and {@link dev.starling.baseline.Fingerprint} detects whether a learner of a
 * run ended bitwise identical to its local-only baseline.
 */
package dev.starling.baseline;
