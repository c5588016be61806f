package dev.starling.learning.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.LearnerState;
import dev.starling.learning.LossyNetwork;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.SharedParts;
import dev.starling.learning.method.GossipMethods;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Algorithms in rounds while frames are lost, doubled and delayed at random, over all algorithms
 * and many graphs: the models come out as if nothing had happened.
 */
@Tag("compute")
class RoundsChaosTest {
  static final int SCHEDULES = 1_000;
  private static final int PARAMETERS = 9;
  private static final int UPDATES = 12;
  private static final long SECOND = LossyNetwork.SECOND;
  private static final List<String> GRAPHS =
      List.of("ring", "exponential", "one-peer-exponential", "base-graph", "complete", "star");

  /** Returns how many seeds to try: a tenth here, and all in {@link LongRoundsChaosTest}. */
  int schedules() {
    return SCHEDULES / 10;
  }

  @Test
  void shouldMixExactlyWhateverBecomesOfTheFrames() {
    for (int seed = 0; seed < schedules(); seed++) {
      try (Group rough = new Group(seed);
          Group smooth = new Group(seed)) {
        smooth.network.heal();
        rough.runToTheEnd();
        smooth.runToTheEnd();
        rough.assertSameModelsAs(smooth);
      }
    }
  }

  @Test
  void shouldGoOnAmongThoseWhoAreLeft() {
    for (int seed = 0; seed < schedules(); seed++) {
      try (Group group = new Group(seed)) {
        group.network.runUntil(3 * SECOND);
        int lost = seed % group.network.learners.length;
        group.lose(lost);
        group.runToTheEnd();
      }
    }
  }

  @Test
  void shouldWaitForOneThatComesBackWithoutItsModel() {
    for (int seed = 0; seed < schedules(); seed++) {
      try (Group group = new Group(seed)) {
        group.network.runUntil(3 * SECOND);
        int lost = seed % group.network.learners.length;
        group.lose(lost);
        group.network.runUntil(5 * SECOND);
        group.live.set(lost);
        group.network.replace(lost, group.live);
        group.tellAll();
        group.runToTheEnd();
        assertThat(group.network.learners[lost].updatesMade()).isEqualTo(UPDATES);
      }
    }
  }

  @Test
  void shouldTakeBackOneWhoseAbsenceNobodySaw() {
    for (int seed = 0; seed < schedules(); seed++) {
      try (Group group = new Group(seed)) {
        group.network.runUntil(3 * SECOND);
        int moved = seed % group.network.learners.length;
        group.network.learners[moved].stop(group.network.nowNs());
        group.network.replace(moved, group.live);
        group.runToTheEnd();
      }
    }
  }

  /** Learners with optima of their own that make a few updates. */
  private static final class Group implements AutoCloseable {
    private final String name;
    private final List<QuadraticTask> tasks = new ArrayList<>();
    private final LossyNetwork network;
    private final BitSet live = new BitSet();

    Group(int seed) {
      int count = 1 + seed % 7;
      String algorithm =
          AlgorithmRegistry.names(Timing.SYNCHRONOUS)
              .get(seed % AlgorithmRegistry.names(Timing.SYNCHRONOUS).size());
      String graph = GRAPHS.get(seed / 7 % GRAPHS.size());
      int overlap = List.of("local-sgd", "diloco").contains(algorithm) ? seed / 2 % 3 : 0;
      name =
          "seed %d: %s, overlap %d, among %d on %s"
              .formatted(seed, algorithm, overlap, count, graph);
      Topology topology = Topologies.parse(graph, count, seed);
      LearnerSettings settings =
          LearnerSettings.defaults()
              .withUpdates(new UpdateSettings(1 + seed % 2, UPDATES, false, UpdatePace.poisson(3)))
              .withGossip(
                  GossipSettings.rounds(
                      TestSettings.overlapping(
                          TestSettings.of(algorithm, 3, 0.7, 0.5, 0.5), overlap, 0.25)));
      for (int i = 0; i < count; i++) {
        tasks.add(new QuadraticTask(i, 1, PARAMETERS));
        live.set(i);
      }
      network =
          new LossyNetwork(
              seed, topology, settings, tasks::get, () -> new SharedParts(GossipMethods::create));
    }

    /** One learner stops, and the others hear of it one after the other. */
    void lose(int lost) {
      network.learners[lost].stop(network.nowNs());
      live.clear(lost);
      tellAll();
    }

    void tellAll() {
      for (int i = 0; i < network.learners.length; i++) {
        int told = i;
        network.after(i * SECOND / 3, () -> network.tell(told, live));
      }
    }

    void runToTheEnd() {
      while (live.stream().anyMatch(i -> network.learners[i].state() != LearnerState.FINISHED)) {
        assertThat(network.nowNs()).as(name).isLessThan(2_000 * SECOND);
        network.runNext();
      }
    }

    void assertSameModelsAs(Group other) {
      for (int i = 0; i < tasks.size(); i++) {
        assertThat(network.learners[i].parameters().toArray())
            .as(name + ", learner " + i)
            .containsExactly(other.network.learners[i].parameters().toArray(), within(1e-4f));
        assertThat(network.learners[i].versions().own()).as(name).isEqualTo(UPDATES);
      }
    }

    @Override
    public void close() {
      network.close();
      tasks.forEach(QuadraticTask::close);
    }
  }
}
