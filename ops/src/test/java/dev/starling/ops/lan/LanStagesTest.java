package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains a pipeline on nodes whose heaps are in the ratio 1 : 1 : 3. */
@Tag("long")
class LanStagesTest {
  private static final int DESK = 4;

  /** The parameters take 230 MB. */
  private static final String OPTIONS =
      "--data digits --split iid --stages 3 --learners 3 --updates 5 --lr 0.001 --model mlp:2400"
          + ",2400".repeat(10);

  @TempDir private Path folder;

  @Test
  void shouldTrainAModelThatBalancedStagesCannotFit() {
    try (Lan lan = Lan.of(DESK, "a pipeline on three unequal machines");
        LanCluster cluster = new LanCluster(lan, DESK, folder)) {
      cluster.setHeap(1, 96);
      cluster.setHeap(2, 288);
      cluster.setHeap(3, 96);
      cluster.setHeap(DESK, 2_000);
      cluster.startUpTo(3);
      cluster.awaitAllKnown();

      LanRun balanced = cluster.train(1, (OPTIONS + " --set run.stage-layers=balanced").split(" "));
      assertThat(balanced.awaitFailure(120)).contains("more than the Java heap allows");

      LanRun stated = cluster.train(1, (OPTIONS + " --set run.stage-layers=1,5,6").split(" "));
      assertThat(stated.awaitFailure(120))
          .contains("saving stage ", "more than the Java heap allows");

      LanRun fitted = cluster.train(1, OPTIONS.split(" "));
      RunSummary summary = fitted.awaitEnd(400);
      assertThat(fitted.printed()).contains("fitted to the nodes' heaps");
      assertThat(summary.run().updatesPerLearner()).isEqualTo(5);
      assertThat(fitted.models()).hasSize(1);
    }
  }
}
