package dev.starling.algorithm;

import dev.starling.topology.MixingRounds;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Teleportation: only k of the n learners train in a round. The k models form a virtual ring. In
 * each round they move to k newly sampled learners and are mixed with their ring neighbours on
 * arrival.
 *
 * <pre>
 *  a(t) = k learners in random order, a(t)[s] holding x_s
 *  y_s = x_s − γ·g(x_s) on the data of a(t)[s]      x_s ← Σ_r w_sr·y_r, at a(t + 1)[s]
 * </pre>
 *
 * <p>On a ring of k, mixing does not slow down as n grows. k is {@code algorithm.active-fraction}
 * of n; {@link TeleportationSearch} tunes it automatically. An idle learner keeps the last model it
 * held, which is close to the active ones if the learning rate decays to 0. Source: DASKLearn,
 * dasklearn/simulation/teleportation, with one hop instead of two: the new holder reads all its
 * inputs directly from the previous holders. Momentum stays with the learner.
 */
public final class Teleportation extends RoundAlgorithm {
  public static final Setting ACTIVE_FRACTION =
      Setting.ofDouble(
          "active-fraction",
          0.5,
          "(0, 1]",
          "Fraction of the learners that hold a model in a round.");

  private final double share;

  /** True after a restart, while the active models are still with their last holders. */
  private boolean isRestarted;

  /** Whether this learner held an active model at the restart. */
  private boolean isHolder;

  private final List<RoundMixing> gathering =
      new HeldMean(() -> isHolder, UnaryOperator.identity(), theta -> {}).mixings();
  private MovingRings ring;
  private int place;
  private long round;
  private boolean isFirstOfEpoch;

  public Teleportation(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    share = setup.settings().getDouble(ACTIVE_FRACTION);
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int itsPlace) {
    place = itsPlace;
    int held = (int) Math.max(1, Math.round(share * chosen.size()));
    ring = new MovingRings(chosen.size(), List.of(held), seed());
    return ring;
  }

  @Override
  public List<RoundMixing> mixings(long entered) {
    round = entered;
    isRestarted = isRestarted && isFirstOfEpoch;
    isFirstOfEpoch = false;
    return isRestarted ? gathering : super.mixings(entered);
  }

  /** Schedules a global average of the active models, from which all learners continue. */
  @Override
  public void restart(boolean isFirst) {
    isHolder = isRestarted ? isHolder : holdsNow();
    isRestarted = !isFirst;
    isFirstOfEpoch = true;
  }

  private boolean holdsNow() {
    return ring != null && !isIdle();
  }

  @Override
  public boolean isIdle() {
    return ring.ringOf(place, round) < 0;
  }

  @Override
  public void reset() {
    super.reset();
    isHolder = false;
  }

  @Override
  protected void checkpoint(StateFields state) {
    boolean holds = state.field(isRestarted ? isHolder : holdsNow());
    if (state.isRestoring()) {
      isHolder = holds;
      isRestarted = true;
    }
  }
}
