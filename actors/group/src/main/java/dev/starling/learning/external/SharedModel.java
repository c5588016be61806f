package dev.starling.learning.external;

import dev.starling.params.TensorSpans;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory that a trainer and its node share: a header of {@link HeaderWord}s, and two queues
 * through which fragments of the model pass. The model θ itself stays with the trainer. Any thread
 * may access the header. The memory is released when this object becomes unreachable, so that
 * neither side can outlive it.
 *
 * @param inbox moves and models for the trainer
 * @param outbox fragments that the node has asked for
 */
public record SharedModel(
    AtomicBuffer header,
    ModelShape shape,
    TensorSpans tensors,
    FragmentQueue inbox,
    FragmentQueue outbox) {
  public static final int HEADER_BYTES = 4096;

  /** The unit in which the node reads θ, in values. */
  public static final int BLOCK_LENGTH = 4096;

  private static final int AWAITED_OFFSET = 2048;
  private static final int AWAITED_BYTES = 1024;

  /** Allocates the memory for a trainer in this JVM. */
  public static SharedModel allocate(TensorLayout layout) {
    return allocate(layout, layout.spans());
  }

  /** Allocates the memory for a trainer in this JVM whose tensors lie at other offsets. */
  public static SharedModel allocate(TensorLayout layout, TensorSpans tensors) {
    ModelShape shape = layout.shape();
    SharedModel model =
        new SharedModel(
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(HEADER_BYTES, Long.BYTES)),
            shape,
            tensors,
            FragmentQueue.allocate(shape.inboxCapacity()),
            FragmentQueue.allocate(shape.outboxCapacity()));
    model.initialise(layout);
    return model;
  }

  /** Sets the words of a new header that do not start at 0. */
  public void initialise(TensorLayout layout) {
    set(HeaderWord.LAYOUT, layout.hash());
    setDouble(HeaderWord.LOSS, Double.NaN);
    set(HeaderWord.STEP_LIMIT, Long.MAX_VALUE);
    set(HeaderWord.RANK_SIZE, 1);
    set(HeaderWord.BITS, Float.SIZE);
  }

  public long get(HeaderWord word) {
    return header.getLongVolatile(word.index() * Long.BYTES);
  }

  public void set(HeaderWord word, long value) {
    header.putLongVolatile(word.index() * Long.BYTES, value);
  }

  /** Adds to a word. Not atomic: only the word's writer may call this. */
  public void add(HeaderWord word, long amount) {
    set(word, get(word) + amount);
  }

  public double getDouble(HeaderWord word) {
    return Double.longBitsToDouble(get(word));
  }

  public void setDouble(HeaderWord word, double value) {
    set(word, Double.doubleToRawLongBits(value));
  }

  /** Writes the text that names the members for which a consensus waits; cuts a long one off. */
  public void setAwaited(String members) {
    byte[] text = Arrays.copyOf(members.getBytes(StandardCharsets.US_ASCII), AWAITED_BYTES);
    header.putBytes(AWAITED_OFFSET, text);
  }

  /** Returns the text of {@link #setAwaited}, which a concurrent write may garble. */
  public String awaited() {
    return header.getStringWithoutLengthAscii(AWAITED_OFFSET, AWAITED_BYTES).trim();
  }

  /** Whether the trainer may have swapped other weights into θ, which must not be sent. */
  public boolean isPaused() {
    return (get(HeaderWord.PAUSES) & 1) != 0;
  }

  /** Whether this member should save the last consensus, or after further steps a checkpoint. */
  public boolean isSaver() {
    return get(isResting() ? HeaderWord.CONSENSUS_SAVER : HeaderWord.SAVER) != 0;
  }

  /** Whether the trainer has made no step since its last consensus. */
  public boolean isResting() {
    return get(HeaderWord.RESTING_UNTIL) > get(HeaderWord.STEPS);
  }

  /**
   * Returns the members' mean count at this member's step 0, as found at the join or as resumed.
   */
  public long stepsBefore() {
    return Math.max(get(HeaderWord.STEPS_BEFORE), get(HeaderWord.RESUMED_PROGRESS));
  }

  /** Returns the length of the longest chain of steps, of any members, that has led to θ. */
  public long modelAge() {
    return get(HeaderWord.INHERITED_AGE) + get(HeaderWord.STEPS);
  }
}
