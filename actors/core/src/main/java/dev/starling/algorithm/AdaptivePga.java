package dev.starling.algorithm;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.MixingRounds;
import java.util.List;

/**
 * Gossip-AGA: {@link GossipPga} whose period H grows as the loss F falls.
 *
 * <pre>  H ← ⌈H₀·F₀/F⌉</pre>
 *
 * <p>with H₀ as {@code algorithm.sync-period}, F the learners' mean loss since the last mean of
 * models, and F₀ that of the first period. The first learner works it out and tells all by a mean
 * of numbers, since means are equal to rounding only and all must count alike. H is at most {@value
 * #LONGEST}·H₀. Source: Chen et al. (arXiv 2105.09080).
 */
public final class AdaptivePga extends RoundAlgorithm {
  private static final int LONGEST = 16;

  private final int first;
  private boolean isTeller;
  private final List<RoundMixing> mean =
      List.of(
          RoundMixing.ofNumber(RoundMixing.Among.EVERYBODY, this::meanLoss, this::judge),
          RoundMixing.ofNumber(RoundMixing.Among.EVERYBODY, this::tell, this::adapt),
          RoundMixing.ofModels(RoundMixing.Among.EVERYBODY));
  private int learners;
  private int wanted;
  private long next;
  private int every;
  private double firstLoss;
  private double losses;
  private int batches;

  public AdaptivePga(RoundSetup setup) {
    super(setup);
    first = setup.settings().getInt(LocalSgd.SYNC_PERIOD);
    restart(true);
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    learners = chosen.size();
    isTeller = place == 0;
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
    return isTeller ? wanted : 0;
  }

  private void judge(double loss) {
    losses = 0;
    batches = 0;
    firstLoss = firstLoss == 0 ? loss : firstLoss;
    double ideal = loss > 0 ? Math.ceil(first * firstLoss / loss) : first;
    wanted = (int) Math.min(LONGEST * (double) first, Math.max(first, ideal));
  }

  /** Takes up what the first learner has said: the others said 0. */
  private void adapt(double mean) {
    int told = (int) Math.round(mean * learners);
    if (told > 0) {
      next += told - every;
      every = told;
    }
  }

  @Override
  public final void restart(boolean isFirst) {
    every = first;
    next = first - 1L;
    firstLoss = 0;
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    out.putDouble(losses);
    out.putInt(batches);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    losses = in.getDouble();
    batches = in.getInt();
  }
}
