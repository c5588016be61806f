package dev.starling.site;

import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteTraining;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import dev.starling.run.PlateauRule;
import dev.starling.run.RunDescription;
import dev.starling.run.ValidationSpacing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the anneal and the best model of a run by the validation loss over all sites' rows.
 * Losses on different rows cannot be compared, and models of different moments should not be
 * averaged. So every site validates at the same <em>marks</em> of the mean updates, and keeps a
 * snapshot of its model at each. The leader pools the losses mark by mark, and applies the {@link
 * PlateauRule}. Its decisions spread with the heartbeats, from which any later leader can go on.
 * The final mean is that of the snapshots at the best mark. Pure; used by one thread.
 */
public final class PooledValidation {
  /** The leader stops waiting for a site's loss when it is this many marks further itself. */
  private static final int MAX_OPEN_MARKS = 4;

  /** Snapshots beside the best; enough for the marks that pass until a decision has arrived. */
  private static final int MAX_SNAPSHOTS = 2 * MAX_OPEN_MARKS;

  private static final int NO_MARK = -1;

  /** The first steps can undo a start model, so its marks double from here at the latest. */
  private static final int FIRST_WARM_STEPS = 16;

  /**
   * A site's losses and decisions, as sent to its peers.
   *
   * @param rows behind each loss; 0 if the site releases none
   * @param losses by mark: 0 if the site releases none, and NaN if it had no model at that mark
   * @param pooledMarks the number of marks that a leader has pooled
   * @param bestMark the best of those; −1 before the first
   */
  @SuppressWarnings("ArrayRecordComponent") // Equal only with the same array, which suffices.
  public record State(int rows, float[] losses, int pooledMarks, int bestMark, Anneal anneal) {
    static final State INITIAL = new State(0, new float[0], 0, NO_MARK, Anneal.NONE);

    public State {
      if (bestMark < NO_MARK || bestMark >= pooledMarks) {
        throw new IllegalArgumentException("the best mark must be one that has been pooled");
      }
    }

    boolean hasModelAt(int mark) {
      return mark < losses.length && Float.isFinite(losses[mark]);
    }

    private boolean hasLossAt(int mark) {
      return hasModelAt(mark) && losses[mark] > 0;
    }

    /** Returns the marks at which the site has released a loss. */
    private IntStream marksWithLoss() {
      return IntStream.range(0, losses.length).filter(this::hasLossAt);
    }

    /**
     * Returns the latest loss up to a mark, or else the first after it; 0 if there is none. A site
     * that leaves or joins therefore does not shift the pooled curve.
     */
    double lossNear(int mark) {
      double found = 0;
      for (int each = 0; each < losses.length && (each <= mark || found == 0); each++) {
        found = hasLossAt(each) ? losses[each] : found;
      }
      return found;
    }
  }

  /** A site's model at a mark. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Snapshot(int mark, float[] theta) {}

  /** A site's model now, with its loss on so many rows. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Measurement(float[] theta, int rows, double loss) {}

  private final RunDescription run;
  private final int quorum;
  private final boolean isWarm;
  private final ValidationSpacing spacing;
  private final PlateauRule plateau;
  private final List<Long> markUpdates = new ArrayList<>();
  private final List<Snapshot> snapshots;
  private State own;

  /**
   * @param isWarm whether a start model can be the best; it has the first mark
   * @param own from before a restart, like {@code snapshots}
   */
  PooledValidation(
      RunDescription run, int quorum, boolean isWarm, State own, List<Snapshot> snapshots) {
    this.run = run;
    this.quorum = quorum;
    this.isWarm = isWarm;
    this.own = own;
    this.snapshots = new ArrayList<>(snapshots);
    double rows = run.data().placement().meanSamples() * run.data().placement().shares().size();
    double heldOut = rows / SiteTraining.POOLED_VALIDATION_EVERY;
    int batch = run.steps().batch();
    spacing = new ValidationSpacing((int) Math.min(ValidationSpacing.MAX_ROWS, heldOut), batch);
    plateau = new PlateauRule((rows - heldOut) / batch, run.steps().perUpdate());
  }

  State state() {
    return own;
  }

