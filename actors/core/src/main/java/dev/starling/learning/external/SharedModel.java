package dev.starling.learning.external;

import dev.starling.params.ParameterVector;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory that a trainer and its node share: a header of {@link HeaderWord}s, θ, and two
 * inboxes, each with one weight per block of {@value #BLOCK_LENGTH} parameters. Any thread may
 * access the header. The memory is released when this object becomes unreachable, so that neither
 * side can outlive it.
 *
 * @param parameters θ, padded with zeros to whole blocks
 * @param inboxes two vectors of the length of θ
 * @param weights two vectors with one value per block
 */
public record SharedModel(
    AtomicBuffer header,
    ParameterVector parameters,
    List<ParameterVector> inboxes,
    List<ParameterVector> weights,
    InboxLocks locks) {
  public static final int HEADER_BYTES = 4096;
  public static final int BLOCK_LENGTH = 4096;

  /** Allocates the memory for a trainer in this JVM. */
  public static SharedModel allocate(TensorLayout layout) {
    int blocks = layout.blocks();
    int length = blocks * BLOCK_LENGTH;
    SharedModel model =
        new SharedModel(
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(HEADER_BYTES, Long.BYTES)),
            ParameterVector.allocate(length),
            List.of(ParameterVector.allocate(length), ParameterVector.allocate(length)),
            List.of(ParameterVector.allocate(blocks), ParameterVector.allocate(blocks)),
            InboxLocks.inProcess());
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

  /** Whether the trainer may have swapped other weights into θ, which must not be sent. */
  public boolean isPaused() {
    return (get(HeaderWord.PAUSES) & 1) != 0;
  }

  /** Returns the length of the longest chain of steps, of any members, that has led to θ. */
  public long modelAge() {
    return get(HeaderWord.INHERITED_AGE) + get(HeaderWord.STEPS);
  }

  boolean isFilled(int box) {
    return get(HeaderWord.filled(box)) != 0;
  }

  int activeBox() {
    return (int) (get(HeaderWord.ACTIVE) & 1);
  }
}
