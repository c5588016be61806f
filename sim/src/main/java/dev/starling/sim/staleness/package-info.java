/**
 * The version-only simulator: staleness of up to a million learners in virtual time, without
 * models.
 *
 * <p>Staleness depends only on the sequence of updates and pushes, not on what is learnt. The
 * simulator therefore stores only versions: each learner's latest update from each of m origins. It
 * uses the same origins, versions, topologies and analytical predictions as the learners of {@link
 * dev.starling.learning}. Replaying the updates and pushes of a real training run into a {@link
 * dev.starling.sim.staleness.VersionMatrix} reproduces exactly the versions that its learners hold.
 *
 * <p>A {@link dev.starling.sim.staleness.StalenessExperiment} fully specifies a run, and its seed
 * determines all randomness:
 *
 * <pre>{@code
 * StalenessExperiment experiment =
 *     StalenessExperiment.push(1_000_000, StrictMath.log(1_000_000))
 *         .withWindow(new MeasuringWindow(5, 20, MeasuringWindow.DERIVED));
 * StalenessOutcome outcome = StalenessEngine.run(experiment);
 * }</pre>
 *
 * <p>The parameters are the gossip {@link dev.starling.sim.staleness.Scheme} (three uniform and
 * three opportunistic), the topology, a hop delay, and the update and gossip clocks, each with a
 * shift ({@link dev.starling.sim.staleness.RenewalLaw}) and possibly unequal rates ({@link
 * dev.starling.sim.staleness.RateProfile}). Samples are taken on a grid after a burn-in ({@link
 * dev.starling.sim.staleness.MeasuringWindow}). Measurements and predictions are both reported as
 * {@link dev.starling.sim.staleness.StalenessFigures}.
 *
 * <p>The predictions come from {@link dev.starling.gossiprate.StalenessLaw} for uniform gossip,
 * {@link dev.starling.sim.staleness.OpportunisticLaw} and {@link
 * dev.starling.sim.staleness.HopDelayLaw}. {@link dev.starling.sim.staleness.StalenessTheory}
 * selects those that apply to an experiment.
 *
 * <p>Times and rates use one arbitrary time unit. Memory is n rows of m bytes each: 2·m once an
 * origin has made 128 updates, 4·m from 32,768 updates on, and 8·m with ages. A hop delay δ adds a
 * row for each of the n·λ·δ models in flight. The cost of a push is that of fetching two rows, from
 * cache at a thousand learners and from main memory at a million.
 */
package dev.starling.sim.staleness;
