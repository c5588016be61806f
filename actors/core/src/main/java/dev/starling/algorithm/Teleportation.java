package dev.starling.algorithm;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.MixingRounds;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Teleportation: only k of the n learners train in a round. The k models that there are, numbered
 * on a ring, move to k learners drawn anew in each round, where they arrive mixed with their
 * neighbours on that small ring.
 *
 * <pre>
 *  a(t) = k learners in a drawn order, a(t)[s] holding x_s
 *  y_s = x_s − γ·g(x_s) on the data of a(t)[s]      x_s ← Σ_r w_sr·y_r, at a(t + 1)[s]
 * </pre>
 *
 * <p>On a ring of k, mixing does not slow down as n grows. k is {@code algorithm.active-fraction}
 * of n; {@link TeleportationSearch} finds one. A learner that holds no model keeps the last one
 * that it had; with step sizes that end at 0 that is hardly another. Source: DASKLearn,
 * dasklearn/simulation/teleportation, with one hop in the place of two: the new holder reads all it
 * mixes from the former ones. Momentum stays with the learner.
 */
public final class Teleportation extends RoundAlgorithm {
  public static final Setting ACTIVE_FRACTION =
      Setting.ofDouble(
              "active-fraction",
              0.5,
              "(0, 1]",
              "Fraction of the learners that hold a model in a round.")
          .withAlias("share");

  private final double share;
  private final long seed;

  /** Whether rounds have begun anew, and the models lie with their last holders. */
  private boolean isAnew;

  /** Whether this learner was one of these. */
  private boolean isHolder;

  private final List<RoundMixing> gathering =
      new HeldMean(() -> isHolder, UnaryOperator.identity(), theta -> {}).mixings();
  private MovingRings ring;
  private int place;
  private long round;

  public Teleportation(RoundSetup setup) {
    super(setup);
    share = setup.settings().getDouble(ACTIVE_FRACTION);
    seed = setup.seed();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int itsPlace) {
    place = itsPlace;
    int held = (int) Math.max(1, Math.round(share * chosen.size()));
    ring = new MovingRings(chosen.size(), List.of(held), seed);
    return ring;
  }

  @Override
  public List<RoundMixing> mixings(long entered) {
    round = entered;
    isAnew = isAnew && entered == 0;
    return isAnew ? gathering : super.mixings(entered);
  }

  /** All take the mean of the models that there are, and go on with it. */
  @Override
  public void restart(boolean isFirst) {
    isHolder = isAnew ? isHolder : holdsNow();
    isAnew = !isFirst;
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
  public void save(StateWriter out) {
    super.save(out);
    out.putInt((isAnew ? isHolder : holdsNow()) ? 1 : 0);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    isHolder = in.getInt() == 1;
    isAnew = true;
  }
}
