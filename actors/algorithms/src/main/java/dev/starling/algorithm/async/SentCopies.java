package dev.starling.algorithm.async;

import dev.starling.algorithm.SavedPart;
import dev.starling.algorithm.StateFields;
import dev.starling.algorithm.compress.Compressor;
import dev.starling.params.ParameterVector;

/**
 * Delta compression of models. Both ends of a link keep a copy x̂ of the sender's model. A message
 * carries the compressed difference, which both ends add to their copy:
 *
 * <pre>  q = C(x − x̂),   x̂ ← x̂ + q</pre>
 *
 * <p>The residual of C goes into the next difference (error feedback). Messages may be lost, so
 * each one also carries 1/{@value #TURNS} of the model uncompressed, round-robin. After that many
 * messages both copies agree again, whatever their initial state, so no handshake or retransmission
 * is needed. Each end initializes its copy from its own model.
 *
 * <p>Memory: two models per neighbour. The first word of a message is its sequence number. The
 * differences follow CHOCO-SGD (Koloskova, Stich and Jaggi), which assumes reliable delivery. Used
 * by one thread.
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

  /** Returns the size of a message in 32-bit words. */
  int words() {
    return words.length;
  }

  /** Compresses the model in {@code message} in place. */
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
   * Replaces the compressed words in {@code message} with the reconstructed model.
   *
   * @param own the receiver's θ, which initializes a new copy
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

  /**
   * Adds the decompressed difference to {@link #copied}, identically on both ends, and stores the
   * result in {@code copy}.
   */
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
  public void checkpoint(StateFields state) {
    sent.checkpoint(state);
    heard.checkpoint(state);
  }

  @Override
  public void close() {
    sent.close();
    heard.close();
  }
}
