package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.TorchScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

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
    List<ChildProcess> started = TorchScript.start(SCRIPT, List.of(List.of()));
    CloseHelper.closeAll(started);
    return !started.isEmpty();
  }

  @Override
  public Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds) {
    int port = FIRST_PORT + runs++;
    List<List<String>> arguments =
        IntStream.range(0, LanWorkload.NODES)
            .mapToObj(rank -> arguments(rank, seed, port))
            .toList();
    List<ChildProcess> ranks = TorchScript.start(SCRIPT, arguments, lan::prefix);
    if (ranks.isEmpty()) {
      throw new IllegalStateException("PyTorch did not start in the network namespaces");
    }
    try (Throttle unused =
        hasStraggler ? Throttle.of(ranks.get(ranks.size() - 1).handle()) : null) {
      long bytesBefore = lan.sentBytes(LanWorkload.NODES);
      ranks.forEach(rank -> rank.tell(Double.toString(limitSeconds)));
      double seconds = Double.parseDouble(ranks.get(0).answer());
      return new Cost(seconds, lan.sentBytes(LanWorkload.NODES) - bytesBefore);
    } finally {
      CloseHelper.closeAll(ranks);
    }
  }

  private List<String> arguments(int rank, int seed, int port) {
    String options =
        String.format(
            Locale.ROOT,
            "--method %s --setting %d --lr %s --interface eth0 --rendezvous tcp://%s:%d --rank %d --ranks %d --hidden %d --batch %d --seed %d --accuracy %s --evaluation-seconds %s --data",
            method.option(),
            method.setting(),
            method.learningRate(),
            ShapedLan.address(0),
            port,
            rank,
            LanWorkload.NODES,
            LanWorkload.HIDDEN,
            LanWorkload.BATCH,
            seed,
            workload.accuracy(),
            LanWorkload.EVALUATION_MILLIS / 1000.0);
    List<String> words = new ArrayList<>(List.of(options.split(" ", -1)));
    words.add(data.folder(seed).toString());
    return words;
  }

  @Override
  public void close() {
    lan.close();
  }
}