  /** Forgets the site's losses, which its policy no longer releases, and returns its state. */
  State withholdLosses() {
    if (own.rows > 0) {
      float[] blank = own.losses.clone();
      for (int mark = 0; mark < blank.length; mark++) {
        blank[mark] = own.hasModelAt(mark) ? 0 : Float.NaN;
      }
      own = new State(0, blank, own.pooledMarks, own.bestMark, own.anneal);
    }
    return own;
  }

  /** Returns whether the site has passed a mark that no leader has pooled. */
  boolean hasOpenMarks() {
    return own.pooledMarks < own.losses.length;
  }

  List<Snapshot> snapshots() {
    return List.copyOf(snapshots);
  }

  /**
   * Validates if the run has passed a mark, and returns whether it has. Of several marks, only the
   * last gets a model.
   *
   * @param isFinished whether the learner has reached the run's limit, which is the last mark
   * @param measure returns empty if the site has no usable model
   */
  boolean advance(long meanUpdates, boolean isFinished, Supplier<Optional<Measurement>> measure) {
    long limit = own.anneal.shorten(run.limits().updates());
    long reached =
        limit == 0 ? meanUpdates : isFinished ? limit - 1 : Math.min(meanUpdates, limit - 1);
    int marks = 0;
    while (scheduledUpdates(marks) <= reached) {
      marks++;
    }
    marks += isFinished ? 1 : 0;
    if (marks <= own.losses.length) {
      return false;
    }
    float[] losses = Arrays.copyOf(own.losses, marks);
    Arrays.fill(losses, own.losses.length, marks, Float.NaN);
    Optional<Measurement> measured = measure.get();
    if (measured.isPresent()) {
      losses[marks - 1] = (float) measured.get().loss();
      snapshots.add(new Snapshot(marks - 1, measured.get().theta()));
    }
    int rows = measured.map(Measurement::rows).orElse(own.rows);
    own = new State(rows, losses, own.pooledMarks, own.bestMark, own.anneal);
    dropSnapshots();
    return true;
  }

  /** Takes over a peer's decisions: the later choice of the best mark, and the earlier anneal. */
  void adopt(State peer) {
    boolean isLater =
        peer.pooledMarks > own.pooledMarks
            || (peer.pooledMarks == own.pooledMarks && peer.bestMark > own.bestMark);
    boolean endsSooner =
        peer.anneal.isPresent()
            && (!own.anneal.isPresent() || peer.anneal.untilUpdates() < own.anneal.untilUpdates());
    if (isLater) {
      decide(peer.pooledMarks, peer.bestMark, own.anneal);
    }
    if (endsSooner && run.endsOnPlateau()) {
      decide(own.pooledMarks, own.bestMark, peer.anneal);
    }
  }

  /**
   * Pools the marks that are complete, as the leader. A mark can become the best only if a quorum
   * has a model at it.
   *
   * @param peers the latest states of all peers, also of absent ones
   * @param awaited those of them that train, and so will reach the next mark
   */
  void pool(List<State> peers, List<State> awaited, long meanUpdates) {
    while (hasOpenMarks()) {
      int mark = own.pooledMarks;
      if (own.losses.length - mark <= MAX_OPEN_MARKS
          && awaited.stream().anyMatch(peer -> peer.losses.length <= mark)) {
        return;
      }
      List<State> sites = stillValidating(with(peers), mark);
      int best = own.bestMark;
      // The start model competes at every mark, because its own passes before the peers are heard.
      for (int each : List.of(mark, isWarm ? 0 : mark)) {
        if (with(awaited).stream().filter(site -> site.hasModelAt(each)).count() >= quorum
            && (best == NO_MARK || !(pooledLoss(sites, best) <= pooledLoss(sites, each)))) {
          best = each;
        }
      }
      Anneal anneal = own.anneal;
      List<ValidationPoint> curve = points(sites, mark + 1);
      if (run.endsOnPlateau() && !anneal.isPresent() && !curve.isEmpty()) {
        anneal = plateau.annealAfter(curve, meanUpdates);
      }
      decide(mark + 1, best, anneal);
    }
  }

  /**
   * Leaves out the sites that have no loss from {@code mark} on, unless none has. The last loss of
   * an absent site may be a spike, which would count against every later model.
   */
  private static List<State> stillValidating(List<State> sites, int mark) {
    List<State> current =
        sites.stream().filter(site -> site.marksWithLoss().anyMatch(each -> each >= mark)).toList();
    return current.isEmpty() ? sites : current;
  }

