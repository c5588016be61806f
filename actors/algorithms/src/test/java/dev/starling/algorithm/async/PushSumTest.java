package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.TestSettings;
import dev.starling.learning.StateBuffer;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class PushSumTest {
  private static final AlgorithmSettings TO_ALL = TestSettings.of("push-sum", 1, 1, 0, 1);

  /** Plain averaging along the same edges would end at (3.33, 2.5, 1.67, 3.33, 2.5, 1.67). */
  @Test
  void shouldMeetAtTheMeanOnAGraphOfOneWayEdges() {
    Topology graph = AsyncLab.arrows(6, "0 1\n1 2\n1 3\n2 0\n3 4\n4 5\n4 0\n5 3\n");
    try (AsyncLab lab = new AsyncLab(TO_ALL, graph, new double[6], 0, 0)) {
      for (int i = 0; i < 6; i++) {
        lab.models[i].fill(i);
      }
      for (int round = 0; round < 61; round++) {
        lab.updateAll(0);
      }
      assertThat(lab.values()).containsExactly(fill(6, 2.5), within(1e-5));
      assertThat(weights(lab)).isCloseTo(6, within(1e-9));
    }
  }

  /** A weight of 1 is kept where all give as much as they get: then it is dsgd. */
  @Test
  void shouldBeDsgdOnARegularGraph() {
    try (AsyncLab lab = AsyncLab.ofRing("push-sum", 0.1, 0)) {
      for (int round = 0; round < 400; round++) {
        lab.updateAll(0);
      }
      assertThat(lab.values())
          .containsExactly(new double[] {1.912568, 1.819672, 2, 2.180328, 2.087432}, within(1e-4));
      assertThat(weight(lab, 3)).isCloseTo(1, within(1e-9));
    }
  }

  @Test
  void shouldKeepAllMassWhateverBecomesOfMessages() {
    for (int seed = 0; seed < 1_000; seed++) {
      int learners = 3 + seed % 6;
      Topology graph = Topologies.parse("exponential", learners, seed);
      try (AsyncLab lab = new AsyncLab(TO_ALL, graph, new double[learners], 0, seed, 2)) {
        double start = 0;
        for (int i = 0; i < learners; i++) {
          lab.models[i].fill(i - 2);
          start += i - 2;
        }
        lab.rough(0.1 * (seed % 8), seed % 30).run(150, 1 + seed % 4);
        assertThat(mass(lab)).as("seed " + seed).isCloseTo(start, within(1e-3));
        lab.stop(seed % learners);
        lab.run(150, 1);
        assertThat(mass(lab)).as("seed " + seed).isCloseTo(start, within(1e-3));
        assertThat(weights(lab)).as("seed " + seed).isCloseTo(learners, within(1e-9));
      }
    }
  }

  @Test
  void shouldGoOnWithOneThatComesBack() {
    for (int seed = 0; seed < 200; seed++) {
      Topology graph = Topologies.parse("ring", 5, seed);
      try (AsyncLab lab = new AsyncLab(TO_ALL, graph, new double[5], 0, seed)) {
        for (ParameterVector model : lab.models) {
          model.fill(7);
        }
        lab.rough(0.3, 10).run(100, 1);
        lab.stop(2);
        lab.run(50, 1);
        lab.bringBack(2, 7);
        lab.run(200, 1);
        // All had the same model, so nothing that was taken twice or not at all stays hidden.
        assertThat(lab.values()).as("seed " + seed).containsExactly(fill(5, 7), within(1e-3));
        for (int i = 0; i < 5; i++) {
          assertThat(weight(lab, i)).as("seed " + seed).isBetween(PushSum.LEAST_WEIGHT, 7.0);
        }
      }
    }
  }

  /** As when a run is resumed: what was on its way is lost, and all count from 0. */
  @Test
  void shouldGoOnWhereAllComeBackFromTheirCheckpoints() {
    for (int seed = 0; seed < 30; seed++) {
      try (AsyncLab lab =
          new AsyncLab(TO_ALL, Topologies.parse("ring", 5, seed), new double[5], 0, seed)) {
        for (ParameterVector model : lab.models) {
          model.fill(7);
        }
        lab.rough(0.3, 10);
        for (int life = 1; life < 5; life++) {
          lab.run(300, 1);
          for (int i = 0; i < 5; i++) {
            lab.bringBack(i, 7, lab.save(i));
          }
        }
        lab.run(300, 1);
        assertThat(lab.values()).as("seed " + seed).containsExactly(fill(5, 7), within(1e-3));
        assertThat(weights(lab)).as("seed " + seed).isCloseTo(5, within(1e-6));
      }
    }
  }

  @Test
  void shouldTakeNothingTwiceWhenItComesBackFromAnOldCheckpoint() {
    for (int seed = 0; seed < 30; seed++) {
      try (AsyncLab lab =
          new AsyncLab(TO_ALL, Topologies.parse("ring", 5, seed), new double[5], 0, seed)) {
        for (ParameterVector model : lab.models) {
          model.fill(7);
        }
        lab.rough(0.3, 10).run(100, 1);
        StateBuffer old = lab.save(2);
        lab.run(2_000, 1);
        lab.stop(2);
        lab.bringBack(2, 7, old);
        lab.run(500, 1);
        assertThat(lab.values()).as("seed " + seed).containsExactly(fill(5, 7), within(1e-3));
        for (int i = 0; i < 5; i++) {
          assertThat(weight(lab, i)).as("seed " + seed).isBetween(PushSum.LEAST_WEIGHT, 7.0);
        }
      }
    }
  }

  /** Its neighbour has come back since, and has given much to the life that is over. */
  @Test
  void shouldNotTakeWhatWasGivenToItsFormerLife() {
    for (int seed = 0; seed < 30; seed++) {
      try (AsyncLab lab =
          new AsyncLab(TO_ALL, Topologies.parse("ring", 5, seed), new double[5], 0, seed)) {
        lab.rough(0.1, 3).run(100, 1);
        StateBuffer old = lab.save(2);
        lab.bringBack(1, 0, lab.save(1));
        lab.run(2_000, 1);
        lab.bringBack(2, 0, old);
        lab.run(500, 1);
        assertThat(weights(lab)).as("seed " + seed).isBetween(2.0, 8.0);
      }
    }
  }

  /** float32 has seven digits: a sum of 100,000 models would leave two of each. */
  @Test
  void shouldStayExactHoweverMuchWasGiven() {
    try (AsyncLab lab = AsyncLab.ofRing("push-sum", 0, 0)) {
      for (ParameterVector model : lab.models) {
        model.fill(7);
      }
      for (int round = 0; round < 5_000; round++) {
        lab.updateAll(0);
      }
      assertThat(lab.values()).containsExactly(fill(5, 7), within(1e-3));
      assertThat(weights(lab)).isCloseTo(5, within(1e-4));
      assertThat(lab.algorithms.stream().map(each -> ((PushSum) each).given().of(1).vector))
          .allSatisfy(sum -> assertThat(sum.get(0)).isLessThan(7 * 258));
    }
  }

  private static double[] fill(int count, double value) {
    double[] all = new double[count];
    Arrays.fill(all, value);
    return all;
  }

  /** Σ w·z of all learners, with what is on its way: given by one, and not taken by the other. */
  private static double mass(AsyncLab lab) {
    double sum = 0;
    for (int i = 0; i < lab.models.length; i++) {
      PushSum giver = (PushSum) lab.algorithms.get(i);
      sum += giver.weight() * lab.models[i].get(0);
      for (PeerVectors.Kept given : giver.given().all()) {
        PeerVectors taken = ((PushSum) lab.algorithms.get(given.learner)).taken();
        sum += given.vector.get(0) - (taken.has(i) ? taken.of(i).vector.get(0) : 0);
      }
    }
    return sum;
  }

  /** The same of w alone. */
  private static double weights(AsyncLab lab) {
    double sum = 0;
    for (int i = 0; i < lab.models.length; i++) {
      PushSum giver = (PushSum) lab.algorithms.get(i);
      sum += giver.weight();
      for (PeerVectors.Kept given : giver.given().all()) {
        PeerVectors taken = ((PushSum) lab.algorithms.get(given.learner)).taken();
        sum += given.number - (taken.has(i) ? taken.of(i).number : 0);
      }
    }
    return sum;
  }

  private static double weight(AsyncLab lab, int learner) {
    return ((PushSum) lab.algorithms.get(learner)).weight();
  }
}
