package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Locale;

/**
 * NoLoCo: every H updates learners pair up, and each takes an outer momentum step of its own slow
 * weights φ towards the pair's average model.
 *
 * <pre>  m_i ← β·m_i + γ·((y_i + y_j)/2 − φ_i)      φ_i ← φ_i + m_i      x_i ← φ_i + (x_i − y_i)
 * </pre>
 *
 * <p>y_i is x_i at the time of sending, so later local progress is kept. γ is {@code
 * algorithm.outer-lr}, β is {@code algorithm.outer-momentum}, and H is {@code
 * algorithm.sync-period}. The shared seed determines each period's pairs. A learner that has
 * received no model by the next period steps alone; a model that arrives early is buffered. If
 * learners run in lockstep, the mean of all φ follows {@code diloco} with heavy-ball momentum.
 * Differences between learners decay only if γ &lt; 2·(1 − β²) (our derivation). Memory: four
 * models.
 *
 * <p>Source: gensyn-ai/noloco, sparse_optimizer_c.py. That code also sends φ, but φ cancels out
 * when its weight is γ, as it is there.
 */
public final class NoLoCo extends AsyncAlgorithm {
  public static final Setting SYNC_PERIOD =
      Setting.ofInt("sync-period", 10, "[1, inf)", "H: updates between two outer steps.");

  public static final Setting OUTER_LR =
      Setting.ofDouble(
          "outer-lr",
          0.7,
          "(0, inf)",
          "γ: learning rate of the outer step; must be below 2·(1 − β²).");

  public static final Setting OUTER_MOMENTUM =
      Setting.ofDouble("outer-momentum", 0.5, "[0, 1)", "β: momentum of the outer step.");

  private final ParameterVector common = vector();
  private final ParameterVector momentum = vector();
  private final ParameterVector sent = vector();
  private final PeerVectors early = peerVectors();
  private final int every;
  private final double size;
  private final double kept;
  private boolean isStarted;
  private boolean isOpen;

  /** Whether {@link #sent} holds a model to send. */
  private boolean hasSent;

  public NoLoCo(AlgorithmSetup setup) {
    super(setup);
    every = setup.settings().getInt(SYNC_PERIOD);
    size = setup.settings().getDouble(OUTER_LR);
    kept = setup.settings().getDouble(OUTER_MOMENTUM);
  }

  /** Rejects outer-step settings with which the differences between learners would grow. */
  public static void requireStable(AlgorithmSettings settings) {
    double size = settings.getDouble(OUTER_LR);
    double kept = settings.getDouble(OUTER_MOMENTUM);
    double limit = 2 * (1 - kept * kept);
    if (size >= limit) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "learners drift apart with a momentum of %.2f unless algorithm.outer-lr is below"
                  + " %.2f; it was %.2f",
              kept,
              limit,
              size));
    }
  }

  @Override
  protected void begin(ParameterVector theta) {
    if (!isStarted) {
      common.copyFrom(theta);
      isStarted = true;
    }
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    if (update % every != 0 || !hasStepped()) {
      return;
    }
    if (isOpen) {
      carryOn(theta, sent);
    }
    sent.copyFrom(theta);
    hasSent = true;
    isOpen = true;
    if (partner(update) == self()) {
      carryOn(theta, sent);
    }
    for (PeerVectors.Kept other : early.all()) {
      if (isOpen) {
        carryOn(theta, other.vector);
        mixed(other.learner);
      } else {
        dropped(other.learner);
      }
    }
    early.clear();
  }

  @Override
  protected void share(long update, Outbox out) {
    if (hasSent && update % every == 0 && partner(update) != self()) {
      out.add(partner(update), 0);
    }
  }

  @Override
  public void write(int target, ParameterVector theta, Contents message) {
    message.vector().copyFrom(sent);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (isOpen) {
      carryOn(theta, message.vector());
      mixed(source);
    } else {
      early.all().forEach(older -> dropped(older.learner));
      early.clear();
      early.of(source).set(message);
    }
  }

  /** Also discards φ and the momentum, which belong to the outdated model. */
  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    reset();
    return super.adopt(theta, message);
  }

  @Override
  public void onReturned() {
    early.clear();
  }

  @Override
  public boolean keepsForLater() {
    return true;
  }

  @Override
  public void reset() {
    super.reset();
    isStarted = false;
    isOpen = false;
    hasSent = false;
  }

  @Override
  protected void checkpoint(StateFields state) {
    int flags = state.field((isStarted ? 1 : 0) + (isOpen ? 2 : 0) + (hasSent ? 4 : 0));
    isStarted = (flags & 1) != 0;
    isOpen = (flags & 2) != 0;
    hasSent = (flags & 4) != 0;
  }

  /**
   * Returns this period's partner. Partners' indices sum to a shared random number modulo n, so the
   * pairing is symmetric.
   */
  private int partner(long update) {
    int learners = topology().size();
    int sum = RandomStream.named(seed(), "pairs", update / every).nextInt(learners);
    return Math.floorMod(sum - self(), learners);
  }

  private void carryOn(ParameterVector theta, ParameterVector other) {
    Kernels.scale((float) kept, momentum);
    Kernels.axpy((float) (size / 2), sent, momentum);
    Kernels.axpy((float) (size / 2), other, momentum);
    Kernels.axpy((float) -size, common, momentum);
    Kernels.axpy(1, momentum, common);
    Kernels.axpy(-1, sent, theta);
    Kernels.axpy(1, common, theta);
    isOpen = false;
  }
}
