package dev.starling.algorithm.async;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;

/**
 * What is in a message: a vector as long as the model, or a part of one, and a number. Used again
 * for message after message; used by one thread.
 */
public final class Contents implements AutoCloseable {
  private final ParameterVector vector;
  private final ParameterView part = new ParameterView();
  private int kind;
  private int from;
  private int to;
  private double number;
  private long version;
  private int life;

  /** Of a model of so many parameters. */
  public Contents(int parameters) {
    vector = ParameterVector.allocate(parameters);
  }

  /** Begins a message of {@code newKind}, with the number 0. */
  public void begin(int newKind, int newFrom, int newTo) {
    kind = newKind;
    from = newFrom;
    to = newTo;
    number = 0;
    version = 0;
    life = 0;
  }

  /** One of those that the algorithm has; see {@link AsyncAlgorithm#kinds}. */
  public int kind() {
    return kind;
  }

  /** Only the elements from {@link #from()} to before {@link #to()} mean anything. */
  public ParameterVector vector() {
    return vector;
  }

  /** Those elements; aimed anew with each call. */
  ParameterView part() {
    return part.wrap(vector, from, to - from);
  }

  public int from() {
    return from;
  }

  public int to() {
    return to;
  }

  /** The vector now holds words, which stand for a model. */
  void putWords(int[] words) {
    vector.copyBitsFrom(words);
    from = 0;
    to = words.length;
  }

  void getWords(int[] words) {
    vector.copyBitsTo(words);
  }

  /** The vector holds a whole model again. */
  void putModel(float[] values) {
    vector.copyFrom(values);
    from = 0;
    to = values.length;
  }

  /** What goes with the vector, at least 0; 0 unless told otherwise. */
  public double number() {
    return number;
  }

  public void setNumber(double changed) {
    number = changed;
  }

  /** How far its sender was; see {@link Ages}. */
  public long version() {
    return version;
  }

  /** In which of its lives its sender was: one more each time that it has come back. */
  public int life() {
    return life;
  }

  public void setVersion(long changed, int newLife) {
    version = changed;
    life = newLife;
  }

  @Override
  public void close() {
    vector.close();
  }
}
