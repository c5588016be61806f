package dev.starling.federation;

import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.schema.SiteData;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.StepAccount;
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
 * One site's share of a run: builds its learner, and evaluates models on its test rows. The learner
 * gets the validation rows at most. Thread-safe.
 */
public final class SiteTraining {
  /** One row in so many is held out for early stopping. */
  private static final int VALIDATION_EVERY = 5;

  /** The same for a run that chooses its length and its model by the pooled validation loss. */
  public static final int POOLED_VALIDATION_EVERY = 10;

  private final RunDescription run;
  private final ModelDescription model;
  private final DataSplit split;
  private final Optional<DataSet> test;
  private final boolean isValidated;
  private final LongSupplier seeds;
  private final Optional<PrivacyPlans> privacyPlans;
  private final AtomicLong steps = new AtomicLong();

  /**
   * @param run as the site's policy admitted it
   * @param validationRows rows to hold out of the training set; 0 for none
   * @param splitSeed draws those rows; secret, and the same after a restart
   * @param seeds the site's own source of seeds, which nobody else can predict
   * @param privacyPlans from {@link SitePrivacy#plan}
   */
  public SiteTraining(
      RunDescription run,
      ModelDescription model,
      SiteData data,
      int validationRows,
      long splitSeed,
      LongSupplier seeds,
      Optional<PrivacyPlans> privacyPlans) {
    this.run = run;
    this.model = model;
    this.seeds = seeds;
    this.privacyPlans = privacyPlans.map(this::counting);
    test = data.test();
    isValidated = validationRows > 0;
    split = split(data.train(), validationRows, model.data(), splitSeed);
  }

  /**
   * Returns how many of a site's rows a run holds out. Without a use for their losses it holds out
   * none, except that the local-only baseline of a run without a stated length needs some.
   */
  public static int validationRows(
      RunDescription run, int rows, SitePolicy policy, boolean releasesLosses) {
    boolean stopsEarly = run.limits().patience() > 0 || run.limits().untilAccuracy() > 0;
    return run.validatesBySteps() || (stopsEarly && releasesLosses)
        ? heldOutRows(rows, run.validatesBySteps(), policy)
        : 0;
  }

  /** Returns 0 if too few rows would remain to train on, or would be behind a loss. */
  public static int heldOutRows(int rows, boolean validatesBySteps, SitePolicy policy) {
    int heldOut = rows / (validatesBySteps ? POOLED_VALIDATION_EVERY : VALIDATION_EVERY);
    return heldOut >= policy.minCount() && rows - heldOut >= policy.minRows() ? heldOut : 0;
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

  /**
   * Counts the steps that the ledger has paid for, since DP-SGD reads no row in any other. All
   * incarnations of the learner share one account, so that a new one wastes no budget.
   */
  private PrivacyPlans counting(PrivacyPlans plans) {
    StepAccount account = plans.accountOf(0, 0);
    return new PrivacyPlans() {
      @Override
      public DpSgdPlan planOf(int learner) {
        return plans.planOf(learner);
      }

      @Override
      public StepAccount accountOf(int learner, int incarnation) {
        return () -> {
          boolean isPaid = account.charge();
          steps.addAndGet(isPaid ? 1 : 0);
          return isPaid;
        };
      }
    };
  }

  /**
   * Returns the assembly from which the site builds its learner.
   *
   * @param theta the learner's first θ; empty to let the model initialize it
   */
  public RunAssembly assembly(float[] theta) {
    return assembly(run, theta, privacyPlans.isPresent() ? () -> {} : steps::incrementAndGet);
  }

  private RunAssembly assembly(RunDescription description, float[] theta, Runnable onStep) {
    return RunAssembly.ofSite(
        description,
        split,
        model.embeddings(),
        theta.length == 0
            ? Optional.empty()
            : Optional.of(new SavedModel(Path.of(""), model, theta)),
        task -> new SiteTask(task, RandomStream.named(seeds.getAsLong(), "data-order", 0), onStep),
        privacyPlans);
  }

  public ModelDescription model() {
    return model;
  }

  /** Returns whether rows are held out, so that validation scores mean something. */
  public boolean isValidated() {
    return isValidated;
  }

  /** Returns the number of mini-batches that learners of this object have trained on. */
  public long steps() {
    return steps.get();
  }

  /**
   * Evaluates the final model, and beside it the local-only baseline, which is trained here for as
   * many steps as the site made in the run and then discarded. Blocks.
   *
   * @param start the run's initial θ; empty for none
   * @param stepsMade the site's steps in the run, also before restarts
   */
  public SiteReport report(
      String site,
      float[] start,
      float[] theta,
      long stepsMade,
      double seconds,
      boolean isDataChanged) {
    int rows = split.train().size();
    if (test.isEmpty()) {
      return new SiteReport(
          site, rows, stepsMade, TestScore.NONE, TestScore.NONE, isDataChanged, "no test.csv");
    }
    long updates = stepsMade / run.steps().perUpdate();
    RunAssembly isolated = assembly(run, start, () -> {});
    float[] alone = new LocalOnlyBaseline(isolated, seconds).model(0, updates);
    return new SiteReport(
        site,
        rows,
        stepsMade,
        TestScore.of(model, theta, test.get()),
        TestScore.of(model, alone, test.get()),
        isDataChanged,
        "");
  }
}
