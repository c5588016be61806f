package dev.starling.learning.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.RoundMixing;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.learning.TestFrame;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.BitSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Learner 0 of five in rounds, which takes the one model that lies nearest to others. */
class RobustRoundsTest {
  private static final int LEARNERS = 5;

  private final AlgorithmSettings krum =
      TestSettings.mixedBy(TestSettings.of("dsgd", 1, 1, 0), "krum");
  private final RoundAlgorithm algorithm =
      AlgorithmRegistry.synchronous(TestSettings.roundSetup(krum, new SgdOptimizer(0), 1, 0));
  private final Topology complete = Topologies.parse("complete", LEARNERS, 0);
  private final LivePeers peers = new LivePeers(0, complete, RandomStream.named(1, "peers", 0));

  @AfterEach
  void freeMemory() {
    algorithm.close();
  }

  @Test
  void shouldKnowOnlyTheVersionsOfTheModelThatItTook() {
    RoundMembers members = new RoundMembers(0, complete, peers, algorithm);
    float[] models = {0, 0.1f, 0.25f, 0.3f, 10};
    TestFrame frame = new TestFrame();
    try (RoundSum sum =
            new RoundSum(1, LEARNERS, algorithm.attack(), RobustRules.parse(krum.mixing()));
        ParameterVector model = ParameterVector.allocate(1)) {
      sum.begin(members.row(false, 0), members, RoundMixing.ofModels(RoundMixing.Among.NEIGHBOURS));
      for (int source = 1; source < LEARNERS; source++) {
        long[] versions = new long[LEARNERS];
        versions[source] = 7;
        model.fill(models[source]);
        assertThat(sum.add(frame.push(source, 0, 1).versions(versions, 0, LEARNERS))).isTrue();
        assertThat(sum.add(frame.parameters(model, 0, 1))).isTrue();
      }
      sum.finish();
      assertThat(sum.vector().get(0)).isEqualTo(0.25f);
      assertThat(sum.versions()).containsExactly(0, 0, 7, 0, 0);
    }
  }

  @Test
  void shouldStillReadSeveralAtATimeWhenOneIsLost() {
    assertThat(degreeAmong(4)).isEqualTo(2);
    assertThat(degreeAmong(2)).isEqualTo(1);
    assertThat(degreeAmong(1)).isZero();
  }

  private int degreeAmong(int left) {
    BitSet live = new BitSet();
    live.set(0, left);
    peers.change(live);
    return new RoundMembers(0, complete, peers, algorithm).row(false, 0).degree();
  }
}
