/**
 * Asynchronous (wait-free) algorithms: each learner trains, sends and mixes at its own pace. To add
 * one, extend {@link dev.starling.algorithm.async.AsyncAlgorithm} and add an entry to {@code
 * registry.ResearchAlgorithms}. Push gossip and the difference exchange, which mix models frame by
 * frame on arrival, are in {@code dev.starling.learning}.
 *
 * <p>An algorithm runs on any graph unless its entry {@code needs} a {@code GraphRequirement}, such
 * as {@code BOUNDED_DEGREE} for one that stores a vector per neighbour.
 *
 * <p>An update calls {@code begin} before its first step, {@code move} for each step, then {@code
 * finish} and {@code targets}. {@code write} is called for each target when the message leaves,
 * which can be later on a slow link. {@code take} handles a received message, and may be called
 * between any two of these. A learner that has finished training still calls {@code finish}, {@code
 * targets} and {@code write}; {@code hasStepped()} distinguishes the two cases.
 *
 * <ul>
 *   <li>To buffer models, return true from {@code keepsForLater()}. Call {@code mixed(source)} once
 *       the own model contains a buffered one, or {@code dropped(source)} if it never will;
 *       staleness is measured from these calls.
 *   <li>{@code kinds()}, {@code firstOf} and {@code endOf} define fragments or kinds of message.
 *   <li>{@code peerVectors()} holds checkpointed state per neighbour, and {@code updatesSince}
 *       gives the age of a model.
 *   <li>{@code forget} reacts to a neighbour's leaving, and {@code onReturned} to a restart from a
 *       checkpoint.
 * </ul>
 *
 * <p>The test fixture {@code AsyncLab} runs an algorithm without a host, and can lose and delay
 * messages. {@code AsyncChaosTest} and {@code ClockStateTest} cover every registered algorithm.
 */
package dev.starling.algorithm.async;
