package dev.starling.learning.external;

import dev.starling.params.ParameterVector;
import java.nio.ByteBuffer;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A single-producer, single-consumer queue of fragments of θ, in memory that a node and its trainer
 * share. The node posts records, and the trainer serves them in order; two words of the header
 * count both. The package {@code dev.starling.ops.member} specifies the layout.
 *
 * @param records a ring of records of {@value #RECORD_BYTES} bytes
 * @param values a ring of the records' values; each record's values are contiguous
 */
public record FragmentQueue(AtomicBuffer records, ParameterVector values) {
  public static final int RECORD_BYTES = 64;

  /** The kind of an inbox record whose values the trainer adds. */
  public static final int ADD = 0;

  /** The kind of an inbox record whose values replace the trainer's. */
  public static final int SET = 1;

  /** The kind of an outbox record that asks for the values that the trainer gossips. */
  public static final int GOSSIPED = 0;

  /** The kind of an outbox record that asks for the weights, without an outer gain. */
  public static final int WEIGHTS = 1;

  /** Even the smallest frames of a full queue get a record each. */
  private static final int VALUES_PER_SLOT = 256;

  private static final int MIN_SLOTS = 64;

  /** The 64-bit words of a record. */
  public enum Field {
    /** The index in θ of the first value. */
    OFFSET(0),
    COUNT(1),
    /** The index in {@link #values} of the first value. */
    POSITION(2),
    /**
     * In the inbox: {@link #ADD} or {@link #SET}. In the outbox, until it is served: {@link
     * #GOSSIPED} or {@link #WEIGHTS}.
     */
    KIND(3),
    /** In the outbox: the trainer's steps when it copied the values. */
    STEPS(3),
    /** In the outbox: the records of the inbox that the values contain. */
    APPLIED(4);

    private final int index;

    Field(int index) {
      this.index = index;
    }
  }

  /** Returns the number of records of a queue with room for {@code capacity} values. */
  public static int slotsFor(int capacity) {
    return Math.max(MIN_SLOTS, capacity / VALUES_PER_SLOT);
  }

  /** Allocates a queue for a trainer in this JVM. */
  public static FragmentQueue allocate(int capacity) {
    return new FragmentQueue(
        new UnsafeBuffer(ByteBuffer.allocate(slotsFor(capacity) * RECORD_BYTES)),
        ParameterVector.allocate(capacity));
  }

  public int slots() {
    return records.capacity() / RECORD_BYTES;
  }

  public long get(long record, Field field) {
    return records.getLong(indexOf(record, field));
  }

  public void set(long record, Field field, long value) {
    records.putLong(indexOf(record, field), value);
  }

  public int offset(long record) {
    return (int) get(record, Field.OFFSET);
  }

  public int count(long record) {
    return (int) get(record, Field.COUNT);
  }

  public int position(long record) {
    return (int) get(record, Field.POSITION);
  }

  private int indexOf(long record, Field field) {
    return (int) (record % slots()) * RECORD_BYTES + field.index * Long.BYTES;
  }
}
