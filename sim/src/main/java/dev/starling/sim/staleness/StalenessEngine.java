package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;
import dev.starling.version.Origins;
import java.util.Arrays;

/**
 * Discrete-event simulator of gossip that propagates version vectors without models, for up to a
 * million learners. Only m origins are tracked, which is exact for those origins, so memory is n ×
 * m counters.
 *
 * <p>Unshifted clocks need no event queue: n Poisson clocks superpose into one Poisson process of
 * the summed rate, with each tick assigned to a learner in proportion to its rate. Updates of
 * untracked origins have no effect under uniform gossip and are skipped. Opportunistic schemes
 * simulate all updates, because each one opens a new transmission window. The unit of work is a
 * tick: draw the time, sender and receiver, then merge one row of the version matrix into another
 * by element-wise maximum.
 *
 * <p>Deterministic: equal experiments give equal outcomes on every machine. Not thread-safe.
 */
public final class StalenessEngine {
  private final StalenessExperiment experiment;
  private final MeasuringWindow window;
  private final StalenessTheory theory;
  private final VersionMatrix versions;
  private final StalenessAverages averages;
  private final Ticks updates;
  private final int[] updaters;
  private final TickBlock gossip;
  private final Transmission transmission;

  /** Null without a hop delay. */
  private final DelayedTransmission delayed;

  private double now;
  private double nextSample;
  private long updateCount;

  /** Creates a run at time 0, with no updates made and all clocks in their stationary state. */
  public StalenessEngine(StalenessExperiment experiment) {
    this.experiment = experiment;
    window = experiment.resolvedWindow();
    long seed = experiment.seed();
    double[] updateRates = experiment.updateRates();
    double[] gossipRates = experiment.gossipRates();
    Origins origins = experiment.origins();
    theory = StalenessTheory.of(experiment, origins, updateRates, gossipRates);
    versions = new VersionMatrix(origins, experiment.ages());
    Population population = new Population(versions, window.end());
    averages = new StalenessAverages(population, window.samples());
    nextSample = window.sampleTime(0);
    updaters = updaters(origins);
    updates = updateTicks(updateRates);
    PeerDraw peers = new PeerDraw(experiment.graph(), RandomStream.named(seed, "peers", 0));
    gossip = gossipTicks(gossipRates, peers, population);
    delayed =
        experiment.hopDelay() > 0
            ? new DelayedTransmission(experiment.scheme(), population, experiment.hopDelay())
            : null;
    transmission =
        delayed != null
            ? delayed
            : Transmission.of(
                experiment.scheme(), population, peers, RandomStream.named(seed, "turns", 0));
  }

  /** Runs {@code experiment} from beginning to end. */
  public static StalenessOutcome run(StalenessExperiment experiment) {
    StalenessEngine engine = new StalenessEngine(experiment);
    engine.advanceUntil(engine.end());
    return engine.outcome();
  }

  /** Advances the simulation to {@code time}, but not beyond {@link #end()}. */
  public void advanceUntil(double time) {
    double limit = Math.min(time, end());
    while (true) {
      double stop = Math.min(limit, nextOther());
      if (gossip.nextTime() < stop) {
        gossip.transmitBefore(lookAhead(stop), transmission);
      } else if (stop < limit) {
        handle(stop);
      } else {
        now = Math.max(now, limit);
        return;
      }
    }
  }

  /** Returns the current simulated time, in time units. */
  public double now() {
    return now;
  }

  /** Returns the end time of the run, in time units. */
  public double end() {
    return window.end();
  }

  /** Returns the number of gossip ticks so far. */
  public long gossipEvents() {
    return gossip.count();
  }

  /** Returns the measurements. The run must have reached its end. */
  public StalenessOutcome outcome() {
    if (now < end()) {
      throw new IllegalStateException("the run is at " + now + " of " + end() + " time units");
    }
    return new StalenessOutcome(
        experiment,
        window,
        averages.samples(),
        gossipEvents(),
        updateCount,
        averages.figures(),
        theory.kind(),
        theory.figures(),
        averages.half(0),
        averages.half(1),
        averages.coverage(),
        averages.originMeans());
  }

  private double nextOther() {
    double arrival = delayed == null ? Double.POSITIVE_INFINITY : delayed.nextArrival();
    return Math.min(arrival, Math.min(updates.time(), nextSample));
  }

  /**
   * Returns the time up to which gossip ticks can run with no other event in between. A message
   * sent at the next tick arrives one hop delay later, which bounds the lookahead.
   */
  private double lookAhead(double stop) {
    return delayed == null ? stop : Math.min(stop, gossip.nextTime() + experiment.hopDelay());
  }

  private void handle(double time) {
    now = time;
    if (delayed != null && delayed.nextArrival() == time) {
      delayed.arrive();
    } else if (updates.time() == time) {
      int learner = updaters[updates.slot()];
      versions.update(learner);
      transmission.onUpdate(learner);
      updateCount++;
      updates.advance();
    } else {
      averages.sample(time);
      nextSample =
          averages.samples() < window.samples()
              ? window.sampleTime(averages.samples())
              : Double.POSITIVE_INFINITY;
    }
  }

  private int[] updaters(Origins origins) {
    boolean all = experiment.scheme().isOpportunistic();
    int[] learners = new int[all ? experiment.learners() : origins.count()];
    Arrays.setAll(learners, i -> all ? i : origins.learnerAt(i));
    return learners;
  }

  private Ticks updateTicks(double[] rates) {
    double[] chosen = new double[updaters.length];
    Arrays.setAll(chosen, i -> rates[updaters[i]]);
    RandomStream random = RandomStream.named(experiment.seed(), "update-clock", 0);
    return Ticks.of(experiment.updates(), chosen, random);
  }

  private TickBlock gossipTicks(double[] rates, PeerDraw peers, Population population) {
    RandomStream random = RandomStream.named(experiment.seed(), "gossip-clock", 0);
    // A single learner has no peer, and a clock of rate 0 never ticks.
    Ticks ticks =
        rates.length == 1
            ? new PoissonTicks(new double[] {0}, random)
            : Ticks.of(experiment.gossip(), shares(rates), random);
    return new TickBlock(experiment.scheme(), ticks, peers, population);
  }

  /** Returns the gossip clock rates: one per learner, or their sum if the capacity is shared. */
  private double[] shares(double[] rates) {
    return experiment.scheme().isOpportunistic()
        ? new double[] {Arrays.stream(rates).sum()}
        : rates;
  }
}
