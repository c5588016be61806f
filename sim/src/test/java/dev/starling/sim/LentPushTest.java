package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.random.RandomStream;
import dev.starling.run.NetworkOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A push that is taken in one input does all that its two frames would, refusals included. */
class LentPushTest {
  private static final List<GossipMixingRule> RULES =
      List.of(
          GossipMixingRule.half(),
          new GossipMixingRule.AgeWeighted(),
          new GossipMixingRule.StalenessWeighted());

  /** Each frame has a fate of its own here, though no draw is ever below so small a loss. */
  private static final NetworkOptions FRAME_BY_FRAME =
      NetworkOptions.PERFECT.withLoss(0, Double.MIN_VALUE);

  @Test
  void shouldEndAsIfEveryFrameHadComeAlone() {
    long insane = 0;
    long inQuarantine = 0;
    long restarts = 0;
    for (long seed = 0; seed < 600; seed++) {
      try (BowlCluster lent = run(seed, NetworkOptions.PERFECT);
          BowlCluster framed = run(seed, FRAME_BY_FRAME)) {
        assertThat(ending(lent.cluster))
            .as("seed %d", seed)
            .usingRecursiveComparison()
            .isEqualTo(ending(framed.cluster));
        insane += lent.cluster.counters().get(LearnerCounter.FRAMES_INSANE);
        inQuarantine += lent.cluster.counters().get(LearnerCounter.FRAMES_IN_QUARANTINE);
        restarts += lent.cluster.counters().get(LearnerCounter.RESTARTS);
      }
    }
    assertThat(List.of(insane, inQuarantine, restarts)).allMatch(count -> count > 100);
  }

  @Test
  void shouldBeMixedWholeInOneInput() {
    LearnerSettings silent = BowlCluster.paced(1).withCapacity(new CapacitySettings.Fixed(0));
    try (BowlCluster bowls =
        new BowlCluster(2, 1, id -> silent, id -> id, 3, VirtualOptions.DEFAULT)) {
      bowls.start().runUntil(10);
      Learner source = bowls.cluster.learner(1);
      Learner target = bowls.cluster.learner(0);
      LentPush push = new LentPush();
      push.aim(source, 0);

      target.onFrame(
          push, bowls.cluster.nowNs(), new VirtualSlot(0, bowls.cluster, true, 0, 0, null));

      assertThat(target.counters().get(LearnerCounter.PUSHES_MIXED)).isEqualTo(1);
      assertThat(target.versions().of(1)).isEqualTo(source.versions().own()).isPositive();
      assertThat(target.parameters().get(2)).isEqualTo(source.parameters().get(2) / 2).isPositive();
    }
  }

  /** Every third learner has a bound that some bowls lie beyond. */
  private static BowlCluster run(long seed, NetworkOptions network) {
    RandomStream random = RandomStream.named(seed, "plan", 0);
    LearnerSettings lenient =
        BowlCluster.paced(1)
            .withCapacity(new CapacitySettings.Fixed(0.2 + 2 * random.nextDouble()))
            .withMixing(RULES.get(random.nextInt(RULES.size())));
    LearnerSettings strict =
        lenient.withDivergence(
            new DivergenceSettings(
                1,
                DivergenceSettings.DEFAULT_LOSS_BOUND,
                DivergenceSettings.Recovery.values()[random.nextInt(2)]));
    BowlCluster bowls =
        new BowlCluster(
            2 + random.nextInt(9),
            seed,
            id -> id % 3 == 0 ? strict : lenient,
            id -> id % 2 == 0 ? 8 : -4,
            random.nextInt(70),
            VirtualOptions.DEFAULT.withNetwork(network));
    bowls.start().runUntil(40);
    return bowls;
  }

  private static List<Object> ending(VirtualCluster cluster) {
    return List.of(
        cluster.traceHash(),
        cluster.counters(),
        cluster.network(),
        cluster.snapshot().stalenessSampleSum(),
        cluster.live().stream().mapToObj(cluster::learner).map(LentPushTest::model).toList());
  }

  private static float[] model(Learner learner) {
    return learner.parameters().toArray();
  }
}
