/**
 * Differential privacy for the rows of one learner: DP-SGD (Abadi et al., "Deep learning with
 * differential privacy", CCS 2016) and the accounting of its privacy loss.
 *
 * <p>Two data sets are neighbours if one has one row more than the other. {@link
 * dev.starling.privacy.DpSgdTask} is the only reader of a learner's rows, and returns only noisy
 * gradients. The optimizer's moments, the checkpoints and all gossip are computed from those
 * gradients, so they are post-processing and cost nothing. A learner's ε therefore depends on its
 * own steps alone. No amplification by gossip is claimed.
 *
 * <p>{@link dev.starling.privacy.RdpAccountant} computes ε, and the noise that fits a budget. A
 * {@link dev.starling.privacy.StepAccount} caps the steps; that of a {@link
 * dev.starling.privacy.PrivacyLedger} does so across crashes and runs.
 */
package dev.starling.privacy;
