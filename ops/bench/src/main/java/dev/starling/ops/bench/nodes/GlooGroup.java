package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.TorchScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * Baseline: single-threaded PyTorch processes that take a step and then average their models over
 * Gloo. Measures the total steps per second of all ranks.
 */
final class GlooGroup implements Contender {
  static final String NAME = "PyTorch + gloo";

  private static final String SCRIPT = "gossip_torch.py";

  private final List<TorchScript> ranks;

  private GlooGroup(List<TorchScript> ranks) {
    this.ranks = ranks;
  }

  /**
   * Starts the processes and waits until they are ready.
   *
   * @param processes at least 2
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  static Optional<GlooGroup> start(
      int processes, Mixing mixing, int samples, int features, int hidden, int batch) {
    List<List<String>> arguments = new ArrayList<>();
    String port = Integer.toString(freePort());
    for (int rank = 0; rank < processes; rank++) {
      arguments.add(
          List.of(
              Integer.toString(rank),
              port,
              Integer.toString(batch),
              Integer.toString(hidden),
              Integer.toString(features),
              Integer.toString(samples / processes),
              Integer.toString(processes),
              mixing.name().toLowerCase(Locale.ROOT)));
    }
    List<TorchScript> ranks = TorchScript.start(SCRIPT, arguments);
    return ranks.isEmpty() ? Optional.empty() : Optional.of(new GlooGroup(ranks));
  }

  /** How the ranks average their models after a step. */
  enum Mixing {
    /** Each rank averages its model with those of its two ring neighbours. */
    RING,
    /** Every rank takes the global mean (all-reduce). */
    ALL
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public double measure(double seconds) {
    ranks.forEach(rank -> rank.tell(seconds));
    return ranks.stream().mapToDouble(TorchScript::answer).sum();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(ranks);
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    } catch (IOException fault) {
      throw new UncheckedIOException("there is no free port", fault);
    }
  }
}
