package dev.starling.ops.bench.lan;

import dev.starling.learning.settings.StepSchedule;
import dev.starling.ops.bench.process.ChildGroup;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;

/** PyTorch's side of {@link ScalingBenchmark}: one process per core, connected over loopback. */
final class TorchScalingTrainer implements TunedTrainer.Runs {
  private final ScalingWorkload workload;
  private final Cores cores;
  private final int ranks;
  private final LanData data;
  private int runs;

  TorchScalingTrainer(ScalingWorkload workload, Cores cores, int ranks) {
    this.workload = workload;
    this.cores = cores;
    this.ranks = ranks;
    data = workload.data(ranks);
  }

  /** Returns the test loss of the averaged model. */
  @Override
  public double train(Tuning tuning, int seed, double seconds) {
    runs++;
    try (ChildGroup scripts =
        TorchScript.start(
                TorchLanTrainer.SCRIPT, ranks, rank -> arguments(tuning, rank, seed), cores::pin)
            .orElseThrow(() -> new IllegalStateException("PyTorch did not start under taskset"))) {
      return scripts.askFirst(seconds);
    }
  }

  private List<String> arguments(Tuning tuning, int rank, int seed) {
    return List.of(
        "--method=post-local",
        // One process has no period, and needs the setting only to look for the end.
        "--setting=" + (ranks == 1 ? Tuning.START_WITH_PERIOD : tuning).period(),
        "--lr=" + tuning.learningRate(),
        "--weight-decay=" + ScalingWorkload.WEIGHT_DECAY,
        "--lr-warmup-steps=" + StepSchedule.COSINE_WARMUP_UPDATES,
        "--interface=lo",
        "--rendezvous=file://" + data.folder(seed).resolve("store-" + runs).toAbsolutePath(),
        "--rank=" + rank,
        "--ranks=" + ranks,
        "--hidden=" + workload.hidden() + "," + workload.hidden(),
        "--batch=" + tuning.batch(),
        "--seed=" + seed,
        "--data=" + data.folder(seed));
  }

  @Override
  public void close() {
    data.close();
  }
}
