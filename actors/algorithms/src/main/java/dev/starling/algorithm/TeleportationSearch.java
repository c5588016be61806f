package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@link Teleportation} with a search for k, the number of active models, that takes 2T rounds.
 *
 * <pre>
 *  T rounds:  k = 1, 2, 4, … in parallel, each on its own ring; they sum to at most n
 *  T rounds:  k = n, from the same initial model
 *  then:      average the models of the k with the lowest loss, and continue with that k
 * </pre>
 *
 * <p>For any k below n, some candidate lies in (k/4, k]. T is {@code algorithm.search-rounds}; the
 * loss is the mini-batch loss over the last quarter of each phase. All learners start from their
 * average model after one update, and the search restarts after a membership change. Theory gives k
 * = R^(1/7) on a ring, with R = T·(σ² + ζ²)/(L·r₀), but only T is known in advance. Source: a talk
 * on Teleportation (arXiv 2501.15259).
 */
public final class TeleportationSearch extends RoundAlgorithm {
  public static final Setting SEARCH_ROUNDS =
      Setting.ofInt(
          "search-rounds", 50, "[1, inf)", "T: rounds of each of the two phases of the search.");

  private final int length;
  private final ParameterVector start = vector();

  /** The learner's model at the end of the first phase. */
  private final ParameterVector kept = vector();

  /** True after a restart, while the global average of the active models is pending. */
  private boolean isRestarted;

  /** Whether this learner holds an active model, and whether that model is {@link #kept}. */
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

  /** Losses of the candidate rings, followed by that of the ring of all n learners. */
  private RingLosses losses;

  private List<RoundMixing> choice;
  private int place;
  private long round;

  /** The ring of the {@link #kept} model; −1 for none. */
  private int keptRing = -1;

  public TeleportationSearch(AlgorithmSetup setup) {
    super(setup);
    length = setup.settings().getInt(SEARCH_ROUNDS);
  }

  /** Returns 1, 2, 4, …, for as long as the sum is at most {@code learners}. */
  static List<Integer> candidates(int learners) {
    int count = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(learners + 1);
    return Stream.iterate(1, k -> 2 * k).limit(count).toList();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int itsPlace) {
    int size = chosen.size();
    place = itsPlace;
    tried = new MovingRings(size, candidates(size), seed());
    whole = new MovingRings(size, List.of(size), seed());
    best = whole;
    losses = new RingLosses(tried.rings().size() + 1);
    choice = new ArrayList<>(losses.findBest(place, size, this::choose));
    choice.addAll(meeting);
    return new Phases(size);
  }

  @Override
  public List<RoundMixing> mixings(long entered) {
    round = entered;
    isRestarted = isRestarted && entered == 0;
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

  /** Ends the first phase: keeps its model and rewinds θ to the start of the search. */
  private void turn(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    keptRing = tried.ringOf(place, round);
    kept.copyFrom(theta);
    theta.copyFrom(start);
  }

  private void choose(int ring) {
    isKept = ring < tried.rings().size();
    isHolder = !isKept || ring == keptRing;
    best = isKept ? new MovingRings(whole.size(), List.of(tried.rings().get(ring)), seed()) : whole;
  }

  /** Returns whether nothing has been mixed since the restart, so the flags set then still hold. */
  private boolean isAtStart() {
    return isRestarted || whole == null;
  }

  /** Returns whether {@link #kept} is the active model, as in the second phase, which rewinds θ. */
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
    isRestarted = true;
  }

  @Override
  public void reset() {
    super.reset();
    isHolder = false;
  }

  @Override
  protected void checkpoint(StateFields state) {
    boolean keeps = state.field(keepsNow());
    boolean holds = state.field(holdsNow());
    if (state.isRestoring()) {
      isKept = keeps;
      isHolder = holds;
      isRestarted = true;
    }
  }

  /** The graph of each phase, according to this learner's search state. */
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
    public boolean keepsMean() {
      return true;
    }
  }
}
