package dev.starling.model;

/**
 * One fully connected layer of a network as θ holds it: f(x·W + b), W being inputs × outputs and
 * row-major.
 *
 * @param end what is done to its sums
 * @param weights where W begins in θ
 * @param biases where b begins in θ
 */
public record Layer(int inputs, int outputs, End end, int weights, int biases) {

  /** What a layer does to its sums. The last two stand at the end of a model that tells classes. */
  public enum End {
    /** Nothing. */
    LINEAR,
    /** max(0, x). */
    RELU,
    TANH,
    /** 1/(1+e^−x): the probability of the second of two classes. */
    SIGMOID,
    /** e^x over the sum of all: the probability of each class. */
    SOFTMAX
  }

  /** Where it ends in θ, and the next one begins. */
  public int next() {
    return biases + outputs;
  }
}
