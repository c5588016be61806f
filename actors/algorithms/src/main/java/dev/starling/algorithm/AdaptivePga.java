package dev.starling.algorithm;

import dev.starling.topology.MixingRounds;
import java.util.List;

/**
 * Gossip-AGA: {@link GossipPga} whose global averaging period H grows as the loss F falls.
 *
 * <pre>  H ← ⌈H₀·F₀/F⌉</pre>
 *
 * <p>H₀ is {@code algorithm.sync-period}, F is the learners' mean loss since the last global
 * average, and F₀ is the mean loss of the first period. All learners must use the same H, but their
 * averages agree only up to rounding, so the first learner computes H and broadcasts it through a
 * scalar all-reduce. H is at most {@value #LONGEST}·H₀. Source: Chen et al. (arXiv 2105.09080).
 */
public final class AdaptivePga extends RoundAlgorithm {
  private static final int LONGEST = 16;

  private final int first;
  private boolean isReporter;
  private final List<RoundMixing> mean =
      List.of(
          RoundMixing.ofNumber(RoundMixing.Among.EVERYBODY, this::meanLoss, this::adaptPeriod),
          RoundMixing.ofNumber(RoundMixing.Among.EVERYBODY, this::tell, this::adapt),
          RoundMixing.ofModels(RoundMixing.Among.EVERYBODY));
  private int learners;
  private int wanted;
  private long next;
  private int every;
  private double firstLoss;
  private double losses;
  private int batches;

  public AdaptivePga(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    first = setup.settings().getInt(LocalSgd.SYNC_PERIOD);
    restart(true);
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    learners = chosen.size();
    isReporter = place == 0;
    return chosen;
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    if (round < next) {
      return super.mixings(round);
    }
    next = round + every;
    return mean;
  }

  @Override
  public void observe(double loss) {
    losses += loss;
    batches++;
  }

  private double meanLoss() {
    return batches == 0 ? 0 : losses / batches;
  }

  private double tell() {
    return isReporter ? wanted : 0;
  }

  private void adaptPeriod(double loss) {
    losses = 0;
    batches = 0;
    firstLoss = firstLoss == 0 ? loss : firstLoss;
    double ideal = loss > 0 ? Math.ceil(first * firstLoss / loss) : first;
    wanted = (int) Math.min(LONGEST * (double) first, Math.max(first, ideal));
  }

  /** Adopts the period broadcast by the first learner; the others contributed 0 to the mean. */
  private void adapt(double mean) {
    int agreedPeriod = (int) Math.round(mean * learners);
    if (agreedPeriod > 0) {
      next += agreedPeriod - every;
      every = agreedPeriod;
    }
  }

  @Override
  public final void restart(boolean isFirst) {
    every = first;
    next = first - 1L;
    firstLoss = 0;
  }

  @Override
  protected void checkpoint(StateFields state) {
    losses = state.field(losses);
    batches = state.field(batches);
  }
}
