package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * DiLoCo: every H updates, all learners take an outer step from the last global model G, with
 * Nesterov momentum, along their mean displacement since then (the pseudo-gradient D).
 *
 * <pre>
 *  D = (1/n)·Σ_j (G − x_j)      m ← μ·m + D      G ← G − η·(D + μ·m)      x_i ← G
 * </pre>
 *
 * <p>η is {@code algorithm.outer-lr} and μ is {@code algorithm.outer-momentum}; with η = 1 and μ =
 * 0 this is {@link LocalSgd}. Learners start from the same model. After a membership change G may
 * differ between learners, so the next average becomes G and m is reset. Source: OpenDiLoCo
 * (PrimeIntellect-ai/OpenDiloco).
 *
 * <p>Streaming DiLoCo splits the model into P fragments and synchronizes each every H updates,
 * staggered to lower the peak bandwidth. Source: pytorch/torchft.
 *
 * <p>With {@code algorithm.overlap-updates} = τ, x_j is sent τ updates before the outer step and
 * training continues meanwhile: x_i ← (1 − α)·G + α·x_i. With α = 0 those τ updates are discarded.
 */
public final class DiLoCo extends RoundAlgorithm {
  public static final Setting OUTER_LR =
      Setting.ofDouble("outer-lr", 0.7, "(0, inf)", "η: learning rate of the outer step.");

  public static final Setting OUTER_MOMENTUM =
      Setting.ofDouble("outer-momentum", 0.9, "[0, 1)", "μ: Nesterov momentum of the outer step.");

  public static final Setting LOCAL_WEIGHT =
      Setting.ofDouble(
          "local-weight",
          0,
          "[0, 1)",
          "α: weight of the learner's own model when it takes the global one. At 0 the updates of an overlap are lost.");

  public static final Setting FRAGMENT_FRACTION =
      Setting.ofDouble(
          "fragment-fraction", 0.25, "(0, 1]", "Fraction of the model that is sent at a time.");

  private final int every;
  private final float size;
  private final float momentum;
  private final int overlap;
  private final float localWeight;
  private final ParameterVector common = vector();
  private final ParameterVector velocity = vector();
  private final List<List<RoundMixing>> parts = new ArrayList<>();

  /** Per fragment: whether all learners agree on G. */
  private final boolean[] isCommon;

  /** True until G has been initialized from the learner's initial model. */
  private boolean isNew = true;

  private DiLoCo(AlgorithmSetup setup, int count) {
    super(setup, /* hasSchedule= */ true);
    every = period(setup.settings(), count);
    size = (float) setup.settings().getDouble(OUTER_LR);
    momentum = (float) setup.settings().getDouble(OUTER_MOMENTUM);
    overlap = overlap(setup.settings(), count);
    localWeight = (float) setup.settings().getDouble(LOCAL_WEIGHT);
    isCommon = new boolean[count];
    Arrays.fill(isCommon, true);
    for (int part = 0; part < count; part++) {
      int at = part;
      int from = (int) ((long) setup.parameters() * part / count);
      int to = (int) ((long) setup.parameters() * (part + 1) / count);
      RoundMixing mean =
          RoundMixing.ofModels(
              RoundMixing.Among.EVERYBODY, (theta, mixed) -> take(theta, mixed, at, from, to));
      parts.add(List.of(mean.within(from, to)));
    }
  }

  /** Creates plain DiLoCo, which synchronizes the whole model at once. */
  public static DiLoCo whole(AlgorithmSetup setup) {
    return new DiLoCo(setup, 1);
  }

  /**
   * Creates Streaming DiLoCo, with fragments of {@code algorithm.fragment-fraction} of the model.
   */
  public static DiLoCo streaming(AlgorithmSetup setup) {
    return new DiLoCo(setup, Math.min(fragments(setup.settings()), setup.parameters()));
  }

  /** Returns the number of fragments of Streaming DiLoCo. */
  public static int fragments(AlgorithmSettings settings) {
    return (int) Math.min(Integer.MAX_VALUE, Math.round(1 / settings.getDouble(FRAGMENT_FRACTION)));
  }

  /**
   * Returns the overlap in updates.
   *
   * @throws IllegalArgumentException if the overlap would reach the next fragment's turn
   */
  public static int overlap(AlgorithmSettings settings, int fragments) {
    return LocalSgd.overlap(settings, period(settings, fragments));
  }

  private static int period(AlgorithmSettings settings, int fragments) {
    return Math.max(1, settings.getInt(LocalSgd.SYNC_PERIOD) / fragments);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    long due = round + 1 + overlap;
    long period = due / every;
    return due % every == 0 ? parts.get((int) ((period - 1) % parts.size())) : List.of();
  }

  @Override
  public int overlap() {
    return overlap;
  }

  @Override
  protected void begin(ParameterVector theta) {
    if (isNew) {
      common.copyFrom(theta);
      isNew = false;
    }
  }

  private void take(ParameterVector theta, ParameterVector mixed, int part, int from, int to) {
    float own = localWeight;
    for (int i = from; i < to; i++) {
      float g = mixed.get(i);
      float m = 0;
      if (isCommon[part]) {
        float d = common.get(i) - mixed.get(i);
        m = momentum * velocity.get(i) + d;
        g = common.get(i) - size * (d + momentum * m);
      }
      velocity.set(i, m);
      common.set(i, g);
      theta.set(i, own == 0 ? g : (1 - own) * g + own * theta.get(i));
    }
    isCommon[part] = true;
  }

  @Override
  public void restart(boolean isFirst) {
    isNew = isNew && isFirst;
    Arrays.fill(isCommon, isNew);
  }

  /**
   * Treats G as no longer shared, because a restored learner restarts the rounds with its peers.
   */
  @Override
  protected void checkpoint(StateFields state) {
    isNew = state.field(isNew);
    if (state.isRestoring()) {
      restart(false);
    }
  }
}