  /** Returns whether the run's result is a mean of snapshots, and not of the last models. */
  boolean hasBestMark() {
    return run.limits().keepsBest() && own.bestMark != NO_MARK;
  }

  /** Returns the site's model at the best mark; empty if it has none. */
  Optional<float[]> bestModel() {
    return snapshots.stream()
        .filter(snapshot -> hasBestMark() && snapshot.mark == own.bestMark)
        .map(Snapshot::theta)
        .findFirst();
  }

  /** Returns the pooled curve; empty if no site has released a loss. */
  Optional<PooledCurve> curve(List<State> peers) {
    int marks = Math.min(own.pooledMarks, own.losses.length);
    List<ValidationPoint> points = points(with(peers), marks);
    long bestUpdates = hasBestMark() && own.bestMark < marks ? updatesAt(own.bestMark) : 0;
    return points.isEmpty()
        ? Optional.empty()
        : Optional.of(new PooledCurve(points, bestUpdates, own.anneal));
  }

  /**
   * Returns the latest point of the pooled curve that is known to all of {@code training}; NaN if
   * there is none.
   *
   * @param sites the latest states of all sites, also of those that no longer train
   */
  public static double latestLoss(List<State> sites, List<State> training) {
    int marks =
        training.stream()
            .mapToInt(site -> Math.min(site.pooledMarks, site.losses.length))
            .min()
            .orElse(0);
    boolean isOnCurve =
        sites.stream().flatMapToInt(State::marksWithLoss).anyMatch(mark -> mark < marks);
    return isOnCurve ? pooledLoss(sites, marks - 1) : Double.NaN;
  }

  private List<State> with(List<State> peers) {
    return Stream.concat(Stream.of(own), peers.stream()).toList();
  }

  /** Returns the curve from the first loss that any of the sites has released. */
  private List<ValidationPoint> points(List<State> sites, int marks) {
    int first = sites.stream().flatMapToInt(State::marksWithLoss).min().orElse(marks);
    return IntStream.range(first, marks)
        .mapToObj(mark -> new ValidationPoint(updatesAt(mark), pooledLoss(sites, mark)))
        .filter(point -> point.isPresent() && (point.updates() > 0 || own.bestMark == 0))
        .toList();
  }

  private long updatesAt(int mark) {
    long limit = own.anneal.shorten(run.limits().updates());
    return limit == 0 ? scheduledUpdates(mark) : Math.min(limit, scheduledUpdates(mark));
  }

  /** Returns NaN if no site has released a loss. */
  private static double pooledLoss(List<State> sites, int mark) {
    double sum = 0;
    double rows = 0;
    for (State site : sites) {
      double loss = site.lossNear(mark);
      sum += loss > 0 ? Math.max(0, site.rows) * loss : 0;
      rows += loss > 0 ? Math.max(0, site.rows) : 0;
    }
    return sum / rows;
  }

  private void decide(int pooledMarks, int bestMark, Anneal anneal) {
    own = new State(own.rows, own.losses, pooledMarks, bestMark, anneal);
    dropSnapshots();
  }

  private void dropSnapshots() {
    int oldestOpen = Math.max(own.pooledMarks, own.losses.length - MAX_SNAPSHOTS);
    snapshots.removeIf(
        each -> each.mark != own.bestMark && each.mark < oldestOpen && !(isWarm && each.mark == 0));
  }

  private long scheduledUpdates(int mark) {
    int stepsPerUpdate = run.steps().perUpdate();
    while (markUpdates.size() <= mark) {
      long last = markUpdates.isEmpty() ? 0 : markUpdates.getLast();
      long steps = last * stepsPerUpdate;
      long maxGap = isWarm ? Math.max(FIRST_WARM_STEPS, steps) : Long.MAX_VALUE;
      long gap = Math.max(1, Math.min(maxGap, spacing.gapAfter(steps)) / stepsPerUpdate);
      markUpdates.add(isWarm && markUpdates.isEmpty() ? 0 : last + gap);
    }
    return markUpdates.get(mark);
  }
}
