package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * PyTorch's side of {@link ScalingBenchmark}: one process per core, connected over loopback. The
 * first call tunes the hyperparameters, because the best ones depend on the machine's speed.
 */
final class TorchScalingTrainer implements ScalingContender.Trainer {
  /** No measured round has this seed. */
  private static final int TUNING_SEED = 0;

  private final ScalingWorkload workload;
  private final Cores cores;
  private final int ranks;
  private final LanData data;
  private Tuning tuned;
  private int runs;

  TorchScalingTrainer(ScalingWorkload workload, Cores cores, int ranks) {
    this.workload = workload;
    this.cores = cores;
    this.ranks = ranks;
    data = workload.data(ranks);
  }

  @Override
  public double loss(int seed, double seconds) {
    if (tuned == null) {
      tuned = Tuning.search(ranks, tuning -> train(tuning, TUNING_SEED, seconds));
    }
    return train(tuned, seed, seconds);
  }

  /** Returns the test loss of the averaged model. */
  double train(Tuning tuning, int seed, double seconds) {
    runs++;
    List<List<String>> arguments =
        IntStream.range(0, ranks).mapToObj(rank -> arguments(tuning, rank, seed)).toList();
    List<TorchScript> scripts = TorchScript.start(TorchLanTrainer.SCRIPT, arguments, cores::pin);
    if (scripts.isEmpty()) {
      throw new IllegalStateException("PyTorch did not start under taskset");
    }
    try {
      scripts.forEach(script -> script.tell(seconds));
      return scripts.get(0).answer();
    } finally {
      CloseHelper.closeAll(scripts);
    }
  }

  private List<String> arguments(Tuning tuning, int rank, int seed) {
    return List.of(
        "--method=post-local",
        "--setting=" + tuning.period(),
        "--lr=" + tuning.learningRate(),
        "--weight-decay=" + ScalingWorkload.WEIGHT_DECAY,
        "--interface=lo",
        "--rendezvous=file://" + data.folder(seed).resolve("store-" + runs).toAbsolutePath(),
        "--rank=" + rank,
        "--ranks=" + ranks,
        "--hidden=" + workload.hidden() + "," + workload.hidden(),
        "--batch=" + ScalingWorkload.BATCH,
        "--seed=" + seed,
        "--data=" + data.folder(seed));
  }

  @Override
  public String note() {
    if (tuned == null) {
      return "";
    }
    String period = ranks == 1 ? "" : ", period " + tuned.period();
    return "learning rate " + Amount.text(tuned.learningRate()) + period;
  }

  @Override
  public void close() {
    data.close();
  }
}
