package dev.starling.federation;

import static dev.starling.data.sample.StratifiedHoldOut.TEST;
import static dev.starling.data.sample.StratifiedHoldOut.TRAIN;
import static dev.starling.data.sample.StratifiedHoldOut.VALIDATION;

import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.Screening;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.model.Evaluator;
import dev.starling.model.ModelTraits;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.StepAccount;
import dev.starling.random.RandomStream;
import dev.starling.run.LearningRates;
import dev.starling.run.PrivacyPlans;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.TTest;

/**
 * One site's share of a run: builds its learner, and evaluates models on its test rows. The learner
 * gets the validation rows at most. Thread-safe.
 */
public final class SiteTraining {
  /** One row in so many is held out for early stopping. */
  private static final int VALIDATION_EVERY = 5;

  /**
   * One row in so many is held out if the pooled validation loss chooses the length or model of
   * tabular.
   */
  public static final int POOLED_VALIDATION_EVERY = 10;

  private final RunDescription run;
  private final ModelDescription model;
  private final DataSplit split;
  private final Optional<DataSet> test;
  private final boolean isValidated;
  private final SiteHoldOut holdOut;
  private final byte[] parts;
  private final SiteFindings ofSplit = new SiteFindings(new ArrayList<>(), new ArrayList<>());
  private final LongSupplier seeds;
  private final Optional<PrivacyPlans> privacyPlans;
  private final AtomicLong steps = new AtomicLong();

  /**
   * @param run as the site's policy admitted it
   * @param rows the training rows of {@code holdOut}, as the learner may see them
   * @param seeds the site's own source of seeds, which nobody else can predict
   * @param privacyPlans from {@link SitePrivacy#plan}
   */
  public SiteTraining(
      RunDescription run,
      ModelDescription model,
      DataSet rows,
      SiteHoldOut holdOut,
      LongSupplier seeds,
      Optional<PrivacyPlans> privacyPlans) {
    this.run = run;
    this.model = model;
    this.seeds = seeds;
    this.holdOut = holdOut;
    this.privacyPlans = privacyPlans.map(this::counting);
    test = holdOut.asRead().test();
    isValidated = holdOut.rows() > 0;
    parts = holdOut.parts(run, rows, model.data(), ofSplit);
    DataSet blank =
        new DataSet(
            "no rows", rows.features(), rows.classes(), new float[rows.features()], new float[1]);
    split =
        new DataSplit(
            isValidated ? rows.subset(HoldOut.rowsOf(TRAIN, parts)) : rows,
            isValidated ? rows.subset(HoldOut.rowsOf(VALIDATION, parts)) : blank,
            blank,
            model.data());
  }

  /**
   * Returns how many of a site's rows a run holds out. Without a use for their losses it holds out
   * none, except that the local-only baseline of a run without a stated length needs some.
   */
  public static int validationRows(
      RunDescription run, int rows, SitePolicy policy, boolean releasesLosses) {
    boolean stopsEarly = run.limits().stopsEarly();
    boolean isTabular = run.validatesBySteps() && ModelTraits.of(run.model()).embedsColumns();
    return isTabular || ((stopsEarly || run.validatesBySteps()) && releasesLosses)
        ? heldOutRows(rows, isTabular, policy)
        : 0;
  }

  /** Returns 0 if too few rows would remain to train on, or would be behind a loss. */
  public static int heldOutRows(int rows, boolean isTabular, SitePolicy policy) {
    int heldOut = rows / (isTabular ? POOLED_VALIDATION_EVERY : VALIDATION_EVERY);
    return heldOut >= policy.minCount() && rows - heldOut >= policy.minRows() ? heldOut : 0;
  }

  /** Returns the number of held-out rows that the site states; see {@link SiteHoldOut#rows}. */
  public int validationRows() {
    return holdOut.rows();
  }

  /** Returns the number of rows that the learner trains on, which must not leave the site. */
  public int trainedRows() {
    return split.train().size();
  }

  /** Looks for leaks as a pooled run does. */
  public SiteFindings findings() {
    DataSet train = holdOut.asRead().train();
    List<String> lines = new ArrayList<>(ofSplit.aboutRows());
    List<String> outliers = new ArrayList<>(ofSplit.outliers());
    lines.addAll(SplitWarnings.ofColumns(train, model.data()));
    test.map(rows -> Screening.testWithoutCopies(rows, train, lines))
        .ifPresent(rows -> Screening.testWithoutOutliers(rows, train, model.data(), outliers));
    lines.replaceAll(line -> line.replaceFirst("^warning: ", ""));
    return new SiteFindings(lines, outliers);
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
    return assembly(theta, privacyPlans.isPresent() ? () -> {} : steps::incrementAndGet);
  }

