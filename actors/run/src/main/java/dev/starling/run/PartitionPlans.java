package dev.starling.run;

import dev.starling.data.partition.Partitions;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.privacy.RdpAccountant;
import dev.starling.privacy.SampledGaussian;
import dev.starling.privacy.StepAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.SystemEpochClock;

/**
 * Plans DP-SGD for a run on shared data. Each learner has the run's whole budget for its partition,
 * whose size counts as public.
 */
final class PartitionPlans implements PrivacyPlans {
  private final RunDescription run;
  private final Partitions partitions;
  private final Map<Double, SampledGaussian> bySamplingRate = new ConcurrentHashMap<>();

  private PartitionPlans(RunDescription run, Partitions partitions) {
    this.run = run;
    this.partitions = partitions;
  }

  /**
   * Returns the plans of a run; empty if the run has no privacy.
   *
   * @throws IllegalArgumentException if the samples have weights
   */
  static Optional<PrivacyPlans> of(RunDescription run, NodeShare share) {
    if (!run.privacy().isEnabled()) {
      return Optional.empty();
    }
    if (share.data().train().weights() != null) {
      throw PrivacySettings.refused(
          "does not go with sample weights, which are normalized by their mean without noise");
    }
    if (share.partitions().repeatsRows()) {
      throw PrivacySettings.refused(
          "does not go with partitions that list a row twice, whose budget would be spent twice");
    }
    return Optional.of(new PartitionPlans(run, share.partitions()));
  }

  /** Rejects a run whose data are preprocessed or shared in a way that DP-SGD does not protect. */
  static void requireProtectable(RunDescription run) {
    if (run.data().placement().isLocal()) {
      throw PrivacySettings.refused(
          "does not go with data.placement = local, whose nodes trust the submitter; use --sites");
    }
    if (!run.data().source().has("schema") && run.from().isEmpty()) {
      throw PrivacySettings.refused(
          "needs a declared schema, because scales and categories fitted on the rows would reveal"
              + " them: write one with 'starling schema', and pass it with --schema FILE");
    }
    if (run.data().split().startsWith("copies")) {
      throw PrivacySettings.refused(
          "does not go with data.split = copies, under which several learners spend on one row");
    }
  }

  @Override
  public DpSgdPlan planOf(int learner) {
    PrivacySettings privacy = run.privacy();
    int rows = partitions.size(learner);
    SampledGaussian mechanism =
        bySamplingRate.computeIfAbsent(
            privacy.samplingRate(rows, run.steps().batch()),
            rate -> RdpAccountant.calibrate(privacy.budget(), rate, run.stepsPerLearner()));
    return new DpSgdPlan(mechanism, privacy.clipNorm(), rows);
  }

  /**
   * Keeps the account beside the checkpoints. Only the first incarnation creates a ledger, so a
   * learner has at most one, even if the nodes do not share the directory. A successor that does
   * not find it cannot know or record what is spent, and takes no step.
   */
  @Override
  public StepAccount accountOf(int learner, int incarnation) {
    if (refusalOf(learner, incarnation).isPresent()) {
      return StepAccount.of(0);
    }
    SampledGaussian planned = planOf(learner).mechanism();
    return run.checkpoints().isOn()
        ? new PrivacyLedger(ledgerOf(learner), SystemEpochClock.INSTANCE)
            .account(run.id(), planned, Optional.empty())
        : StepAccount.of(planned.steps());
  }

  @Override
  public Optional<String> refusalOf(int learner, int incarnation) {
    if (incarnation == 0) {
      return Optional.empty();
    }
    if (!run.checkpoints().isOn()) {
      return Optional.of("its spent budget is unknown without checkpoint.dir");
    }
    return Files.notExists(ledgerOf(learner))
        ? Optional.of("its node lacks the privacy ledger " + ledgerOf(learner))
        : Optional.empty();
  }

  /** Creates an empty ledger, which tells a successor that no step has been taken yet. */
  @Override
  public void openAccount(int learner) {
    if (!run.checkpoints().isOn()) {
      return;
    }
    Path file = ledgerOf(learner);
    try {
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    } catch (IOException existsOrUnwritable) {
      // The first charge reports a ledger that cannot be written.
    }
  }

  private Path ledgerOf(int learner) {
    return Path.of(run.checkpoints().directory(), "privacy-%016x".formatted(run.key()))
        .resolve("learner-" + learner + ".jsonl");
  }
}
