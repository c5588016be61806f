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
 *
 * <p>On a cluster, a learner must not exceed its steps when it changes its node. Without {@code
 * checkpoint.dir}, a learner that is handed over keeps its remaining steps, and one that is lost
 * with its node takes no further step. With it, the learner's first node creates a ledger there
 * when training starts. After a hand-over, a loss or {@code --resume}, the learner takes its
 * remaining steps only if its node sees that ledger. A learner that may take no step only follows
 * its peers' models. The submitter names the first twelve such learners, and the nodes' logs name
 * all.
 *
 * <p>A site writes a twentieth of a run's steps to its ledger at a time. After a crash it takes
 * only the steps that are left, and then follows its peers. Outside simulations, the noise comes
 * from {@link java.security.SecureRandom}.
 */
package dev.starling.privacy;
