package dev.starling.cluster.group;

import dev.starling.learning.external.FragmentQueue;
import dev.starling.learning.external.FragmentQueue.Field;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.List;

/**
 * Serves the queues of a {@link SharedModel} on behalf of a client of the shared file's version 1,
 * so that the rest of the node knows only one kind of trainer. Such a client keeps θ in the file,
 * and applies an inbox of means M and per-block weights W as θ ← (1 − W)·θ + W·M. A move m becomes
 * a tiny weight and M = θ + m/W. Used by the lane's thread.
 */
final class Version1Trainer implements Runnable {
  /** The share of the client's latest step that a move undoes, besides adding itself. */
  private static final float MOVE_WEIGHT = 0x1p-10f;

  private static final int BLOCK = SharedModel.BLOCK_LENGTH;

  /** The byte offset of the word that names the inbox to fill. */
  private static final int ACTIVE = 13 * Long.BYTES;

  /** The byte offset of the two words that are nonzero while an inbox holds something. */
  private static final int FILLED = 16 * Long.BYTES;

  private final SharedModel shared;
  private final FileChannel channel;
  private final ParameterVector theta;
  private final List<ParameterVector> means;
  private final List<ParameterVector> weights;
  private final ParameterView view = new ParameterView();

  /** The records of the queue that have been written to the client's inboxes. */
  private long forwarded;

  /**
   * @param shared has the file's header, and new queues
   * @param channel the lock of byte i guards inbox i
   */
  Version1Trainer(
      SharedModel shared,
      FileChannel channel,
      ParameterVector theta,
      List<ParameterVector> means,
      List<ParameterVector> weights) {
    this.shared = shared;
    this.channel = channel;
    this.theta = theta;
    this.means = means;
    this.weights = weights;
    // The queues of an earlier node have gone with that node.
    shared.set(HeaderWord.INBOX_DONE, 0);
    shared.set(HeaderWord.INBOX_POSTED, 0);
    shared.set(HeaderWord.OUTBOX_DONE, 0);
    shared.set(HeaderWord.OUTBOX_POSTED, 0);
  }

  @Override
  public void run() {
    int box = isFilled(0) ? 0 : isFilled(1) ? 1 : (int) shared.header().getLongVolatile(ACTIVE) & 1;
    boolean hasWork =
        shared.get(HeaderWord.OUTBOX_DONE) < shared.get(HeaderWord.OUTBOX_POSTED)
            || (shared.get(HeaderWord.INBOX_DONE) < shared.get(HeaderWord.INBOX_POSTED)
                && !isFilled(box));
    if (!hasWork || shared.isPaused()) {
      return;
    }
    // Under the lock, θ contains either all of the inbox or none of it.
    try (FileLock lock = channel.tryLock(box, 1, false)) {
      if (lock != null) {
        serve(box);
      }
    } catch (IOException fault) {
      throw new UncheckedIOException("the shared file cannot be locked", fault);
    }
  }

  private void serve(int box) {
    long pauses = shared.get(HeaderWord.PAUSES);
    if (!isFilled(box)) {
      shared.set(HeaderWord.INBOX_DONE, forwarded);
    }
    long read = shared.get(HeaderWord.OUTBOX_POSTED);
    for (long record = shared.get(HeaderWord.OUTBOX_DONE); record < read; record++) {
      copy(record);
    }
    long posted = shared.get(HeaderWord.INBOX_POSTED);
    boolean forwards = !isFilled(box) && forwarded < posted;
    if (forwards) {
      weights.get(box).fill(0);
      for (long record = forwarded; record < posted; record++) {
        forward(record, means.get(box), weights.get(box));
      }
    }
    // A client may swap other weights into θ as soon as it has paused.
    VarHandle.acquireFence();
    if (pauses % 2 == 0 && shared.get(HeaderWord.PAUSES) == pauses) {
      shared.set(HeaderWord.OUTBOX_DONE, read);
      if (forwards) {
        forwarded = posted;
        shared.header().putLongVolatile(FILLED + box * Long.BYTES, 1);
      }
    }
  }

  private void copy(long record) {
    FragmentQueue queue = shared.outbox();
    queue.set(record, Field.STEPS, shared.get(HeaderWord.STEPS));
    queue.set(record, Field.APPLIED, shared.get(HeaderWord.INBOX_DONE));
    view.wrap(theta, queue.offset(record), queue.count(record));
    queue.values().copyFrom(queue.position(record), view);
  }

  private void forward(long record, ParameterVector mean, ParameterVector weight) {
    FragmentQueue queue = shared.inbox();
    boolean isMove = queue.get(record, Field.KIND) == FragmentQueue.ADD;
    for (int done = 0; done < queue.count(record); ) {
      int at = queue.offset(record) + done;
      int block = at / BLOCK;
      int count = Math.min(BLOCK - at % BLOCK, queue.count(record) - done);
      if (weight.get(block) == 0) {
        mean.copyFrom(block * BLOCK, view.wrap(theta, block * BLOCK, BLOCK));
        eraseNonFinite(mean, block);
        weight.set(block, isMove ? MOVE_WEIGHT : 1);
      } else if (!isMove && weight.get(block) < 1) {
        // The rest of the block keeps its values, with the moves so far.
        Kernels.mix(mean, block * BLOCK, view.wrap(theta, block * BLOCK, BLOCK), 1 - MOVE_WEIGHT);
        eraseNonFinite(mean, block);
        weight.set(block, 1);
      }
      view.wrap(queue.values(), queue.position(record) + done, count);
      if (isMove) {
        Kernels.axpy(1 / weight.get(block), view, mean, at);
      } else {
        mean.copyFrom(at, view);
      }
      done += count;
    }
  }

  /** A NaN that stays in an inbox would return to θ, because the client computes 0·M too. */
  private void eraseNonFinite(ParameterVector mean, int block) {
    if (!Kernels.isSane(view.wrap(mean, block * BLOCK, BLOCK), Float.MAX_VALUE)) {
      for (int i = block * BLOCK; i < (block + 1) * BLOCK; i++) {
        mean.set(i, Float.isFinite(mean.get(i)) ? mean.get(i) : 0);
      }
    }
  }

  private boolean isFilled(int box) {
    return shared.header().getLongVolatile(FILLED + box * Long.BYTES) != 0;
  }
}
