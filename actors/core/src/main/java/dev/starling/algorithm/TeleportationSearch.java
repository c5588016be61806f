package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@link Teleportation} that finds k, the number of its models, in 2T rounds.
 *
 * <pre>
 *  T rounds:  k = 1, 2, 4, … side by side, each on a ring of its own; they sum to n at most
 *  T rounds:  k = n, from where the others began
 *  then:      the mean of the models of the k with the least loss, and that k from then on
 * </pre>
 *
 * <p>For any number of models below n, one of those tried is as large or smaller, and more than a
 * quarter of it. T is {@code algorithm.search-rounds}; the loss is that of the mini-batches in the
 * last quarter of T. All begin at the mean of their models after one update, and search anew when
 * learners have come or gone. Theory says k = R^(1/7) on a ring, with R = T·(σ² + ζ²)/(L·r₀), of
 * which nobody knows anything but T beforehand. Source: a talk on Teleportation (arXiv 2501.15259).
 */
public final class TeleportationSearch extends RoundAlgorithm {
  public static final Setting SEARCH_ROUNDS =
      Setting.ofInt(
              "search-rounds", 50, "[1, inf)", "T: rounds of each of the two phases of the search.")
          .withAlias("every");

  private final int length;
  private final long seed;
  private final ParameterVector start = vector();

  /** What the learner had as the first T rounds ended. */
  private final ParameterVector kept = vector();

  /** Whether all have yet to meet at the mean of the models that there are. */
  private boolean isAnew;

  /** Whether the learner has one of these, and whether it is the kept one. */
  private boolean isHolder;

  private boolean isKept;

  private final List<RoundMixing> meeting =
      new HeldMean(() -> isHolder, theta -> isKept ? kept : theta, start::copyFrom).mixings();
  private final List<RoundMixing> halfTime =
      List.of(
          new RoundMixing(
              RoundMixing.Among.EVERYBODY, (theta, none) -> none.set(0, 0), this::turn, 0, 1));

  private MovingRings tried;
  private MovingRings whole;
  private MovingRings best;

  /** Of the rings tried, and last of the whole. */
  private RingLosses losses;

  private List<RoundMixing> choice;
  private int place;
  private long round;

  /** On which ring the kept model was; −1 for none. */
  private int keptRing = -1;

  public TeleportationSearch(RoundSetup setup) {
    super(setup);
    length = setup.settings().getInt(SEARCH_ROUNDS);
    seed = setup.seed();
  }

  /** 1, 2, 4, …, as many as sum to {@code learners} at most. */
  static List<Integer> candidates(int learners) {
    int count = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(learners + 1);
    return Stream.iterate(1, k -> 2 * k).limit(count).toList();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int itsPlace) {
    int size = chosen.size();
    place = itsPlace;
    tried = new MovingRings(size, candidates(size), seed);
    whole = new MovingRings(size, List.of(size), seed);
    best = whole;
    losses = new RingLosses(tried.rings().size() + 1);
    choice = new ArrayList<>(losses.findBest(place, size, this::choose));
    choice.addAll(meeting);
    return new Phases(size);
  }

  @Override
  public List<RoundMixing> mixings(long entered) {
    round = entered;
    isAnew = isAnew && entered == 0;
    if (entered == 0) {
      return meeting;
    }
    return entered == length ? halfTime : entered == 2L * length ? choice : super.mixings(entered);
  }

  private MovingRings rings(long at) {
    if (at > 2L * length) {
      return best;
    }
    return at == 0 || at > length ? whole : tried;
  }

  @Override
  public boolean isIdle() {
    return rings(round).ringOf(place, round) < 0;
  }

  @Override
  public void observe(double loss) {
    long left = (round > length ? 2L : 1L) * length - round;
    if (round > 0 && left >= 0 && 4 * left < length) {
      losses.add(round > length ? tried.rings().size() : tried.ringOf(place, round), loss);
    }
  }

  /** The first half is over: the second begins where the first did. */
  private void turn(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    keptRing = tried.ringOf(place, round);
    kept.copyFrom(theta);
    theta.copyFrom(start);
  }

  private void choose(int ring) {
    isKept = ring < tried.rings().size();
    isHolder = !isKept || ring == keptRing;
    best = isKept ? new MovingRings(whole.size(), List.of(tried.rings().get(ring)), seed) : whole;
  }

  /** Whether nothing has been mixed since rounds began, and what was true then still is. */
  private boolean isAtStart() {
    return isAnew || whole == null;
  }

  /** Whether the kept model is what counts, since the second half began where the first did. */
  private boolean keepsNow() {
    return isAtStart() ? isKept : round > length && round <= 2L * length;
  }

  private boolean holdsNow() {
    if (isAtStart()) {
      return isHolder;
    }
    return keepsNow() ? keptRing >= 0 : !isIdle();
  }

  @Override
  public void restart(boolean isFirst) {
    boolean holds = isFirst || holdsNow();
    isKept = !isFirst && keepsNow();
    isHolder = holds;
    isAnew = true;
  }

  @Override
  public void reset() {
    super.reset();
    isHolder = false;
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    out.putInt(keepsNow() ? 1 : 0);
    out.putInt(holdsNow() ? 1 : 0);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    isKept = in.getInt() == 1;
    isHolder = in.getInt() == 1;
    isAnew = true;
  }

  /** The graph of each phase, as this learner knows it. */
  private final class Phases implements MixingRounds {
    private final int size;

    Phases(int size) {
      this.size = size;
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public MixingRow row(int learner, long at) {
      return rings(at).row(learner, at);
    }

    @Override
    public int[] readers(int learner, long at) {
      return rings(at).readers(learner, at);
    }

    @Override
    public boolean isSymmetric() {
      return false;
    }

    @Override
    public boolean keepsMean() {
      return true;
    }
  }
}
