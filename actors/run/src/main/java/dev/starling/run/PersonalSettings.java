package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.data.DataSplit;
import dev.starling.data.partition.OwnHeldOutSets;
import dev.starling.data.partition.Partitions;
import dev.starling.data.partition.PartitionsFile;
import dev.starling.data.sample.Screening;
import java.util.List;
import java.util.Optional;

/**
 * What belongs to each learner besides its training rows.
 *
 * @param tensors the patterns of {@code run.personal}; empty if the whole model is shared
 * @param evaluation the value of {@code data.evaluation}
 */
public record PersonalSettings(List<String> tensors, Rows evaluation) {
  public static final PersonalSettings NONE = new PersonalSettings(List.of(), Rows.AUTO);

  /** The held-out rows on which a learner is scored. */
  public enum Rows {
    AUTO,
    SHARED,
    OWN
  }

  public PersonalSettings {
    tensors = List.copyOf(tensors);
  }

  void requireFits(RunDescription.Data data, int stages, PrivacySettings privacy) {
    Check.argument(
        tensors.isEmpty() || (stages == 1 && !privacy.isEnabled() && !data.isAtSites()),
        "run.personal cannot be used with pipeline stages, under DP-SGD or among sites");
    Check.argument(
        evaluation != Rows.OWN || canHaveOwnSets(data, stages),
        "data.evaluation = own needs data that every node reads whole, and no pipeline stages");
  }

  /** Returns the learners' own validation and test sets; empty if all use the whole sets. */
  Optional<OwnHeldOutSets> ownSets(
      RunDescription run, DataSplit data, Partitions partitions, Screening screening) {
    if (evaluation == Rows.SHARED || !canHaveOwnSets(run.data(), run.stages())) {
      return Optional.empty();
    }
    Optional<PartitionsFile> file = PartitionsFile.of(run.data().split());
    boolean isWanted = evaluation == Rows.OWN;
    if (!isWanted
        && tensors.isEmpty()
        && !file.map(PartitionsFile::listsHeldOutRows).orElse(false)) {
      return Optional.empty();
    }
    Optional<OwnHeldOutSets> sets =
        OwnHeldOutSets.of(data, partitions, file, screening.validationRows()::get);
    Check.argument(
        sets.isPresent() || !isWanted,
        "data.evaluation = own needs classes, clients or a file of partitions, to tell whose a held-out row is");
    return sets;
  }

  private static boolean canHaveOwnSets(RunDescription.Data data, int stages) {
    return !data.placement().isLocal() && !data.isSharded() && stages == 1;
  }
}
