package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.process.ChildGroup;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;
import java.util.Optional;

/** PyTorch's side of {@link LanBenchmark}: one process of {@code lan_torch.py} per machine. */
final class TorchLanTrainer implements LanTrainer {
  static final String SCRIPT = "lan_torch.py";
  private static final int FIRST_PORT = 29_500;

  private final LanWorkload workload;
  private final Method method;
  private final LanData data;
  private final ShapedLan lan;
  private int runs;

  /**
   * A way to train with PyTorch, and its hyperparameters.
   *
   * @param label the name in the results
   * @param option the value of the script's {@code --method}
   * @param setting the rank of PowerSGD, or the steps between two averages of local SGD
   */
  record Method(String label, String option, int setting, double learningRate) {}

  TorchLanTrainer(LanWorkload workload, int megabitsPerSecond, Method method, LanData data) {
    this.workload = workload;
    this.method = method;
    this.data = data;
    lan = new ShapedLan(LanWorkload.NODES, megabitsPerSecond);
  }

  /** Returns whether a Python has PyTorch; prints a notice if none has. */
  static boolean isInstalled() {
    Optional<ChildGroup> started =
        TorchScript.start(SCRIPT, 1, rank -> List.of(), rank -> List.of());
    started.ifPresent(ChildGroup::close);
    return started.isPresent();
  }

  @Override
  public Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds) {
    int port = FIRST_PORT + runs++;
    try (ChildGroup ranks =
            TorchScript.start(
                    SCRIPT, LanWorkload.NODES, rank -> arguments(rank, seed, port), lan::prefix)
                .orElseThrow(() ->
                    new IllegalStateException("PyTorch did not start in the network namespaces"));
        Throttle _ =
            hasStraggler
                ? Throttle.of(ranks.children().get(LanWorkload.NODES - 1).handle())
                : null) {
      long bytesBefore = lan.sentBytes(LanWorkload.NODES);
      double seconds = ranks.askFirst(limitSeconds);
      return new Cost(seconds, lan.sentBytes(LanWorkload.NODES) - bytesBefore);
    }
  }

  private List<String> arguments(int rank, int seed, int port) {
    return List.of(
        "--method=" + method.option(),
        "--setting=" + method.setting(),
        "--lr=" + method.learningRate(),
        "--interface=eth0",
        "--rendezvous=tcp://" + ShapedLan.address(0) + ":" + port,
        "--rank=" + rank,
        "--ranks=" + LanWorkload.NODES,
        "--hidden=" + LanWorkload.HIDDEN,
        "--batch=" + LanWorkload.BATCH,
        "--seed=" + seed,
        "--accuracy=" + workload.accuracy(),
        "--evaluation-seconds=" + LanWorkload.EVALUATION_MILLIS / 1000.0,
        "--data=" + data.folder(seed));
  }

  @Override
  public void close() {
    lan.close();
  }
}
