package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.report.SampleRun;
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.DivergenceSummary.Diverged;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.FitSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.PrivacySummary;
import dev.starling.summary.Problem;
import dev.starling.summary.ReturnedLearner;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SampleSummary;
import dev.starling.summary.ValidationSummary;
import dev.starling.summary.WeightedScore;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProblemDetectorTest {
  private static final Spread BAD_LOSS = new Spread(0.68, 0.69, 0.69);
  private static final Target PRICE = Target.ofNumber("price", new Scale(100, 20));

  /** Three of four samples are dogs. */
  private static final EvaluationSet PETS =
      new EvaluationSet(
          new DataSet("d", 1, 2, new float[40], labels(40)),
          Target.ofClasses("pet", List.of("cat", "dog")));

  @Test
  void shouldFindNothingWrongWithAGoodModel() {
    assertThat(judge(ofAccuracy(0.76, 0.9), PETS)).isNull();
    assertThat(judge(ofR2(0.01, 0.9), numbers(-1, 0, 1))).isNull();
  }

  @Test
  void shouldSayThatAModelIsNoBetterThanItsLargestClass() {
    assertThat(onlyOf(judge(ofAccuracy(0.7, 0.75), PETS)).what())
        .isEqualTo(
            "no better than guessing: the median learner has a test accuracy of 75.0 %;"
                + " always predicting 'dog' gives 75.0 %");
    assertThat(onlyOf(judge(ofAccuracy(0.75, 0.9), PETS)).what())
        .startsWith("no better than guessing: the worst learner has a test accuracy of 75.0 %");
  }

  @Test
  void shouldSayThatNumbersAreNoBetterThanTheirMean() {
    assertThat(onlyOf(judge(ofR2(-0.2, 0), numbers(-1, 0, 1))).what())
        .isEqualTo(
            "no better than always predicting the mean of 'price': R² of the median learner is"
                + " 0.000 (unreliable: only 3 test samples)");
  }

  @Test
  void shouldNotBlameAPerfectModelForATestPartOfOneClass() {
    EvaluationSet one =
        new EvaluationSet(new DataSet("d", 1, 2, new float[1], new float[1]), PETS.target());

    assertThat(judge(with(ofAccuracy(1, 1), one), one)).isNull();
    assertThat(onlyOf(judge(with(ofAccuracy(0, 0), one), one)).what())
        .endsWith("(unreliable: only 1 test sample)");
  }

  @Test
  void shouldSayThatThereWasNothingToLearn() {
    EvaluationSet constant =
        new EvaluationSet(
            new DataSet("d", 1, 0, new float[3], new float[3]),
            Target.ofNumber("price", new Scale(100, 0)));

    assertThat(onlyOf(judge(ofAccuracy(1, 1).toBuilder().accuracy(null).build(), constant)).what())
        .startsWith("nothing to learn: the target 'price' is the same");
  }

  @Test
  void shouldNameTheLearnersThatDivergedAndTheirNodes() {
    DivergenceSummary two =
        DivergenceSummary.of(
            List.of(new Diverged(4, "a:1"), new Diverged(7, "a:1"), new Diverged(9, "b:1")), 5);
    RunSummary run = SampleSummary.whole().toBuilder().divergence(two).build();

    Problem problem = onlyOf(judge(run, PETS));
    assertThat(problem.what())
        .isEqualTo("learners with diverged models: 3 of 16 (4, 7 on node a:1; 9 on node" + " b:1)");
    assertThat(problem.remedy()).startsWith("lower --lr");
  }

  @Test
  void shouldAdviseTheRateAloneWhateverTheOptimizer() {
    assertThat(remedyForDivergence("steps.optimizer=adam", "steps.batch=128"))
        .startsWith("lower --lr, and");
    assertThat(remedyForDivergence("privacy.epsilon=1")).startsWith("lower --lr, and");
    assertThat(remedyForDivergence("privacy.epsilon=1", "steps.optimizer=adam"))
        .startsWith("lower --lr, and");
  }

  @Test
  void shouldQuoteTheLearningRateAfterTheLimitOfDpSgd() {
    Spread one = Spread.of(new double[] {1});
    RunSummary limited =
        SampleSummary.whole().toBuilder()
            .divergence(DivergenceSummary.of(List.of(new Diverged(4, "a:1")), 5))
            .privacy(new PrivacySummary(1, 1e-5, "secure", 100, 1, 0.125, one, one, one))
            .build();
    RunDescription run = RunConfig.load(Optional.empty(), List.of("privacy.epsilon=1")).describe();

    assertThat(run.steps().stepSize()).isGreaterThan(0.125);
    assertThat(onlyOf(ProblemDetector.detect(limited, List.of(), run, PETS, List.of())).cause())
        .startsWith("the learning rate 0.125 is too high");
  }

  private static String remedyForDivergence(String... settings) {
    RunSummary diverged =
        SampleSummary.whole().toBuilder()
            .divergence(DivergenceSummary.of(List.of(new Diverged(4, "a:1")), 5))
            .build();
    RunDescription run = RunConfig.load(Optional.empty(), List.of(settings)).describe();
    return onlyOf(ProblemDetector.detect(diverged, List.of(), run, PETS, List.of())).remedy();
  }

  @Test
  void shouldNameNoMoreThanADozen() {
    List<Diverged> all =
        IntStream.range(0, 300).mapToObj(learner -> new Diverged(learner, null)).toList();

    assertThat(ProblemDetector.byNode(DivergenceSummary.of(all, 300)))
        .isEqualTo(" (0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11; and 288 more)");
  }

  @Test
  void shouldLookForTheCauseInTheCourseOfTheRun() {
    RunSummary bad = ofAccuracy(0.5, 0.6);
    List<MetricsRow> falling = SampleRun.rows(0.1, 7).subList(0, 9);

    assertThat(onlyOf(ProblemDetector.detect(bad, falling, describe(), PETS, List.of())).cause())
        .isEqualTo("2,000 updates per learner were too few");
    assertThat(onlyOf(judge(bad.toBuilder().loss(new Spread(2, 3, 4)).build(), PETS)).cause())
        .startsWith("the learning rate ")
        .endsWith(" made the loss worse than that of an untrained model");
    assertThat(onlyOf(judge(bad, PETS)).cause()).startsWith("mlp:64 cannot predict the target");
    BaselineSummary bounds = new BaselineSummary(0.95, BAD_LOSS, "accuracy", null, null);
    assertThat(onlyOf(judge(bad.toBuilder().bounds(bounds).build(), PETS)).cause())
        .isEqualTo("too little gossip for strongly non-IID partitions");
    assertThat(onlyOf(judge(bad.toBuilder().bounds(bounds).gossip(null).build(), PETS)).cause())
        .startsWith("gossip is off");
  }

  @Test
  void shouldNotBlameNonIidDataInAnIidRun() {
    RunSummary apart = ofAccuracy(0.5, 0.9);

    assertThat(under(apart, "data.split=iid").cause())
        .isEqualTo("too little gossip for the learners to share one model");
    assertThat(under(apart, "data.split=copies:2:iid").cause()).doesNotContain("non-IID");
    assertThat(under(apart, "data.split=copies:2:sorted").cause()).contains("non-IID");
  }

  @Test
  void shouldNotBlameGossipIfAllLearnersAreNearTheTrivialScore() {
    RunSummary even =
        ofR2(-0.001, 0.002).toBuilder().loss(new Spread(0.5, 0.5, 0.5)).bounds(null).build();

    assertThat(onlyOf(judge(even, numbers(-1, 1))).cause()).startsWith("mlp:64 cannot predict");
    assertThat(onlyOf(judge(even.toBuilder().gossip(null).build(), numbers(-1, 1))).cause())
        .startsWith("gossip is off");
    assertThat(
            under(ofAccuracy(0.75, 0.76).toBuilder().gossip(null).build(), "data.split=iid")
                .cause())
        .startsWith("mlp:64 cannot predict");
  }

  @Test
  void shouldNotBlameGossipForASingleLearner() {
    RunSummary alone =
        ofAccuracy(0.6, 0.6).toBuilder()
            .bounds(new BaselineSummary(0.95, BAD_LOSS, "accuracy", null, null))
            .gossip(null)
            .build();

    assertThat(under(alone, "run.learners=1").cause()).startsWith("mlp:64 can learn these data");
  }

  @Test
  void shouldNotBlameGossipForTheStagesOfOnePipeline() {
    RunSummary bad =
        ofAccuracy(0.6, 0.6).toBuilder()
            .bounds(new BaselineSummary(0.95, BAD_LOSS, "accuracy", null, null))
            .build();

    assertThat(under(bad, "run.learners=2", "run.stages=2").cause())
        .startsWith("mlp:64 can learn these data");
    assertThat(under(bad, "run.learners=4", "run.stages=2").cause()).contains("too little gossip");
  }

  @Test
  void shouldBlameTheStartModelRatherThanTheRateIfTheLossHasOnlyFallen() {
    RunSummary bad = ofAccuracy(0.6, 0.6).toBuilder().loss(new Spread(3, 3, 3)).build();
    List<MetricsRow> falling = List.of(row(100, 0.2, 9), row(1000, 0.4, 6), row(2000, 0.6, 3));
    List<MetricsRow> risen = List.of(row(100, 0.9, 0.3), row(1000, 0.4, 6), row(2000, 0.6, 3));
    RunDescription run = RunDescriptionBuilder.builder(describe()).from("earlier").build();

    assertThat(onlyOf(ProblemDetector.detect(bad, falling, run, PETS, List.of())).cause())
        .startsWith("the model of --from is far from these data");
    assertThat(onlyOf(ProblemDetector.detect(bad, risen, run, PETS, List.of())).cause())
        .startsWith("the learning rate");
    assertThat(diagnose(bad, falling, PETS).cause()).doesNotContain("--from");
  }

  @Test
  void shouldAdviseNoStalenessTargetToAnAlgorithmWithoutOne() {
    assertThat(under(ofAccuracy(0.5, 0.9), "algorithm.name=dsgd").remedy())
        .isEqualTo("more --updates, or an algorithm or a topology that mixes faster");
  }

  @Test
  void shouldBlameAnAttackOrTheNoiseOnlyInARunThatHasThem() {
    RunSummary bad = ofAccuracy(0.6, 0.6);

    assertThat(
            under(bad, "algorithm.name=dsgd", "faults.enabled=true", "faults.attack=sign-flip 3")
                .cause())
        .startsWith("the Byzantine learners");
    assertThat(under(bad, "privacy.epsilon=1").cause()).startsWith("the noise of DP-SGD");
    assertThat(under(bad).cause()).doesNotContain("Byzantine", "DP-SGD");
  }

  private static Problem under(RunSummary summary, String... settings) {
    RunDescription run = RunConfig.load(Optional.empty(), List.of(settings)).describe();
    return onlyOf(ProblemDetector.detect(summary, List.of(), run, PETS, List.of()));
  }

  @Test
  void shouldRecommendTheStalenessBoundIfTheLinkSetTheStaleness() {
    ControlSummary control =
        new ControlSummary(8, 40, 0, 1, 1, 1, 1e5, "bandwidth", true, null, null);
    GossipSummary gossip =
        new GossipSummary(1.0, null, null, 1, 1, 0, 0, 0, null, 1, null, null, null, control);
    RunSummary bad =
        ofAccuracy(0.5, 0.9).toBuilder().loss(new Spread(0.1, 0.2, 0.3)).gossip(gossip).build();

    assertThat(onlyOf(judge(bad, PETS)).remedy()).endsWith("--max-staleness");
  }

  @Test
  void shouldBlameTheFeaturesWhenNobodyFindsAnythingInThem() {
    RunSummary bad = ofAccuracy(0.5, 0.6).toBuilder().loss(new Spread(2, 3, 4)).build();
    BaselineSummary guessing =
        new BaselineSummary(0.74, new Spread(0.4, 0.6, 0.75), "accuracy", null, null);

    assertThat(onlyOf(judge(bad.toBuilder().bounds(guessing).build(), PETS)).cause())
        .startsWith("mlp:64 cannot predict the target from these features, since the centralised");
    BaselineSummary alone =
        new BaselineSummary(0.74, new Spread(0.8, 0.85, 0.9), "accuracy", null, null);
    assertThat(onlyOf(judge(bad.toBuilder().bounds(alone).build(), PETS)).cause())
        .endsWith(" made the loss worse than that of an untrained model");
  }

  @Test
  void shouldBlameTheLearningRateIfTheModelWasFarBetterEarlier() {
    List<MetricsRow> rows = List.of(row(100, 0.9, 0.3), row(1000, 0.6, 0.9), row(2000, 0.6, 0.69));

    Problem problem = diagnose(ofAccuracy(0.6, 0.6), rows, PETS);

    assertThat(problem.cause())
        .endsWith("collapse: the validation loss was down to 0.300, and ended at 0.690");
    assertThat(problem.remedy()).startsWith("lower --lr");
  }

  @Test
  void shouldBlameTheLearningRateIfARegressionWasFarBetterEarlier() {
    // The variance is 1, so predicting the mean has a loss of 0.5.
    RunSummary bad = ofR2(0, 0).toBuilder().loss(new Spread(0.5, 0.5, 0.5)).bounds(null).build();
    List<MetricsRow> rows = List.of(row(100, null, 0.2), row(1000, null, 3), row(2000, null, 0.5));

    assertThat(diagnose(bad, rows, numbers(-1, 1)).cause()).contains("made the model collapse");
    assertThat(diagnose(bad, rows.subList(1, 3), numbers(-1, 1)).cause()).endsWith("too few");
  }

  @Test
  void shouldBlameTheLearningRateForAConstantPredictionOnlyAfterALossSpike() {
    List<MetricsRow> spike = List.of(row(1000, 0.5, 1.5), row(2000, 0.75, 0.6));
    List<MetricsRow> steady = List.of(row(1000, 0.75, 0.68), row(2000, 0.75, 0.6));

    Problem problem = diagnose(predictingOnlyDogs(0.5), spike, PETS);

    assertThat(problem.cause())
        .endsWith("collapse: the validation loss rose to 1.50, and the prediction is now constant");
    assertThat(problem.remedy()).startsWith("lower --lr");
    assertThat(diagnose(predictingOnlyDogs(0.5), steady, PETS).cause()).endsWith("too few");
    assertThat(diagnose(predictingOnlyDogs(0.6), spike, PETS).cause()).endsWith("too few");
  }

  @Test
  void shouldNotExplainTheBestModelByTheTrainingAfterIt() {
    List<MetricsRow> rows = List.of(row(100, 0.9, 0.3), row(1000, 0.6, 0.9), row(2000, 0.6, 0.69));
    RunSummary overfitted =
        withBestAfter(100).toBuilder()
            .fit(new FitSummary("accuracy", 1, 0.6, 40, null, null))
            .build();

    assertThat(diagnose(withBestAfter(100), rows, PETS).cause())
        .startsWith("mlp:64 cannot predict");
    assertThat(diagnose(withBestAfter(0), rows, PETS).cause()).startsWith("training never beat");
    assertThat(diagnose(overfitted, rows, PETS).cause()).startsWith("overfitting");
    assertThat(diagnose(overfitted, rows, PETS).remedy()).doesNotContain("--patience");
  }

  @Test
  void shouldReportOnlyAnOutlyingLearnerOfAGoodWeightedRun() {
    RunSummary good =
        ofAccuracy(0.6, 0.7).toBuilder().weighted(new WeightedScore(0.5, 0.69)).build();

    assertThat(judge(good, PETS)).isNull();
    assertThat(onlyOf(judge(good.toBuilder().loss(new Spread(0.5, 0.5, 3)).build(), PETS)).what())
        .startsWith("the worst learner has a test loss of 3");
  }

  private static RunSummary withBestAfter(long updates) {
    return ofAccuracy(0.6, 0.6).toBuilder()
        .validation(new ValidationSummary(0, updates, 0.3, null, null, null, null))
        .build();
  }

  @Test
  void shouldNotTakeNoiseInTheValidationScoresForACollapse() {
    List<MetricsRow> rows = List.of(row(100, 0.9, 0.65), row(1000, 0.8, 0.5), row(2000, 0.7, 0.69));

    assertThat(diagnose(ofAccuracy(0.7, 0.7), rows, PETS).cause()).doesNotContain("collapse");
  }

  @Test
  void shouldTellARateThatIsTooLowFromOneThatIsTooHigh() {
    RunSummary bad = ofR2(-1, -1).toBuilder().loss(new Spread(1, 1, 1)).bounds(null).build();
    List<MetricsRow> unchanged = List.of(row(100, null, 1.0001), row(2000, null, 1));
    List<MetricsRow> rising = List.of(row(100, null, 0.6), row(2000, null, 1));

    assertThat(diagnose(bad, unchanged, numbers(-1, 1)).remedy()).isEqualTo("a higher --lr");
    assertThat(diagnose(bad, rising, numbers(-1, 1)).remedy()).startsWith("lower --lr");
  }

  @Test
  void shouldBlameStaleNonIidModelsOnTheMixingAndNotOnTheLearningRate() {
    Problem problem = onlyOf(judge(stale("latency"), PETS));

    assertThat(problem.cause()).startsWith("the link").endsWith("the staleness was 80 SGD steps");
    assertThat(problem.remedy()).contains("--max-staleness").doesNotContain("--lr");
    assertThat(onlyOf(judge(stale("cores"), PETS)).cause())
        .startsWith("busy cores")
        .doesNotContain("link");
    assertThat(onlyOf(judge(stale("peers"), PETS)).cause())
        .startsWith("the loss of a node")
        .doesNotContain("link");
  }

  @Test
  void shouldBlameTheLearningRateDespiteStalenessIfMixingCannotBeTheCause() {
    BaselineSummary failing =
        new BaselineSummary(0.74, new Spread(0.8, 0.85, 0.9), "accuracy", null, null);
    RunDescription iid = RunConfig.load(Optional.empty(), List.of("data.split=iid")).describe();

    assertThat(onlyOf(judge(stale("latency").toBuilder().bounds(failing).build(), PETS)).cause())
        .startsWith("the learning rate");
    assertThat(
            onlyOf(ProblemDetector.detect(stale("latency"), List.of(), iid, PETS, List.of()))
                .cause())
        .startsWith("the learning rate");
  }

  @Test
  void shouldNotBlameTheSettingsForWhatTheClusterDid() {
    List<Problem> absence = List.of(new Problem("absent", "a lost node", "another run"));

    assertThat(ProblemDetector.detect(stale("none"), List.of(), describe(), PETS, absence))
        .isEqualTo(absence);
  }

  @Test
  void shouldBlameALateRestartWithoutAModelAndNotTheLearningRate() {
    assertThat(onlyOf(judge(restarted("fresh", 1900), PETS)).cause())
        .isEqualTo(
            "learner 0 lost its model on node n1 after 1,900 updates, and restarted untrained");
    assertThat(onlyOf(judge(restarted("fresh", 100), PETS)).cause())
        .startsWith("the learning rate");
    assertThat(onlyOf(judge(restarted("push", 1900), PETS)).cause())
        .startsWith("the learning rate");
  }

  /** Returns a run of 2,000 updates that ends with a high loss, and has lost a learner once. */
  private static RunSummary restarted(String origin, long updates) {
    ReturnedLearner back =
        new ReturnedLearner(
            0, "lost", "n1", "n2", 5.0, 30.0, 0, updates, 1, updates, origin, null, 0.9, 1.0, 0.5);
    return ofAccuracy(0.5, 0.6).toBuilder()
        .loss(new Spread(2, 3, 4))
        .returns(ReturnsSummary.of(List.of(back), 0, 0))
        .build();
  }

  /** Returns a run whose loss has risen at a staleness of 80 steps. */
  private static RunSummary stale(String bottleneck) {
    ControlSummary control =
        new ControlSummary(8, 80, 0, 1, 1, 1, 1e5, bottleneck, true, null, null);
    return ofAccuracy(0.5, 0.6).toBuilder()
        .loss(new Spread(2, 3, 4))
        .gossip(
            new GossipSummary(1.0, null, null, 1, 1, 0, 0, 0, null, 1, null, null, null, control))
        .staleness(
            new MeasuredStaleness(
                1.0, null, null, null, null, null, null, null, null, null, null, null, null, null,
                null, null, 80.0))
        .build();
  }

  private static Problem diagnose(RunSummary summary, List<MetricsRow> rows, EvaluationSet set) {
    return onlyOf(ProblemDetector.detect(summary, rows, describe(), set, List.of()));
  }

  /** Returns a row in which all learners score the same; a regression has no accuracy. */
  private static MetricsRow row(int updates, Double accuracy, double loss) {
    return MetricsRow.at(updates, updates)
        .with(MetricsColumn.ACCURACY_MIN, accuracy)
        .with(MetricsColumn.ACCURACY_MEDIAN, accuracy)
        .with(MetricsColumn.ACCURACY_MAX, accuracy)
        .with(MetricsColumn.LOSS_MIN, loss)
        .with(MetricsColumn.LOSS_MEDIAN, loss)
        .with(MetricsColumn.LOSS_MAX, loss);
  }

  private static RunSummary predictingOnlyDogs(double rocAuc) {
    List<ClassScore> scores =
        List.of(new ClassScore("cat", 10, 0.0, null), new ClassScore("dog", 30, 1.0, 0.75));
    return ofAccuracy(0.75, 0.75).toBuilder()
        .classes(new ClassesSummary("dog", 0.75, 0.5, scores))
        .metrics(new ClassifierMetrics("cat", rocAuc, 0.25, 0.0, 0.6, 0.56))
        .build();
  }

  private static RunSummary ofAccuracy(double worst, double median) {
    return with(
        SampleSummary.whole().toBuilder()
            .accuracy(new AccuracySummary(worst, median, median, null, null))
            .loss(BAD_LOSS)
            .bounds(null)
            .build(),
        PETS);
  }

  private static RunSummary with(RunSummary summary, EvaluationSet evaluationSet) {
    return summary.toBuilder().classes(evaluationSet.classes()).build();
  }

  private static RunSummary ofR2(double worst, double median) {
    return SampleSummary.whole().toBuilder()
        .accuracy(null)
        .r2(new Spread(worst, median, median))
        .build();
  }

  private static EvaluationSet numbers(float... targets) {
    return new EvaluationSet(new DataSet("d", 1, 0, new float[targets.length], targets), PRICE);
  }

  private static float[] labels(int count) {
    float[] labels = new float[count];
    IntStream.range(0, count).filter(row -> row % 4 > 0).forEach(row -> labels[row] = 1);
    return labels;
  }

  private static List<Problem> judge(RunSummary summary, EvaluationSet evaluationSet) {
    return ProblemDetector.detect(summary, List.of(), describe(), evaluationSet, List.of());
  }

  private static Problem onlyOf(List<Problem> problems) {
    assertThat(problems).hasSize(1);
    return problems.get(0);
  }

  private static RunDescription describe() {
    return RunConfig.load(Optional.empty(), List.of()).describe("run");
  }
}
