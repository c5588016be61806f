package dev.starling.run;

import dev.starling.gossiprate.StalenessLaw;

/**
 * Analytical predictions for one run: the staleness at the achieved rates, and the gossip rate that
 * the staleness target requires. Rates are per second and learner. Thread-safe. Keep an instance
 * for repeated use, because a graph other than the complete one takes time to analyse.
 */
public final class RunLaw {
  private static final double BURN_IN_AGES = 5;

  /** Marks a run whose number of learners changes. */
  private static final int UNKNOWN = 0;

  private final RunDescription run;

  /** n, or {@link #UNKNOWN}. */
  private final int learners;

  private final GraphLaw graph;

  private RunLaw(RunDescription run, int learners, GraphLaw graph) {
    this.graph = graph;
    this.run = run;
    this.learners = learners;
  }

  /** Returns the predictions for the whole run. */
  public static RunLaw of(RunDescription run) {
    return new RunLaw(
        run, run.churn().changesLearners() ? UNKNOWN : run.learners(), new GraphLaw(run));
  }

  /** Returns the predictions for a period with {@code live} learners. */
  public RunLaw among(int live) {
    return new RunLaw(run, live, graph);
  }

  /** Returns whether the learners of this run ever communicate. */
  public boolean gossips() {
    boolean silent = run.gossip().isFixedRate() && run.gossip().rate() == 0;
    return run.learners() > 1 && (run.gossip().isByUpdates() || !silent);
  }

  /**
   * Predicts the mean staleness in updates: r·H(n−1)/λ, or r·(n−1)/λ if a push carries only its
   * sender's version. On other graphs than the complete one, see {@link GraphLaw}.
   *
   * @param gossipRate λ, the rate of mixed pushes
   * @return NaN if there is no prediction: without λ, at λ = 0, for one learner, for a whole run in
   *     which n changes, and on a graph from which learners are missing
   */
  public double staleness(double updateRate, double gossipRate) {
    if (!(gossipRate > 0) || learners < 2) {
      return Double.NaN;
    }
    if (hasClosedForm()) {
      return onTheCompleteGraph(learners, updateRate, gossipRate);
    }
    return learners == run.learners()
        ? graph.atUnitRates().mean() * updateRate / gossipRate
        : Double.NaN;
  }

  /** Predicts the mean time in seconds that an update has travelled; NaN like the staleness. */
  public double ageSeconds(double gossipRate) {
    double staleness = staleness(1, gossipRate);
    return hasClosedForm() || Double.isNaN(staleness)
        ? staleness
        : graph.atUnitRates().age() / gossipRate;
  }

  /** Returns whether the closed form applies, which treats all learners' rates as equal. */
  public boolean hasClosedForm() {
    return run.topology().equals("complete") && !run.gossip().isByUpdates();
  }

  /**
   * Returns the λ at which the mean staleness equals the target.
   *
   * @return NaN if λ is fixed, if {@link #staleness} is NaN, or on another graph than the complete
   *     one, where the target applies between neighbours
   */
  public double requiredGossipRate(double updateRate) {
    // Staleness is proportional to 1/λ, so its value at λ = 1 gives the required rate.
    return run.gossip().isFixedRate() || !hasClosedForm()
        ? Double.NaN
        : staleness(updateRate, 1) / run.gossip().stalenessTarget();
  }

  /**
   * Returns the time until staleness reaches its steady state: five times the mean age of
   * information.
   *
   * @param gossipRate λ as achieved so far, above 0
   */
  public double burnInSeconds(double gossipRate) {
    double age = among(run.learners()).ageSeconds(gossipRate);
    // Without a prediction, the complete graph serves as the estimate.
    return BURN_IN_AGES
        * (Double.isNaN(age) ? onTheCompleteGraph(run.learners(), 1, gossipRate) : age);
  }

  private double onTheCompleteGraph(int n, double updateRate, double gossipRate) {
    return run.gossip().carriesOnlySenderVersion()
        ? StalenessLaw.meanFirstHand(updateRate, n, gossipRate)
        : StalenessLaw.mean(updateRate, n, gossipRate);
  }
}
