/**
 * Optimizers and decentralised training algorithms, each in a class that reads like its formula.
 *
 * <p>An {@link dev.starling.algorithm.Optimizer} turns a gradient into a step. Its state is local
 * to the learner and is checkpointed with it. A {@link dev.starling.algorithm.RoundAlgorithm} is an
 * optimizer that also defines what learners mix synchronously after each update.
 *
 * <h2>Adding a synchronous algorithm</h2>
 *
 * <p>Extend {@code RoundAlgorithm}, as the short {@code GossipPga} does, and add an entry to {@code
 * registry.ResearchAlgorithms}, both in the module {@code actors/algorithms}. The entry declares
 * the name, the source, the models sent per update, whether mixing preserves the average, the
 * requirement on the graph, and the settings. A new setting is a {@code Setting} constant of the
 * algorithm's class. {@code with(COMPRESSION, ROBUST_MIXING)} declares capabilities, and {@code
 * checkedBy} rejects combinations of settings. Vector arithmetic is in {@code params.Kernels}.
 *
 * <ul>
 *   <li>{@code mixings(round)} returns the mixing steps after an update; by default, models are
 *       mixed with neighbours. If rounds differ by their number, return true from {@code
 *       hasSchedule()}, so that the count continues after a membership change.
 *   <li>{@code new RoundMixing(among, offer, take)} mixes a vector other than the model: {@code
 *       offer} writes the vector, and {@code take} receives the weighted sum.
 *   <li>{@code move} makes the local step, by default with the learner's optimizer. {@code begin}
 *       can copy the model before the update.
 *   <li>{@code vector()} allocates a model-sized vector that is checkpointed automatically. Other
 *       state goes into {@code save} and {@code restore}, in the same order.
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
package dev.starling.algorithm;
