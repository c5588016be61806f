package dev.starling.learning.external;

import dev.starling.learning.external.FragmentQueue.Field;
import dev.starling.params.Kernels;
import dev.starling.params.TensorSpans;
import java.nio.FloatBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * The trainer's side of a {@link SharedModel}, for parameters in a buffer of this JVM. Only {@link
 * #serveSnapshot} may be called by another thread than the trainer's.
 */
public final class BufferTrainer {
  private final SharedModel shared;
  private final FloatBuffer parameters;
  private final NanoClock clock;
  private final Lock lock = new ReentrantLock();
  private final float[] own = new float[SharedModel.BLOCK_LENGTH];
  private final float[] received = new float[SharedModel.BLOCK_LENGTH];

  /**
   * @param parameters the trainer's parameters, from index 0 to the limit; at most as long as θ
   * @param clock times the work on the queues
   */
  public BufferTrainer(SharedModel shared, FloatBuffer parameters, NanoClock clock) {
    this.shared = shared;
    this.parameters = parameters;
    this.clock = clock;
  }

  /** Applies the inbox to the parameters, and returns whether it held anything. */
  public boolean applyInbox() {
    return serve(HeaderWord.INBOX_POSTED, HeaderWord.INBOX_DONE, () -> true);
  }

  /** Copies the fragments that the node has asked for, and returns whether there were any. */
  public boolean serveOutbox() {
    return serve(HeaderWord.OUTBOX_POSTED, HeaderWord.OUTBOX_DONE, () -> true);
  }

  /** Serves the outbox if the node needs the whole model, which must not wait for a step. */
  public boolean serveSnapshot() {
    return serveSnapshot(() -> true);
  }

  /**
   * Serves a snapshot from parameters that the trainer may have replaced.
   *
   * @param isIntact tells whether the parameters are the member's own; asked around each copy
   */
  public boolean serveSnapshot(BooleanSupplier isIntact) {
    return shared.get(HeaderWord.SNAPSHOT_WANTED) != 0
        && isIntact.getAsBoolean()
        && serve(HeaderWord.OUTBOX_POSTED, HeaderWord.OUTBOX_DONE, isIntact);
  }

  /** Never waits for the other thread; the next call serves what is left. */
  private boolean serve(HeaderWord postedWord, HeaderWord doneWord, BooleanSupplier isIntact) {
    if (shared.get(postedWord) == shared.get(doneWord) || shared.isPaused() || !lock.tryLock()) {
      return false;
    }
    try {
      long beganNs = clock.nanoTime();
      long posted = shared.get(postedWord);
      for (long record = shared.get(doneWord); record < posted; record++) {
        if (doneWord == HeaderWord.INBOX_DONE) {
          apply(record);
        } else {
          copy(record);
        }
        if (!isIntact.getAsBoolean()) {
          break;
        }
        shared.set(doneWord, record + 1);
      }
      shared.add(HeaderWord.SERVING_NS, clock.nanoTime() - beganNs);
    } finally {
      lock.unlock();
    }
    return true;
  }

  private void apply(long record) {
    FragmentQueue queue = shared.inbox();
    int offset = queue.offset(record);
    int length = lengthOf(queue, record);
    for (int done = 0; done < length; done += own.length) {
      int count = Math.min(own.length, length - done);
      queue.values().copyTo(queue.position(record) + done, received, 0, count);
      if (queue.get(record, Field.KIND) == FragmentQueue.ADD) {
        parameters.get(offset + done, own, 0, count);
        addOwn(offset + done, count);
      }
      parameters.put(offset + done, received, 0, count);
    }
  }

  /**
   * A move was computed from earlier values, and could make a running variance negative. A variance
   * therefore loses at most half of its value.
   */
  private void addOwn(int offset, int count) {
    for (int i = 0; i < count; ) {
      boolean isVariance = shared.tensors().kindAt(offset + i) == TensorSpans.Kind.VARIANCE;
      for (int end = Math.min(count, shared.tensors().endAt(offset + i) - offset); i < end; i++) {
        received[i] = own[i] + (isVariance ? Math.max(received[i], -own[i] / 2) : received[i]);
      }
    }
  }

  private void copy(long record) {
    FragmentQueue queue = shared.outbox();
    queue.set(record, Field.STEPS, shared.get(HeaderWord.STEPS));
    queue.set(record, Field.APPLIED, shared.get(HeaderWord.INBOX_DONE));
    int length = lengthOf(queue, record);
    for (int done = 0; done < length; done += own.length) {
      int count = Math.min(own.length, length - done);
      parameters.get(queue.offset(record) + done, own, 0, count);
      queue.values().copyFrom(queue.position(record) + done, own, 0, count);
    }
    Kernels.clear(queue.values(), queue.position(record) + length, queue.count(record) - length);
  }

  /** Returns the values of a record that are no padding. */
  private int lengthOf(FragmentQueue queue, long record) {
    return Math.max(0, Math.min(queue.count(record), parameters.limit() - queue.offset(record)));
  }
}
