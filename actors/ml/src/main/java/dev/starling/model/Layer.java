package dev.starling.model;

/**
 * The shape and position in θ of a fully connected layer f(x·W + b), where W is inputs × outputs
 * and row-major.
 *
 * @param end the activation function f
 * @param weights offset of W in θ
 * @param biases offset of b in θ
 */
public record Layer(int inputs, int outputs, End end, int weights, int biases) {

  /**
   * A layer's activation function. Sigmoid and softmax occur only in a classifier's output layer.
   */
  public enum End {
    /** Identity. */
    LINEAR,
    /** max(0, x). */
    RELU,
    TANH,
    /** x·(1 + x/√(x² + 3))/2, which resembles SiLU. */
    ALGEBRAIC_SILU,
    /** 1/(1+e^−x): the probability of the second of two classes. */
    SIGMOID,
    /** e^x normalized over all outputs: the probability of each class. */
    SOFTMAX
  }
}
