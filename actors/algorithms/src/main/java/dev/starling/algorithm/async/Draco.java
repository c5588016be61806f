package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * DRACO: learners send their local updates Δ since the previous send instead of their models.
 *
 * <pre>  x_i ← x_i + (1/m)·Σ_j Δ_j</pre>
 *
 * <p>The sum runs over the first m ≤ Ψ messages since the last update, where Ψ is the learner's own
 * fan-out, {@code algorithm.fanout-fraction} of its neighbours. x_i is thus the initial model plus
 * the local steps and the weighted Δ received. A Δ reaches only direct neighbours, so every H =
 * {@code algorithm.broadcast-period} updates one learner, chosen round-robin, sends its model, and
 * the receivers adopt it.
 *
 * <p>The rule needs the complete graph to keep the models together: on a sparse graph a broadcast
 * reaches only a few learners. With strongly non-IID data the result is much worse than with model
 * averaging. Based on the paper's abstract (OJCOMS 2025); the update rule is ours. Memory: four
 * vectors.
 */
public final class Draco extends AsyncAlgorithm {
  public static final Setting BROADCAST_PERIOD =
      Setting.ofInt(
          "broadcast-period",
          3,
          "[1, inf)",
          "Updates after which one learner sends its model, which the receivers adopt.");

  /** The message kind of a full model; kind 0 carries a Δ. */
  private static final int MODEL = 1;

  private final ParameterVector before = vector();
  private final ParameterVector leaving = vector();
  private final ParameterVector inbox = vector();
  private final PeerVectors unifying = peerVectors();
  private final int every;
  private int accepted;
  private boolean hasSteps;

  public Draco(AlgorithmSetup setup) {
    super(setup);
    every = setup.settings().getInt(BROADCAST_PERIOD);
  }

  @Override
  public int kinds() {
    return 2;
  }

  @Override
  protected void begin(ParameterVector theta) {
    before.copyFrom(theta);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    hasSteps = hasStepped();
    if (hasSteps) {
      leaving.copyFrom(theta);
      Kernels.axpy(-1, before, leaving);
    }
    for (PeerVectors.Kept model : unifying.all()) {
      theta.copyFrom(model.vector);
    }
    unifying.clear();
    if (accepted > 0) {
      Kernels.axpy(1f / accepted, inbox, theta);
    }
    inbox.fill(0);
    accepted = 0;
  }

  @Override
  protected void share(long update, Outbox out) {
    if (hasSteps) {
      super.share(update, out);
    }
    if (update % every == 0 && update / every % topology().size() == self()) {
      for (int index = 0; index < topology().degree(self()); index++) {
        out.add(topology().neighbour(self(), index), MODEL);
      }
    }
  }

  @Override
  public void write(int target, ParameterVector theta, Contents message) {
    message.vector().copyFrom(message.kind() == MODEL ? theta : leaving);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (message.kind() == MODEL) {
      unifying.clear();
      unifying.of(source).set(message);
    } else if (accepted < fanOut()) {
      Kernels.axpy(1, message.vector(), inbox);
      accepted++;
    }
  }

  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    if (message.kind() != MODEL) {
      return false;
    }
    // The jump is not a local step, and must not be sent as one.
    before.copyFrom(message.vector());
    return super.adopt(theta, message);
  }

  @Override
  public void onReturned() {
    unifying.clear();
  }

  @Override
  public void reset() {
    super.reset();
    accepted = 0;
  }

  @Override
  protected void checkpoint(StateFields state) {
    accepted = state.field(accepted);
    hasSteps = state.field(hasSteps);
  }
}
