package dev.starling.sim.staleness;

import dev.starling.check.Check;
import dev.starling.run.NamedTopology;
import dev.starling.topology.EdgeRates;
import dev.starling.topology.Topology;
import dev.starling.version.Origins;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Complete configuration of a {@link StalenessEngine} run; equal experiments have equal outcomes.
 * Times and rates use one arbitrary time unit. Immutable and validated.
 *
 * @param learners n, at least 1
 * @param trackedOrigins m, the maximum number of origins to track, at least 1
 * @param topology such as {@code complete}: see {@link NamedTopology}
 * @param scheme the gossip scheme
 * @param updates rate μ and shift c: a learner's update rate is r = 1/(c + 1/μ)
 * @param gossip rate λ and shift d: a learner's gossip clock ticks at rate 1/(d + 1/λ)
 * @param hopDelay δ, the latency of one transmission, at least 0
 * @param window the measurement schedule
 * @param ages whether to also measure the age of information, which doubles the counters per row
 * @param seed determines all randomness
 */
@RecordBuilder
public record StalenessExperiment(
    int learners,
    int trackedOrigins,
    String topology,
    Scheme scheme,
    RenewalLaw updates,
    RenewalLaw gossip,
    double hopDelay,
    MeasuringWindow window,
    boolean ages,
    long seed)
    implements StalenessExperimentBuilder.With {
  /** A row of 64 versions takes one to four cache lines, depending on the counter width. */
  public static final int DEFAULT_TRACKED = 64;

  private static final String COMPLETE = "complete";
  private static final double DEFAULT_DURATION = 20;

  public StalenessExperiment {
    Check.atLeast("learners", learners, 1);
    Check.atLeast("tracked origins", trackedOrigins, 1);
    if (!(hopDelay >= 0) || Double.isInfinite(hopDelay)) {
      throw new IllegalArgumentException("hop delay must be 0 or more, was " + hopDelay);
    }
    requireSense(topology, scheme, gossip, hopDelay, window);
    long width = Math.min(learners, trackedOrigins) * (ages ? 2L : 1L);
    requireRoom(learners + " learners", width, learners);
    double inFlight = 2 * scheme.modelsPerTick() * learners * gossip.rate().largest() * hopDelay;
    requireRoom("a hop delay of " + hopDelay, width, inFlight);
  }

  /** Returns uniform push gossip on the complete graph, with one update per time unit. */
  public static StalenessExperiment push(int learners, double gossipRate) {
    return new StalenessExperiment(
        learners,
        DEFAULT_TRACKED,
        COMPLETE,
        Scheme.PUSH,
        RenewalLaw.poisson(1),
        RenewalLaw.poisson(gossipRate),
        0,
        MeasuringWindow.ofDuration(DEFAULT_DURATION),
        false,
        1);
  }

  public Origins origins() {
    return Origins.of(learners, trackedOrigins, trackedOrigins, seed);
  }

  /** Returns the window with its derived times computed. */
  public MeasuringWindow resolvedWindow() {
    if (!window.hasDerivedTimes()) {
      return window;
    }
    double age = StalenessTheory.ageScale(this);
    if (Double.isNaN(age)) {
      throw new IllegalArgumentException(
          "topology %s has more than %d edges, so burn-in and interval cannot be derived; set both"
              .formatted(topology, EdgeRates.MAX_EDGES));
    }
    return window.resolved(age);
  }

  /** Returns μ by learner. */
  double[] updateRates() {
    return updates.rate().draw(learners, seed, "update-rates");
  }

  /** Returns λ by learner. */
  double[] gossipRates() {
    return gossip.rate().draw(learners, seed, "gossip-rates");
  }

  Topology graph() {
    Topology graph = NamedTopology.open(topology, learners, seed);
    Check.argument(
        !graph.changes(), "%s changes during a run, which needs engine = learners", topology);
    return graph;
  }

  /** Returns whether the topology is the one named {@code complete}. */
  public boolean isComplete() {
    return topology.equals(COMPLETE);
  }

  private static void requireSense(
      String topology, Scheme scheme, RenewalLaw gossip, double hopDelay, MeasuringWindow window) {
    if (scheme.isOpportunistic() && gossip.shift() > 0) {
      throw new IllegalArgumentException(
          "scheme " + scheme + " has no per-learner clocks to shift; the shift must be 0");
    }
    if (scheme.isOpportunistic() && hopDelay > 0) {
      throw new IllegalArgumentException(
          "scheme " + scheme + " does not support a hop delay; it must be 0");
    }
    if (topology.equals(COMPLETE)) {
      return;
    }
    Check.argument(
        scheme != Scheme.OWN_MODEL,
        "scheme own-model only reaches direct neighbours, so it needs the complete graph, not %s",
        topology);
    if (window.hasDerivedTimes() && !StalenessTheory.hasGraphTheory(scheme, gossip, hopDelay)) {
      throw new IllegalArgumentException(
          "on topology "
              + topology
              + " burn-in and interval are derived only for push, pull and exchange at Poisson"
              + " times and without delay; set both");
    }
  }

  private static void requireRoom(String what, long width, double rows) {
    if (width * rows > VersionMatrix.LARGEST) {
      throw new IllegalArgumentException(
          "%s with %s counts each take more than %s counts; track fewer origins"
              .formatted(what, width, VersionMatrix.LARGEST));
    }
  }
}
