package dev.starling.learning.async;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.LossyNetwork;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.SharedParts;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.method.GossipMethods;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.topology.Topologies;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Asynchronous algorithms while frames are lost, doubled and delayed at random and learners come
 * and go: nobody waits for anybody, and all learn from each other.
 */
class AsyncChaosTest {
  /** For each algorithm: six are every graph with three learners and with four. */
  static final int SCHEDULES = 200;

  private static final int PARAMETERS = 4;
  private static final int UPDATES = 80;
  private static final long SECOND = LossyNetwork.SECOND;
  private static final List<String> GRAPHS = List.of("ring", "exponential", "complete");

  /** Returns how many seeds to try: a tenth here, and all in {@link LongAsyncChaosTest}. */
  int schedules() {
    return SCHEDULES / 10;
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldLearnFromEachOtherWhateverBecomesOfFrames(String algorithm) {
    for (int seed = 0; seed < schedules(); seed++) {
      int count = 3 + seed % 2;
      boolean isForAll = algorithm.equals("noloco");
      String graph = isForAll ? "complete" : GRAPHS.get(seed / 2 % GRAPHS.size());
      String name = "seed " + seed + ": " + algorithm + " among " + count + " on " + graph;
      AlgorithmSpec spec = AlgorithmRegistry.get(algorithm);
      double every = spec.setting("every").map(Setting::defaultValue).orElse(1.0);
      AlgorithmSettings chosen = TestSettings.every(spec.configure(Map.of()), Math.min(2, every));
      LearnerSettings settings =
          LearnerSettings.defaults()
              .withUpdates(new UpdateSettings(1, UPDATES, false, UpdatePace.poisson(3)))
              .withOptimizer(new OptimizerSettings(StepSchedule.constant(0.05), 0, 0))
              .withGossip(GossipSettings.asynchronous(chosen));
      List<QuadraticTask> tasks = new ArrayList<>();
      BitSet live = new BitSet();
      for (int i = 0; i < count; i++) {
        tasks.add(new QuadraticTask(i, 1, PARAMETERS));
        live.set(i);
      }
      try (LossyNetwork network =
          new LossyNetwork(
              seed,
              Topologies.parse(graph, count, seed),
              settings,
              tasks::get,
              () -> new SharedParts(GossipMethods::create))) {
        network.runUntil(5 * SECOND);
        loseAndBringBack(seed % count, network, live);
        network.runUntil(15 * SECOND);
        // Where frames are lost to the end it may be that a learner never gets a whole message.
        network.heal();
        while (!areAllFinished(network)) {
          assertThat(network.nowNs()).as(name).isLessThan(500 * SECOND);
          network.runNext();
        }
        for (int i = 0; i < count; i++) {
          // Alone it would come to its own optimum i, and no farther than that from where it began.
          assertThat(network.learners[i].parameters().get(PARAMETERS - 1))
              .as(name + ", learner " + i)
              .isBetween(i == 0 ? 0.02f : -0.5f, count - 1.02f);
          assertThat(network.learners[i].counters().get(LearnerCounter.FRAMES_MALFORMED))
              .as(name)
              .isZero();
        }
      }
      tasks.forEach(QuadraticTask::close);
    }
  }

  static List<String> names() {
    return AlgorithmRegistry.names(Timing.ASYNCHRONOUS);
  }

  private static void loseAndBringBack(int lost, LossyNetwork network, BitSet live) {
    network.learners[lost].stop(network.nowNs());
    live.clear(lost);
    tellAll(network, live);
    network.runUntil(8 * SECOND);
    live.set(lost);
    network.replace(lost, live);
    tellAll(network, live);
  }

  private static void tellAll(LossyNetwork network, BitSet live) {
    for (int i = 0; i < network.learners.length; i++) {
      network.tell(i, live);
    }
  }

  private static boolean areAllFinished(LossyNetwork network) {
    for (Learner learner : network.learners) {
      if (learner.state() != LearnerState.FINISHED) {
        return false;
      }
    }
    return true;
  }
}
