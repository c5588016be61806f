package dev.starling.algorithm;

import dev.starling.algorithm.robust.RobustRule;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.topology.MixingRounds;
import java.util.List;
import java.util.Optional;

/**
 * Base class of synchronous algorithms. In each round every learner makes an update and then mixes,
 * and waits for its peers' vectors before the next update. A subclass defines how a gradient moves
 * θ ({@link #move}) and what is mixed after each update ({@link #mixings}). By default, steps go to
 * the learner's optimizer and models are mixed with neighbours. Used by one thread.
 *
 * <p>A global average takes about log₂ n gossip steps among n learners, and no server. After a
 * learner is lost, the others continue on the graph {@code base-graph}, or on {@code exponential}
 * if the mixing is robust. A learner that returns without its model copies another's.
 *
 * <h2>Adding a synchronous algorithm</h2>
 *
 * <p>Extend this class, as the short {@code GossipPga} does, and add an entry to {@code
 * registry.ResearchAlgorithms}. The entry declares the name, the source, the models sent per
 * update, whether mixing preserves the average, the requirement on the graph, and the settings. A
 * new setting is a {@code Setting} constant of the algorithm's class. {@code with(COMPRESSION,
 * ROBUST_MIXING)} declares capabilities, and {@code checkedBy} rejects combinations of settings.
 * Vector arithmetic is in {@code params.Kernels}.
 *
 * <ul>
 *   <li>{@code mixings(round)} returns the mixing steps after an update; by default, models are
 *       mixed with neighbours. If rounds differ by their number, pass {@code hasSchedule} to the
 *       constructor, so that the count continues after a membership change.
 *   <li>{@code new RoundMixing(among, offer, take)} mixes a vector other than the model: {@code
 *       offer} writes the vector, and {@code take} receives the weighted sum.
 *   <li>{@code move} makes the local step, by default with the learner's optimizer. {@code begin}
 *       can copy the model before the update.
 *   <li>{@code vector()} allocates a model-sized vector that is checkpointed automatically. Other
 *       state is listed in {@code checkpoint}.
 *   <li>{@code restart} reacts to a membership change.
 *   <li>{@code graph} replaces the graph of {@code --topology}. On {@code SendingRounds}, a learner
 *       averages its own model with all that it receives. Random targets must depend only on the
 *       seed of {@code AlgorithmSetup}, the round and the sender, because every learner computes
 *       the targets of all others. For other weights implement {@code MixingRounds}, as {@code
 *       ImplicitGossip} does.
 * </ul>
 *
 * <p>{@code RoundsTest} checks algorithms against values derived from their formulas, on a {@code
 * KnownProblem}. {@code RoundsChaosTest} runs every registered algorithm with lost, duplicated and
 * delayed frames. It assigns graphs and learner counts by position in the registry, so a new entry
 * changes the cases of the others. {@code RoundsOnNodesTest} runs algorithms over two JVMs.
 */
public abstract class RoundAlgorithm extends LocalAlgorithm {
  private static final List<RoundMixing> MODELS_WITH_NEIGHBOURS =
      List.of(RoundMixing.ofModels(RoundMixing.Among.NEIGHBOURS));

  private final Optional<RobustRule> rule;
  private final boolean hasSchedule;

  protected RoundAlgorithm(AlgorithmSetup setup) {
    this(setup, /* hasSchedule= */ false);
  }

  protected RoundAlgorithm(AlgorithmSetup setup, boolean hasSchedule) {
    super(setup);
    this.hasSchedule = hasSchedule;
    rule = RobustRules.parse(setup.settings().mixing());
  }

  /**
   * Returns the exchanges to run, in order, after the update of {@code round}; empty for none. The
   * result must be the same for all learners and must not stay empty forever.
   *
   * @param round counted from 0, and from 0 again after {@link #restart} unless the algorithm
   *     {@link #hasSchedule}; each round is requested once, in order, before its update begins
   */
  public List<RoundMixing> mixings(long round) {
    return MODELS_WITH_NEIGHBOURS;
  }

  /**
   * Returns the graph for mixing with neighbours; by default the configured one. An algorithm that
   * samples its own graph must use the run's seed, so that all learners get the same graph.
   *
   * @param chosen the configured graph, over the current members
   * @param place this learner's index in that graph
   */
  public MixingRounds graph(MixingRounds chosen, int place) {
    return chosen;
  }

  /**
   * Returns the number of updates that a learner makes between sending a vector and applying the
   * mixed result; 0 if it blocks. With overlap, a round has at most one exchange, and exchanges
   * must be more than this many updates apart. A learner always blocks after its last update.
   */
  public int overlap() {
    return 0;
  }

  /**
   * Returns the aggregation rule for the neighbours' vectors, which are then buffered until all
   * have arrived; by default the configured rule. Empty for a plain weighted sum.
   */
  public Optional<RobustRule> rule() {
    return rule;
  }

  /**
   * Returns whether rounds differ by their number, as with a sync period or random draws. If so,
   * the members agree on the round to continue with after a membership change. Counting from 0
   * again would repeat the first rounds, and never reach the later ones if changes are frequent.
   */
  public final boolean hasSchedule() {
    return hasSchedule;
  }

  /**
   * Called when rounds restart after a membership change. Some learners may have missed the last
   * exchange, so state that depends on it must be discarded; θ and the current update are kept.
   * Called on all learners, including new ones.
   *
   * @param isFirst true at the start of the run, when no learner has made a round
   */
  public void restart(boolean isFirst) {}

  /**
   * Ends the round after all its exchanges have been applied. A learner that has finished training
   * keeps mixing, without steps, for as long as others need it.
   */
  public final void endRound() {
    endUpdate();
  }

  @Override
  public void reset() {
    super.reset();
    restart(false);
  }
}
