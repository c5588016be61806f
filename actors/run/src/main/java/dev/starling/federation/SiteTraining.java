package dev.starling.federation;

import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ShareableText;
import dev.starling.data.schema.SiteData;
import dev.starling.random.RandomStream;
import dev.starling.run.PrivacyPlans;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * One site's share of a run: builds its learner, and evaluates models on its test rows. The lanes
 * get the validation rows at most, so no score on other rows can reach a report to the coordinator.
 * Thread-safe.
 */
public final class SiteTraining {
  /** One row in so many is held out for early stopping. */
  private static final int VALIDATION_EVERY = 5;

  private final RunDescription run;
  private final ModelDescription model;
  private final Optional<SavedModel> start;
  private final DataSplit split;
  private final Optional<DataSet> test;
  private final boolean isValidated;
  private final LongSupplier seeds;
  private final Optional<PrivacyPlans> privacyPlans;
  private final AtomicLong steps = new AtomicLong();

  /**
   * @param run as the site's policy admitted it
   * @param start the initial θ; empty for none
   * @param validationRows rows to hold out of the training set; 0 for none
   * @param seeds the site's own source of seeds, which nobody else can predict
   * @param privacyPlans from {@link SitePrivacy#plan}
   */
  public SiteTraining(
      RunDescription run,
      ModelDescription model,
      float[] start,
      SiteData data,
      int validationRows,
      LongSupplier seeds,
      Optional<PrivacyPlans> privacyPlans) {
    if (start.length > 0 && start.length != model.parameters()) {
      throw ShareableText.attach(
          new DataException("the start model does not fit the run's model and schema"),
          "the start model has %d parameters, and the run's model %d",
          start.length,
          model.parameters());
    }
    this.run = run;
    this.model = model;
    this.start =
        start.length == 0
            ? Optional.empty()
            : Optional.of(new SavedModel(Path.of(""), model, start));
    this.seeds = seeds;
    this.privacyPlans = privacyPlans;
    test = data.test();
    isValidated = validationRows > 0;
    split = split(data.train(), validationRows, model.data(), seeds.getAsLong());
  }

  /**
   * Returns how many of a site's rows to hold out: a fifth if the run stops early, and none if that
   * leaves fewer than {@code minRows} to train on or fewer than {@code minCount} behind a loss.
   */
  public static int validationRows(RunDescription run, int rows, int minRows, int minCount) {
    boolean stopsEarly = run.limits().patience() > 0 || run.limits().untilAccuracy() > 0;
    int heldOut = rows / VALIDATION_EVERY;
    return stopsEarly && heldOut >= minCount && rows - heldOut >= minRows ? heldOut : 0;
  }

  private static DataSplit split(DataSet all, int validationRows, DataSchema schema, long seed) {
    DataSet blank =
        new DataSet(
            "no rows", all.features(), all.classes(), new float[all.features()], new float[1]);
    if (validationRows == 0) {
      return new DataSplit(all, blank, blank, schema);
    }
    int[] rows = IntStream.range(0, all.size()).toArray();
    RandomStream.named(seed, "split", 0).shuffle(rows);
    return new DataSplit(
        all.subset(Arrays.copyOfRange(rows, validationRows, rows.length)),
        all.subset(Arrays.copyOf(rows, validationRows)),
        blank,
        schema);
  }

  /** Returns the assembly from which the site's lanes build its learner. */
  public RunAssembly assembly() {
    return assembly(steps);
  }

  private RunAssembly assembly(AtomicLong counted) {
    return RunAssembly.ofSite(
        run,
        split,
        start,
        task -> new SiteTask(task, RandomStream.named(seeds.getAsLong(), "data-order", 0), counted),
        privacyPlans);
  }

  public ModelDescription model() {
    return model;
  }

  /** Returns whether rows are held out, so that the lanes' validation scores mean something. */
  public boolean isValidated() {
    return isValidated;
  }

  /** Returns the number of mini-batches that the site's learner has trained on. */
  public long steps() {
    return steps.get();
  }

  /**
   * Evaluates the final model, and beside it the local-only baseline, which is trained here for as
   * many steps as the site made in the run and then discarded. Blocks.
   */
  public SiteReport report(String site, float[] theta, double seconds, boolean isDataChanged) {
    int rows = split.train().size();
    if (test.isEmpty()) {
      return new SiteReport(
          site, rows, steps(), TestScore.NONE, TestScore.NONE, isDataChanged, "no test.csv");
    }
    RunAssembly isolated = assembly(new AtomicLong());
    long updates = steps() / run.steps().perUpdate();
    float[] alone = new LocalOnlyBaseline(isolated, seconds).model(0, updates);
    return new SiteReport(
        site,
        rows,
        steps(),
        TestScore.of(model, theta, test.get()),
        TestScore.of(model, alone, test.get()),
        isDataChanged,
        "");
  }
}
