package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's {@link GossipAlgorithm} under the gossip clock and its controller. */
class CustomGossipTest {
  private static final String HALF = "algorithm.name=class:" + Half.class.getName();

  private static final String RUN =
      "run.seed=1 run.learners=8 run.model=linear data.source=synthetic:linear?samples=200"
          + " data.split=iid steps.batch=1 clock.kind=paced clock.update-rate=20 ";

  @ParameterizedTest
  @CsvSource({"1, 0", "4, 0", "16, 0", "4, 0.3"})
  void shouldHoldTheTargetAlsoUnderLoss(double target, double loss) {
    String keys = " run.updates=4000 gossip.staleness-target=" + target + " network.loss=" + loss;

    assertThat(Configured.run(RUN + HALF + keys).measured().staleness().mean())
        .isCloseTo(target, withinPercentage(10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.staleness-target=4",
        "gossip.capacity=fixed gossip.rate=5",
        "gossip.capacity=own-model",
        "run.topology=ring",
        "run.learners=2",
        "run.learners=1"
      })
  void shouldSendAndLearnAsGossipDoesIfItMixesAlike(String keys) {
    VirtualOutcome gossip = Configured.run(RUN + "run.updates=200 " + keys);
    VirtualOutcome custom = Configured.run(RUN + "run.updates=200 " + keys + " " + HALF);

    assertThat(custom.counters().get(LearnerCounter.PUSHES_MIXED))
        .isEqualTo(gossip.counters().get(LearnerCounter.PUSHES_MIXED));
    assertThat(custom.learners().get(0).test().loss())
        .isCloseTo(gossip.learners().get(0).test().loss(), within(1e-5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "1s"})
  void shouldHoldTheTargetAfterCrashesWithAndWithoutCheckpoints(String interval) {
    String churn = interval.equals("0s") ? "" : " churn.checkpoint=" + interval;
    VirtualOutcome outcome =
        Configured.run(
            RUN
                + HALF
                + " run.updates=0 run.seconds=100 churn.mean-up=30s churn.mean-down=1s"
                + churn);

    assertThat(outcome.counters().get(LearnerCounter.RESTARTS) > 0).isEqualTo(churn.isEmpty());
    assertThat(outcome.learners()).noneMatch(each -> each.state() == LearnerState.QUARANTINED);
    assertThat(outcome.measured().staleness().mean()).isCloseTo(1, withinPercentage(10));
  }

  @Test
  void shouldRestartALearnerWhoseMessageIsNotFinite() {
    VirtualOutcome outcome =
        Configured.run(RUN + "run.updates=200 algorithm.name=class:" + FailsOnce.class.getName());

    assertThat(outcome.counters().get(LearnerCounter.QUARANTINES)).isEqualTo(1);
    assertThat(outcome.counters().get(LearnerCounter.RESTARTS)).isEqualTo(1);
    assertThat(outcome.measured().staleness().mean()).isLessThan(1.2);
  }

  @Test
  void shouldSendLessOnALinkThatCannotCarryTheRate() {
    String keys = "run.updates=200 network.bandwidth=2000 ";
    VirtualOutcome outcome = Configured.run(RUN + keys + HALF);

    assertThat(outcome.counters().get(LearnerCounter.PUSHES_BUSY)).isPositive();
    assertThat(outcome.measured().staleness().mean()).isGreaterThan(2);
  }

  @Test
  void shouldLetAByzantineLearnerAlterItsMessages() {
    String keys = RUN + "run.updates=200 faults.enabled=true " + HALF;

    assertThat(Configured.run(keys, "faults.attack=sign-flip 3").learners().get(0).test().loss())
        .isGreaterThan(2 * Configured.run(keys).learners().get(0).test().loss());
  }

  @Test
  void shouldNotWarnOfTheTarget() {
    assertThat(config("gossip.staleness-target=4").warnings(RunCommand.SIMULATE)).isEmpty();
    assertThat(config("gossip.staleness-target=4").describe().gossip().hasTarget()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.protocol=exchange, mixes in its own onMessage",
    "gossip.weight=0.3, mixes in its own onMessage",
    "gossip.control=on, the algorithm gossip",
    "algorithm.compression=half, needs its messages uncompressed",
    "algorithm.mixing=median, does not mix models that way",
    "run.stages=2, --algorithm gossip"
  })
  void shouldRefuseWhatOnlyBuiltInGossipCanDo(String key, String reason) {
    assertThatThrownBy(() -> config(key).describe()).hasMessageContaining(reason);
  }

  private static RunConfig config(String key) {
    return RunConfig.load(
        Optional.empty(), List.of(HALF, "run.learners=4", "run.model=mlp:4,4", key));
  }

  /** Plain gossip as a user would write it. */
  public record Half(AlgorithmContext context) implements GossipAlgorithm {
    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      Kernels.axpy(1, message, model);
      Kernels.scale(0.5f, model);
    }
  }

  /** Learner 0 writes NaN into its tenth message. */
  public static final class FailsOnce implements GossipAlgorithm {
    private final Half half;
    private int written;

    public FailsOnce(AlgorithmContext context) {
      half = new Half(context);
    }

    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      half.onMessage(model, message, sender, age);
    }

    @Override
    public void writeMessage(ParameterVector model, ParameterVector message, int peer) {
      message.copyFrom(model);
      written++;
      if (half.context().learner() == 0 && written == 10) {
        message.fill(Float.NaN);
      }
    }
  }
}
