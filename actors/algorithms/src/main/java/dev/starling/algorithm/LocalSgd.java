package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * Local SGD: all learners average their models every H updates and do not communicate in between.
 *
 * <pre>  x_i ← x_i − γ·g_i      every H updates:  x_i ← (1/n)·Σ_j x_j</pre>
 *
 * <p>H = 1 is parallel SGD: all models are equal after each update, and learners with the same
 * initial model step along the mean gradient. Source: Stich, "Local SGD converges fast and
 * communicates little". The average is computed by gossip on a Base-2 graph rather than by ring
 * all-reduce; it takes ⌈log₂ n⌉ steps or a few more, and results agree up to rounding.
 *
 * <p>With {@code algorithm.overlap-updates} = τ, a learner sends its model y_i τ updates early,
 * continues training, and then adds its local progress to the average:
 *
 * <pre>  x_i ← (1/n)·Σ_j y_j + (x_i − y_i)</pre>
 *
 * <p>No update is lost, and the average model is preserved for any communication delay. Source:
 * LOSCAR-SGD, arXiv 2605.20866. {@code ad-psgd} is the asynchronous, pairwise counterpart.
 */
public final class LocalSgd extends RoundAlgorithm {
  public static final Setting SYNC_PERIOD =
      Setting.ofInt("sync-period", 6, "[1, inf)", "H: updates between two global averages.");

  public static final Setting OVERLAP =
      Setting.ofInt(
          "overlap-updates",
          0,
          "[0, inf)",
          "Updates made while models are in transit; below the updates between two averages. 0 waits for the average.");

  private final int every;
  private final int overlap;

  /** y_i; null without overlap. */
  private final ParameterVector sent;

  private final List<RoundMixing> mean;

  private LocalSgd(AlgorithmSetup setup, int every) {
    super(setup, /* hasSchedule= */ every > 1);
    this.every = every;
    overlap = overlap(setup.settings(), every);
    sent = overlap > 0 ? vector() : null;
    mean =
        List.of(
            overlap > 0
                ? new RoundMixing(RoundMixing.Among.EVERYBODY, this::offer, this::correct)
                : RoundMixing.ofModels(RoundMixing.Among.EVERYBODY));
  }

  /**
   * Returns the overlap in updates.
   *
   * @param period updates between two averages
   * @throws IllegalArgumentException if the overlap would reach the next average
   */
  public static int overlap(AlgorithmSettings settings, int period) {
    int updates = settings.getInt(OVERLAP);
    if (updates >= period) {
      throw new IllegalArgumentException(
          "algorithm.overlap-updates must be below %d, the updates between two averages, was %d"
              .formatted(period, updates));
    }
    return updates;
  }

  /** Creates local SGD with H = {@code algorithm.sync-period}. */
  public static LocalSgd of(AlgorithmSetup setup) {
    return new LocalSgd(setup, setup.settings().getInt(SYNC_PERIOD));
  }

  /** Creates parallel SGD (H = 1). */
  public static LocalSgd parallel(AlgorithmSetup setup) {
    return new LocalSgd(setup, 1);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return (round + 1 + overlap) % every == 0 ? mean : List.of();
  }

  @Override
  public int overlap() {
    return overlap;
  }

  private void offer(ParameterVector theta, ParameterVector offered) {
    sent.copyFrom(theta);
    offered.copyFrom(theta);
  }

  private void correct(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    Kernels.axpy(-1, sent, theta);
    Kernels.axpy(1, mixed, theta);
  }
}
