package dev.starling.algorithm.async;

import dev.starling.algorithm.compress.Compressor;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Models as compressed differences. Both ends of a link keep a copy x̂ of the model that is sent
 * over it; a message has what the compressor makes of the difference, and both add that to their
 * copy:
 *
 * <pre>  q = C(x − x̂),   x̂ ← x̂ + q</pre>
 *
 * <p>What C leaves out is in the next difference, which is error feedback. Messages may get lost,
 * so each also has one part in {@value #TURNS} of the model as it is, in turn: after so many
 * messages both copies are alike again, whatever they began with. So there is nothing to agree on
 * and nobody to ask. A copy begins as the own model of whoever keeps it.
 *
 * <p>Memory: two models for each neighbour. The first word of a message is its number. Differences
 * after CHOCO-SGD (Koloskova, Stich and Jaggi), whose messages are never lost. Used by one thread.
 */
final class SentCopies implements SavedPart {
  static final int TURNS = 64;

  private final Compressor compressor;
  private final PeerVectors sent;
  private final PeerVectors heard;
  private final int part;
  private final int[] words;
  private final float[] values;
  private final float[] copied;

  SentCopies(Compressor compressor, int parameters) {
    this.compressor = compressor;
    sent = new PeerVectors(parameters);
    heard = new PeerVectors(parameters);
    part = (parameters + TURNS - 1) / TURNS;
    words = new int[1 + part + compressor.words(parameters)];
    values = new float[parameters];
    copied = new float[parameters];
  }

  /** Words of a message. */
  int words() {
    return words.length;
  }

  /** Puts the model in {@code message} into words. */
  void pack(int target, Contents message) {
    PeerVectors.Kept copy = copyOf(sent, target, message.vector());
    int number = (int) copy.number;
    copy.number = (number + 1) & Integer.MAX_VALUE;
    message.vector().copyTo(0, values, 0, values.length);
    copy.vector.copyTo(0, copied, 0, copied.length);
    words[0] = number;
    int first = firstOf(number);
    for (int i = first; i < Math.min(first + part, values.length); i++) {
      words[1 + i - first] = Float.floatToRawIntBits(values[i]);
      copied[i] = values[i];
    }
    for (int i = 0; i < values.length; i++) {
      values[i] -= copied[i];
    }
    compressor.pack(values, number, words, 1 + part);
    update(copy.vector);
    message.putWords(words);
  }

  /**
   * Puts the model that is meant into {@code message}, which has words.
   *
   * @param own θ of the receiver
   */
  void unpack(int source, ParameterVector own, Contents message) {
    PeerVectors.Kept copy = copyOf(heard, source, own);
    message.getWords(words);
    copy.vector.copyTo(0, copied, 0, copied.length);
    int first = firstOf(words[0]);
    for (int i = first; i < Math.min(first + part, copied.length); i++) {
      copied[i] = Float.intBitsToFloat(words[1 + i - first]);
    }
    update(copy.vector);
    message.putModel(copied);
  }

  /** Adds what was packed to {@link #copied}, the same on both sides, and keeps it. */
  private void update(ParameterVector copy) {
    compressor.unpack(words, 1 + part, words[0], copied);
    copy.copyFrom(copied);
  }

  private int firstOf(int number) {
    int turns = (copied.length + part - 1) / part;
    return Math.floorMod(number, turns) * part;
  }

  private static PeerVectors.Kept copyOf(PeerVectors all, int learner, ParameterVector first) {
    boolean isNew = !all.has(learner);
    PeerVectors.Kept copy = all.of(learner);
    if (isNew) {
      copy.vector.copyFrom(first);
    }
    return copy;
  }

  @Override
  public void save(StateWriter out) {
    sent.save(out);
    heard.save(out);
  }

  @Override
  public void restore(StateReader in) {
    sent.restore(in);
    heard.restore(in);
  }

  @Override
  public void close() {
    sent.close();
    heard.close();
  }
}