  private RunAssembly assembly(float[] theta, Runnable onStep) {
    OptimizerSettings optimizer = run.steps().optimizer();
    // Under DP-SGD, a step must not depend on the loss, which has no noise.
    boolean limitsSteps =
        model.model().equals("linear")
            && optimizer.rule() != OptimizerSettings.Rule.ADAM
            && privacyPlans.isEmpty();
    double momentumGain = limitsSteps ? 1 / (1 - optimizer.momentum()) : 0;
    return RunAssembly.ofSite(
        run,
        split,
        model.embeddings(),
        theta.length == 0
            ? Optional.empty()
            : Optional.of(new SavedModel(Path.of(""), model, theta)),
        task ->
            new SiteTask(
                task, RandomStream.named(seeds.getAsLong(), "data-order", 0), onStep, momentumGain),
        privacyPlans);
  }

  public ModelDescription model() {
    return model;
  }

  /** Returns whether enough persons are held out, so that validation scores may leave. */
  public boolean isValidated() {
    return holdOut.hasEnoughPersons(parts);
  }

  /** Returns the number of mini-batches that learners of this object have trained on. */
  public long steps() {
    return steps.get();
  }

  /**
   * Trains the local-only baseline, from a new model also in a run with a start model. It makes as
   * many steps as the site has, or ends on its own plateau. Under a shared limit it makes the mean
   * of the sites, because a slow site's own steps would end before the schedule has annealed.
   * Blocks.
   *
   * @param made the site's progress at the end of the run
   */
  public float[] localOnly(SiteProgress made) {
    if (run.validatesBySteps() && !isValidated) {
      return heldOut().localOnly(made);
    }
    return new LocalOnlyBaseline(assembly(new float[0], () -> {}), made.elapsedNs() / 1e9)
        .model(0, baselineUpdates(run, made));
  }

  static long baselineUpdates(RunDescription run, SiteProgress made) {
    long limit = run.limits().updates();
    if (run.endsOnPlateau() && limit > 0) {
      return limit;
    }
    return run.limits().areUpdatesShared()
        ? Math.min(limit, made.meanUpdates())
        : made.steps() / run.steps().perUpdate();
  }

  /** Returns the same rows, of which some are held out also if the run has held out none. */
  private SiteTraining heldOut() {
    if (isValidated) {
      return this;
    }
    DataSet all = split.train();
    return new SiteTraining(
        run,
        model,
        all,
        holdOut.withRows(Math.max(1, all.size() / VALIDATION_EVERY)),
        seeds,
        privacyPlans);
  }

  /**
   * Evaluates the final model and the local-only baseline on the test rows, if there are any.
   *
   * @param start the run's initial θ; empty for none
   * @param localOnly gives the baseline
   */
  public SiteReport report(
      String site,
      float[] start,
      float[] theta,
      Supplier<float[]> localOnly,
      long stepsMade,
      boolean isDataChanged) {
    SiteReport report =
        new SiteReport(
                site,
                parts.length - holdOut.rows(),
                stepsMade,
                TestScore.NONE,
                TestScore.NONE,
                isDataChanged,
                "no test.csv")
            .withRepeats(holdOut.asRead().groups().repeats());
    if (test.isEmpty()) {
      return report.withBenefit(List.of(Benefit.NONE));
    }
    float[] alone = localOnly.get();
    Benefit benefit =
        Benefit.NONE
            .withStart(start.length == 0 ? TestScore.NONE : TestScore.of(model, start, test.get()))
            .withVerdict(verdictOnTestRows(theta, alone));
    return report
        .with()
        .together(TestScore.of(model, theta, test.get()))
        .alone(TestScore.of(model, alone, test.get()))
        .note("")
        .benefit(List.of(benefit))
        .build();
  }

