package dev.starling.algorithm;

/**
 * A message of a synchronous round.
 *
 * @param sender the learner that has made it, which may be the receiver
 * @param weight the sender's entry in the receiver's row of the mixing matrix; a row sums to 1
 */
public record WeightedMessage(int sender, double weight, Message arrays) {}
