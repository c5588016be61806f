package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.RunSummariser;
import dev.starling.summary.RunSummary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Primal gossip in virtual time, with the default seed and steps of 1 ms. */
@Tag("compute")
class PrimalGossipTest {
  /** Small batches keep these runs far from overfitting the bundled images. */
  private static final String IMAGES =
      "data.split=iid run.model=mlp:16 steps.batch=4 steps.size=0.05 run.updates=0 ";

  private static final String TINY =
      "data.source=synthetic:linear?samples=2000&features=4 run.model=linear data.split=iid steps.batch=1 steps.size=0.01 run.updates=0 ";
  private static final String FOUR =
      " algorithm.name=primal-gossip run.learners=4 machines.count=4 ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps.optimizer=sgd",
        "steps.optimizer=momentum steps.size=0.005",
        "steps.optimizer=adam steps.size=0.003"
      })
  void shouldBeatOneLearnerWithTwiceTheTimeAtItsLearningRate(String optimizer) {
    assertThat(loss(IMAGES + optimizer + FOUR + "run.seconds=1"))
        .isLessThan(loss(IMAGES + optimizer + " run.learners=1 run.seconds=2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "machines.count=0",
        "machines.count=2 machines.cores=2",
        "machines.bandwidth=[3e5]",
        "clock.speeds=[1,1,1,0.1]",
        "clock.speeds=[1,1,1,0.002]",
        "network.loss=0.2",
        "steps.tau=10",
        "algorithm.compression=half",
        "churn.mean-up=1s churn.mean-down=0.1s churn.detection=20ms",
        "churn.mean-up=1s churn.mean-down=0.1s churn.detection=20ms churn.checkpoint=0.1s"
      })
  void shouldBeatOneLearnerWithHalfAsMuchTimeAgain(String condition) {
    assertThat(loss(IMAGES + FOUR + "run.seconds=1 " + condition))
        .isLessThan(loss(IMAGES + "run.learners=1 run.seconds=1.5"));
  }

  /**
   * The mean model moves by the mean of the steps, which is (1 + 0.25)/2 of the fast learner's,
   * with less noise.
   */
  @Test
  void shouldNotTakeAFasterMachinesLeadForDriftWithoutAGain() {
    String two =
        "algorithm.name=primal-gossip algorithm.max-gain=1 run.learners=2 machines.count=2 clock.speeds=[1,0.25]";

    assertThat(loss(IMAGES + "run.seconds=1 " + two))
        .isLessThan(loss(IMAGES + "run.seconds=1 run.learners=1 steps.size=0.03125"));
  }

  @Test
  void shouldMakeTheStatedUpdatesAndPassTheSlowestOnesOn() {
    RunSummary run = summary(IMAGES + FOUR + "run.updates=500 clock.speeds=[1,1,1,0.1]");

    assertThat(run.updates().total()).isEqualTo(2000);
    assertThat(run.loss().max()).isCloseTo(run.loss().min(), withinPercentage(1));
  }

  @Test
  void shouldSpendAboutATwentiethOfTheTimeOnCostlyGossip() {
    RunSummary run =
        summary(
            TINY
                + FOUR
                + "machines.count=1 machines.cores=4 machines.parameters=1000000 run.seconds=20");

    assertThat(run.updates().total() / 80_000.0).isBetween(0.93, 0.96);
  }

  @Test
  void shouldLeaveMostOfAShortRunToTrainingIfTheModelIsLarge() {
    RunSummary run = summary(TINY + FOUR + "machines.parameters=400000 run.seconds=1");

    assertThat(run.updates().total()).isGreaterThan(2800);
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.staleness-target=2, 2",
    "gossip.staleness-target=20, 20",
    "gossip.max-staleness=4, 4",
    "steps.tau=5, 5"
  })
  void shouldHoldAStatedStalenessInSteps(String key, double steps) {
    assertThat(summary(TINY + FOUR + "machines.count=0 run.seconds=20 " + key).staleness().steps())
        .isCloseTo(steps, withinPercentage(10));
  }

  @ParameterizedTest
  @CsvSource({"4, 20", "32, 3", "256, 1"})
  void shouldFollowTheStalenessLaw(int learners, int seconds) {
    MeasuredStaleness staleness =
        summary(
                TINY
                    + "algorithm.name=primal-gossip run.learners=%d run.seconds=%d"
                        .formatted(learners, seconds))
            .staleness();

    assertThat(staleness.mean()).isCloseTo(staleness.law(), withinPercentage(5));
    assertThat(staleness.steps()).isCloseTo(8, withinPercentage(10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"anchored-gossip", "primal-gossip"})
  void shouldKeepLearnersTrainingAtAHighTargetAndUnderCostlyExchanges(String algorithm) {
    String keys = TINY + FOUR + "run.seconds=3 algorithm.name=" + algorithm;

    assertThat(summary(keys + " gossip.staleness-target=64").updates().total())
        .isGreaterThan(11_000);
    assertThat(summary(keys + " machines.parameters=1000000").updates().total())
        .isGreaterThan(3000);
  }

  private static double loss(String keys) {
    return summary(keys).loss().max();
  }

  private static RunSummary summary(String keys) {
    return RunSummariser.summarise(Configured.run(keys.strip()).measured(), "test", null, null);
  }
}
