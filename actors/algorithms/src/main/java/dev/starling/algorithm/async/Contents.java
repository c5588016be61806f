package dev.starling.algorithm.async;

import dev.starling.algorithm.Ages;
import dev.starling.algorithm.Message;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.WordBuffer;

/**
 * The payload of a message: a model-sized vector, a range of one or a {@link Message}, and a
 * scalar. Reused across messages; used by one thread.
 */
public final class Contents implements AutoCloseable {
  private final ParameterVector vector;
  private final ParameterView part = new ParameterView();

  /** Null unless the algorithm sends arrays. */
  private final WordBuffer words;

  private Message arrays;
  private int kind;
  private int from;
  private int to;
  private double number;
  private long version;
  private int life;
  private double lag;

  /** Allocates a payload for a model with that many parameters. */
  public Contents(int parameters) {
    this(parameters, false);
  }

  public Contents(int parameters, boolean hasArrays) {
    words = hasArrays ? new WordBuffer() : null;
    vector = ParameterVector.allocate(parameters);
  }

  /** Starts a new message of {@code newKind} and resets its scalar to 0. */
  public void begin(int newKind, int newFrom, int newTo) {
    kind = newKind;
    from = newFrom;
    to = newTo;
    number = 0;
    version = 0;
    life = 0;
    lag = 0;
  }

  /** Returns the algorithm-specific message kind; see {@link AsyncAlgorithm#kinds}. */
  public int kind() {
    return kind;
  }

  /**
   * Returns the vector, which is valid only from {@link #from()} (inclusive) to {@link #to()}
   * (exclusive).
   */
  public ParameterVector vector() {
    return vector;
  }

  /** Returns a view of the valid range. Each call reuses the same view object. */
  ParameterView part() {
    return part.wrap(vector, from, to - from);
  }

  public int from() {
    return from;
  }

  public int to() {
    return to;
  }

  /** Returns what frames carry: the vector, or the encoded arrays with room up to {@code end}. */
  public ParameterVector payload(int end) {
    return words == null ? vector : words.vector(end);
  }

  /** Returns the values that frames carry. With arrays, the scalar is their number. */
  public int length() {
    return words == null ? to - from : (int) number;
  }

  /** Encodes arrays as the payload. */
  public void putArrays(Message message) {
    to = message.words();
    number = to;
    message.encode(words.bytes(to));
  }

  /** Decodes a received payload, and returns whether it is a message. */
  public boolean decodeArrays() {
    try {
      arrays = Message.decode(words.bytes(length()));
      return true;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Returns the result of {@link #decodeArrays}. */
  public Message arrays() {
    return arrays;
  }

  /** Replaces the vector's contents with a compressed model. */
  void putWords(int[] words) {
    vector.copyBitsFrom(words);
    from = 0;
    to = words.length;
  }

  void getWords(int[] words) {
    vector.copyBitsTo(words);
  }

  /** Replaces the vector's contents with a full, decompressed model. */
  void putModel(float[] values) {
    vector.copyFrom(values);
    from = 0;
    to = values.length;
  }

  /** Returns the scalar sent with the vector: at least 0, and 0 by default. */
  public double number() {
    return number;
  }

  public void setNumber(double changed) {
    number = changed;
  }

  /** Returns the version of the sender's model; see {@link Ages}. */
  public long version() {
    return version;
  }

  /** Returns the sender's incarnation, which grows by one with each restart. */
  public int life() {
    return life;
  }

  public void setVersion(long changed, int newLife) {
    version = changed;
    life = newLife;
  }

  /**
   * Returns by how many updates per learner the receiver's model is ahead of the one received;
   * negative if it is behind, and 0 unless the algorithm {@linkplain AsyncAlgorithm#needsLag asks}.
   */
  public double lag() {
    return lag;
  }

  public void setLag(double changed) {
    lag = changed;
  }

  @Override
  public void close() {
    vector.close();
  }
}