  /**
   * Fine-tunes the shared model, and lets the validation rows choose the personal one. Blocks.
   *
   * @param alone the result of {@link #localOnly}
   */
  public PersonalModel personal(float[] shared, float[] alone, SiteProgress made) {
    SiteTraining choosing = heldOut();
    OptimizerSettings optimizer = run.steps().optimizer();
    float[] tuned =
        FineTuning.of(
            model,
            shared,
            choosing.split,
            run.steps().batch(),
            optimizer.rule() == OptimizerSettings.Rule.ADAM
                ? optimizer.schedule().initialRate()
                : LearningRates.plainDefault(OptimizerSettings.Rule.ADAM, true),
            RandomStream.named(seeds.getAsLong(), "data-order", 0));
    PersonalModel chosen =
        PersonalModel.choose(
            model,
            shared,
            List.of(
                new PersonalModel(PersonalModel.Kind.FINE_TUNED, tuned),
                new PersonalModel(PersonalModel.Kind.LOCAL_ONLY, unseenByValidation(alone, made))),
            choosing.split.validation(),
            choosing.personsIn(VALIDATION));
    return chosen.kind() == PersonalModel.Kind.LOCAL_ONLY
        ? new PersonalModel(chosen.kind(), alone)
        : chosen;
  }

  /** Returns a baseline that has not trained on the rows of {@link #heldOut}. */
  private float[] unseenByValidation(float[] alone, SiteProgress made) {
    return isValidated || run.validatesBySteps() ? alone : heldOut().localOnly(made);
  }

  /**
   * Adds the personal model's results. A site without test rows gets its verdict only now, if the
   * run has held out rows.
   *
   * @param hasStartModel such a model may have trained on any row of the table
   */
  public Benefit completed(
      Benefit known, float[] shared, float[] alone, PersonalModel personal, boolean hasStartModel) {
    Benefit named = known.withChoice(personal.kind().label());
    if (test.isPresent()) {
      return named
          .withPersonal(TestScore.of(model, personal.theta(), test.get()))
          .withPersonalVerdict(verdictOnTestRows(personal.theta(), alone));
    }
    return isValidated && !hasStartModel
        ? named.withVerdict(
            Verdict.of(model, shared, alone, split.validation(), personsIn(VALIDATION), false))
        : named;
  }

  /**
   * Returns whether the validation rows can score a start model fairly. It may have trained on
   * them, which shows as a clearly lower loss than on the test rows, by Student's t-test. Welch's
   * would often err, since few persons tend to lack the large losses.
   */
  public boolean canValidate(float[] start) {
    int[] unseen = test.isPresent() ? unseenTestRows() : new int[0];
    if (unseen.length == 0 || !isValidated) {
      return false;
    }
    int[] persons = personsIn(TEST);
    double[] fresh =
        lossByPerson(start, test.orElseThrow().subset(unseen), row -> persons[unseen[row]]);
    int[] heldOut = personsIn(VALIDATION);
    double[] known = lossByPerson(start, split.validation(), row -> heldOut[row]);
    return Math.min(fresh.length, known.length) > 1 && new TTest().homoscedasticT(fresh, known) < 2;
  }

  private double[] lossByPerson(float[] theta, DataSet rows, Function<Integer, Integer> person) {
    double[] losses = Evaluator.lossesOf(model.spec(), theta, rows);
    return IntStream.range(0, losses.length)
        .boxed()
        .collect(Collectors.groupingBy(person, Collectors.averagingDouble(row -> losses[row])))
        .values()
        .stream()
        .mapToDouble(mean -> mean)
        .toArray();
  }

  /** Leaves out the persons who also have training rows, and copies of training rows. */
  private int[] unseenTestRows() {
    Set<Integer> trained = IntStream.of(personsIn(TRAIN)).boxed().collect(Collectors.toSet());
    int[] persons = personsIn(TEST);
    BitSet seen = RowCopies.ofTrainingRows(test.orElseThrow(), holdOut.asRead().train());
    return IntStream.range(0, persons.length)
        .filter(row -> !seen.get(row) && !trained.contains(persons[row]))
        .toArray();
  }

  private Verdict verdictOnTestRows(float[] theta, float[] alone) {
    int[] persons = personsIn(TEST);
    int[] unseen = unseenTestRows();
    if (unseen.length == 0) {
      return Verdict.NONE;
    }
    int[] ofUnseen = IntStream.of(unseen).map(row -> persons[row]).toArray();
    return Verdict.of(model, theta, alone, test.orElseThrow().subset(unseen), ofUnseen, true);
  }

  /** Returns the person, or else the group of the split, of each row in a set. */
  private int[] personsIn(byte set) {
    int[] groups = holdOut.asRead().groups().groups();
    return set == TEST
        ? Arrays.copyOfRange(groups, parts.length, groups.length)
        : IntStream.of(HoldOut.rowsOf(set, parts)).map(row -> groups[row]).toArray();
  }
}
