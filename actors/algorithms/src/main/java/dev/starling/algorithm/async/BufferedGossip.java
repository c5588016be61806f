package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * Buffered gossip: keeps the newest model of each sender and mixes once K models are buffered.
 *
 * <pre>  x_i ← (x_i + Σ_j s_j·x_j) / (1 + Σ_j s_j)      s_j = 1/√(1 + a_j)</pre>
 *
 * <p>a_j is a model's staleness, in updates of its sender. K is {@code algorithm.buffer-size}; at K
 * = 1 each model is mixed on arrival, with weight ½ if it is fresh. A larger K trades staleness for
 * fewer passes over θ. A partly filled buffer is flushed after {@value #LONGEST_WAIT} local
 * updates. Modelled on FedBuff, which has a server; the update rule is ours. Memory: K models.
 */
public final class BufferedGossip extends AsyncAlgorithm {
  public static final Setting BUFFER_SIZE =
      Setting.ofInt("buffer-size", 2, "[1, inf)", "K: models that are mixed at once.");

  static final int LONGEST_WAIT = 8;

  private final PeerVectors buffer = peerVectors();

  private final int slots;

  /** Local updates since the buffer became non-empty. */
  private int waited;

  public BufferedGossip(AlgorithmSetup setup) {
    super(setup);
    // The buffer holds one model per neighbour, so a larger one would never fill.
    slots = Math.min(setup.settings().getInt(BUFFER_SIZE), Math.max(1, topology().degree(self())));
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    buffer.of(source).set(message);
    if (buffer.all().size() >= slots) {
      mix(theta);
    }
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    waited = buffer.all().isEmpty() ? 0 : waited + 1;
    if (waited >= LONGEST_WAIT) {
      mix(theta);
    }
  }

  @Override
  public void onReturned() {
    buffer.clear();
  }

  @Override
  public boolean keepsForLater() {
    return true;
  }

  @Override
  protected void checkpoint(StateFields state) {
    waited = state.field(waited);
  }

  private void mix(ParameterVector theta) {
    double weights = 1;
    for (PeerVectors.Kept each : buffer.all()) {
      double weight = 1 / Math.sqrt(1.0 + updatesSince(each.learner, each.version));
      Kernels.axpy((float) weight, each.vector, theta);
      weights += weight;
      mixed(each.learner);
    }
    Kernels.scale((float) (1 / weights), theta);
    buffer.clear();
    waited = 0;
  }
}
