package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.Learner;
import dev.starling.learning.LocalTask;
import dev.starling.learning.LossyNetwork;
import dev.starling.learning.SharedParts;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The sum of all models under exchange, while frames are lost, doubled, and delayed at random so
 * that they overtake each other, and while every learner trains. The gradients do not depend on the
 * models, so the sum is known: that of the starts, less all steps.
 */
@Tag("compute")
class ExchangeChaosTest {
  private static final int SCHEDULES = 2_000;
  private static final int PARAMETERS = 9;
  private static final long SECOND = LossyNetwork.SECOND;
  private static final double STEP_SIZE = 0.125;

  @Test
  void shouldKeepTheSumOfAllModelsWhateverBecomesOfTheFrames() {
    LearnerCounters total = new LearnerCounters();
    for (int seed = 0; seed < SCHEDULES; seed++) {
      try (Network network = new Network(seed, 2 + seed % 4)) {
        network.runUntil(8 * SECOND);
        network.heal();
        network.runUntil(20 * SECOND);
        network.runUntilNothingIsUnderWay();
        network.assertSumIsKept();
        network.addTo(total);
      }
    }
    // Every way out of trouble was taken, and often.
    assertThat(total.get(LearnerCounter.EXCHANGES_COMPLETED)).isGreaterThan(20L * SCHEDULES);
    assertThat(total.get(LearnerCounter.EXCHANGES_UNANSWERED)).isGreaterThan(SCHEDULES);
    assertThat(total.get(LearnerCounter.EXCHANGES_VOIDED)).isGreaterThan(SCHEDULES);
    assertThat(total.get(LearnerCounter.EXCHANGES_REFUSED)).isGreaterThan(SCHEDULES / 4);
    assertThat(total.get(LearnerCounter.EXCHANGE_QUERIES)).isGreaterThan(SCHEDULES);
    assertThat(total.get(LearnerCounter.EXCHANGE_REMINDERS)).isGreaterThan(SCHEDULES);
    assertThat(total.get(LearnerCounter.FRAMES_STALE)).isGreaterThan(SCHEDULES);
    assertThat(total.get(LearnerCounter.EXCHANGES_ABANDONED)).isZero();
  }

  @Test
  void shouldDriftWhereADifferenceIsLostForGood() {
    // The test can fail: a peer that leaves for good takes a difference with it.
    double worst = 0;
    for (int seed = 0; seed < 50; seed++) {
      try (Network network = new Network(seed, 3)) {
        network.runUntil(20 * SECOND);
        worst = Math.max(worst, network.drift());
      }
    }
    assertThat(worst).as("with exchanges under way").isGreaterThan(1e-2);
  }

  /** Learners whose gradients do not depend on their models, so that the sum of these is known. */
  private static final class Network implements AutoCloseable {
    private final long seed;
    private final List<GaussianTask> tasks = new ArrayList<>();
    private final LossyNetwork network;
    private final double starts;

    Network(long seed, int count) {
      this.seed = seed;
      LearnerSettings settings =
          LearnerSettings.defaults()
              .withPace(UpdatePace.poisson(2))
              .withOptimizer(new OptimizerSettings(StepSchedule.constant(STEP_SIZE), 0, 0))
              .withObjective(new Objective(false, 0, 8))
              .withGossip(
                  new GossipSettings(
                      GossipSettings.Protocol.EXCHANGE,
                      1 + (int) seed % 2,
                      SECOND / 2,
                      Optional.empty()))
              .withCapacity(new CapacitySettings.Fixed(4))
              .withCommonInit(false);
      for (int i = 0; i < count; i++) {
        tasks.add(new GaussianTask());
      }
      network =
          new LossyNetwork(seed, Topology.complete(count), settings, tasks::get, SharedParts::new);
      starts = sum();
    }

    /** From now on nothing is lost, doubled or late, and nobody trains. */
    void heal() {
      network.heal();
      network.endTraining();
    }

    void runUntil(long untilNs) {
      network.runUntil(untilNs);
    }

    double drift() {
      double steps = STEP_SIZE * tasks.stream().mapToDouble(task -> task.sum).sum();
      return Math.abs(sum() - (starts - steps));
    }

    void assertSumIsKept() {
      assertThat(drift()).as("seed %d", seed).isCloseTo(0, within(2e-3));
    }

    void runUntilNothingIsUnderWay() {
      while (network.inFlight() > 0
          || Arrays.stream(network.learners).anyMatch(Network::isExchanging)) {
        assertThat(network.nowNs()).as("never at rest, seed %d", seed).isLessThan(120 * SECOND);
        network.runNext();
      }
    }

    void addTo(LearnerCounters total) {
      for (Learner learner : network.learners) {
        for (LearnerCounter counter : LearnerCounter.values()) {
          total.add(counter, learner.counters().get(counter));
        }
      }
    }

    private double sum() {
      double sum = 0;
      for (Learner learner : network.learners) {
        for (float value : learner.parameters().toArray()) {
          sum += value;
        }
      }
      return sum;
    }

    private static boolean isExchanging(Learner learner) {
      LearnerCounters counters = learner.counters();
      long ended =
          counters.get(LearnerCounter.EXCHANGES_REFUSED)
              + counters.get(LearnerCounter.EXCHANGES_UNANSWERED)
              + counters.get(LearnerCounter.EXCHANGES_VOIDED);
      return counters.get(LearnerCounter.EXCHANGES_BEGUN)
          > ended + counters.get(LearnerCounter.EXCHANGES_COMPLETED);
    }

    @Override
    public void close() {
      network.close();
      tasks.forEach(GaussianTask::close);
    }
  }

  /** Draws gradients that have nothing to do with θ, and adds them up. */
  private static final class GaussianTask implements LocalTask, AutoCloseable {
    private final ParameterVector gradient = ParameterVector.allocate(PARAMETERS);
    private double sum;

    @Override
    public int parameters() {
      return PARAMETERS;
    }

    @Override
    public int samples() {
      return 1;
    }

    @Override
    public void initialise(ParameterVector theta, RandomStream stream) {
      for (int i = 0; i < PARAMETERS; i++) {
        theta.set(i, (float) stream.nextGaussian());
      }
    }

    @Override
    public double nextBatch(ParameterVector theta, RandomStream order) {
      for (int i = 0; i < PARAMETERS; i++) {
        gradient.set(i, (float) order.nextGaussian());
        sum += gradient.get(i);
      }
      return 0;
    }

    @Override
    public ParameterVector gradient() {
      return gradient;
    }

    @Override
    public void close() {
      gradient.close();
    }
  }
}
