package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives in this module because the benchmark starts the command line. */
class ScalingRunsTest {
  private static final double SECONDS = 0.9;

  @Test
  @Tag("system")
  void shouldGetATestLossFromStarlingAndFromPostLocalSgd() {
    Cores cores = Cores.allowed();
    assumeTrue(cores.ids().size() >= ScalingWorkload.CORES, "platform: needs two cores");
    StarlingScalingRuns runs = new StarlingScalingRuns(ScalingWorkload.SMALL, cores);

    assertThat(runs.onCores(Tuning.START, 0, SECONDS)).isFinite().isPositive();
    if (TorchLanTrainer.isInstalled()) {
      try (TorchScalingTrainer torch = new TorchScalingTrainer(ScalingWorkload.SMALL, cores, 2)) {
        assertThat(torch.train(new Tuning(0.002, 32, 16), 1, SECONDS)).isFinite().isPositive();
      }
    }
  }
}
