package dev.starling.learning.external;

import dev.starling.learning.external.FragmentQueue.Field;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.util.Arrays;

/**
 * The node's copy of a model that lives in its trainer's memory. The node reads fragments on demand
 * through the outbox, and changes them through the inbox, so the trainer's work follows the traffic
 * and not the size of the model.
 *
 * <p>Each block of the copy equals the trainer's block at some step, plus every move since, whether
 * or not the trainer has applied that move yet. An exchange therefore never sees the same
 * difference twice.
 *
 * <p>A trainer with an {@link HeaderWord#OUTER_GAIN} gossips an extrapolation of its weights, which
 * is a poor model. For a newcomer or a consensus, {@link #holdWeights} fills the copy with the
 * weights instead. Used by the node's thread.
 */
public final class ModelMirror implements AutoCloseable {
  /** The result of {@link #stepsAt} for values that have not been read. */
  public static final long UNREAD = -1;

  private static final int BLOCK = SharedModel.BLOCK_LENGTH;

  /** The values that are taken at a time, so that their comparison stays in the cache. */
  private static final int CHUNK = 16 * BLOCK;

  private final SharedModel shared;
  private final DivergenceGuard guard;
  private final ParameterVector theta;
  private final JumpDetector jumps;

  /** A chunk of the copy as it was before a read, and then its change. */
  private final ParameterVector earlier;

  private final int length;
  private final QueueWriter inbox;
  private final QueueWriter outbox;
  private final ParameterView view = new ParameterView();
  private final ParameterView part = new ParameterView();

  /** By block: the trainer's steps when the block was last read. */
  private final long[] readSteps;

  /** By block: the number of outbox records after which the block's latest read has returned. */
  private final long[] readEnd;

  /** The values of outbox records before this one are ignored. */
  private long firstValidRead;

  /** The steps at which the first part of a block was read, if two records share that block. */
  private long splitSteps = UNREAD;

  private long snapshotsBegun;
  private long snapshotsDone;
  private int snapshotOffset;
  private long snapshotEnd;
  private boolean isSuspect;

  /** The ticket of the snapshot that {@link #holdWeights} has begun; 0 once they are released. */
  private long weightsSnapshot;

  /** Whether the copy was overwritten, and {@link #store} has not begun to hand it over. */
  private boolean isDirty;

  private int storeOffset;

  /** The trainer's steps when the store in progress began; {@link #UNREAD} if there is none. */
  private long storeSteps;

  ModelMirror(SharedModel shared, DivergenceGuard guard) {
    this.shared = shared;
    this.guard = guard;
    length = shared.shape().length();
    readSteps = new long[shared.shape().blocks()];
    readEnd = new long[readSteps.length];
    theta = ParameterVector.allocate(readSteps.length * BLOCK);
    jumps = new JumpDetector(shared);
    earlier = ParameterVector.allocate(Math.min(CHUNK, length));
    inbox = writerOf(shared.inbox(), HeaderWord.INBOX_POSTED, HeaderWord.INBOX_DONE);
    outbox = writerOf(shared.outbox(), HeaderWord.OUTBOX_POSTED, HeaderWord.OUTBOX_DONE);
    cancelReads();
    forget();
  }

  private QueueWriter writerOf(FragmentQueue queue, HeaderWord posted, HeaderWord done) {
    return new QueueWriter(queue, shared, posted, shared.get(done));
  }

  /** Returns the copy, padded with zeros to whole blocks. */
  public ParameterVector parameters() {
    return theta;
  }

  /** Returns the detector that examines every read. */
  public JumpDetector jumps() {
    return jumps;
  }

  /** Takes the fragments that the trainer has read. */
  void collect() {
    // In this order, every move that a returned fragment lacks is still in the inbox.
    long applied = shared.get(HeaderWord.INBOX_DONE);
    long served = Math.min(shared.get(HeaderWord.OUTBOX_DONE), outbox.written());
    long first = Math.max(firstValidRead, outbox.released());
    for (long record = first; record < served; record++) {
      take(record);
    }
    outbox.release(served);
    inbox.release(applied);
    if (isTakingSnapshot() && snapshotOffset == length && served >= snapshotEnd) {
      endSnapshot();
    }
  }

  /** Continues a snapshot or a store, and shows all new records to the trainer. */
  public void flush() {
    if (isTakingSnapshot() && snapshotOffset < length) {
      snapshotOffset = read(snapshotOffset, length);
      snapshotEnd = outbox.written();
    }
    int count = Math.min(length - storeOffset, inbox.free());
    if (count > 0) {
      enqueue(storeOffset, view.wrap(theta, storeOffset, count), FragmentQueue.SET);
      storeOffset += count;
    }
    inbox.post();
    outbox.post();
  }

  /** Returns the trainer's steps at the oldest of these values, or {@link #UNREAD}. */
  public long stepsAt(int offset, int count) {
    long oldest = Long.MAX_VALUE;
    for (int block = offset / BLOCK; block * BLOCK < offset + count; block++) {
      oldest = Math.min(oldest, readSteps[block]);
    }
    return oldest;
  }

  /** Asks the trainer for those of the mixed values that are older than {@code steps}. */
  public void prefetch(int offset, int count, long steps) {
    for (int block = offset / BLOCK; block * BLOCK < offset + count; block++) {
      if (readSteps[block] < steps && readEnd[block] <= outbox.released()) {
        int end = Math.min(shared.shape().mixedLength(), (block + 1) * BLOCK);
        if (read(block * BLOCK, end) < end) {
          return;
        }
      }
    }
  }

  /** Returns the number of values that {@link #add} can take now. */
  public int room() {
    return inbox.free();
  }

  /** Adds a move to the model, and returns false if the inbox has no room for it. */
  public boolean add(int offset, ParameterView move) {
    if (move.length() > inbox.free()) {
      return false;
    }
    enqueue(offset, move, FragmentQueue.ADD);
    Kernels.axpy(1, move, theta, offset);
    jumps.onMove(move);
    return true;
  }

  /** Returns a mark for {@link #hasApplied}, which stands for all moves so far. */
  public long mark() {
    return inbox.written();
  }

  public boolean hasApplied(long mark) {
    return inbox.released() >= mark;
  }

  /** Begins to read the whole model anew, and returns a ticket for {@link #hasSnapshot}. */
  public long beginSnapshot() {
    snapshotOffset = 0;
    shared.set(HeaderWord.SNAPSHOT_WANTED, 1);
    return ++snapshotsBegun;
  }

  /** Returns the ticket of the snapshot in progress, or begins one. */
  public long joinSnapshot() {
    return isTakingSnapshot() ? snapshotsBegun : beginSnapshot();
  }

  public boolean hasSnapshot(long ticket) {
    return snapshotsDone >= ticket;
  }

  public boolean isTakingSnapshot() {
    return snapshotsDone < snapshotsBegun;
  }

  /**
   * Makes a copy that has had a snapshot hold the trainer's weights, and returns whether it does
   * yet. Without an outer gain, there is nothing to do.
   */
  public boolean holdWeights() {
    if (shared.get(HeaderWord.OUTER_GAIN) != 0 && !isHoldingWeights()) {
      dropValues();
      weightsSnapshot = beginSnapshot();
    }
    return hasSnapshot(weightsSnapshot);
  }

  /** Whether the copy differs from what the trainer gossips, and so must not be exchanged. */
  public boolean isHoldingWeights() {
    return weightsSnapshot != 0;
  }

  /** Ends {@link #holdWeights}. */
  public void releaseWeights() {
    if (isHoldingWeights()) {
      weightsSnapshot = 0;
      dropValues();
    }
  }

  /** Keeps the weights and their extrapolation from being combined, or compared as a jump. */
  private void dropValues() {
    ignorePostedReads();
    snapshotOffset = 0;
    Arrays.fill(readSteps, UNREAD);
    jumps.onSwitched();
  }

  /** Whether a fragment that was read since the last snapshot looked diverged. */
  public boolean isSuspect() {
    return isSuspect;
  }

  /**
   * Overwrites a block of the copy alone: θ ← (1 − weight)·θ + weight·values. Values that are only
   * copied take no other weight than 1.
   */
  void mix(int block, ParameterView values, float weight) {
    if (weight == 1) {
      // Mixing would keep a NaN.
      theta.copyFrom(block * BLOCK, values);
    } else if (block * BLOCK < shared.shape().mixedLength()) {
      int count = Math.min(BLOCK, shared.shape().mixedLength() - block * BLOCK);
      Kernels.mix(theta, block * BLOCK, part.wrap(values, 0, count), weight);
    }
    jumps.onOverwritten(block);
    markDirty();
  }

  /** Makes the next {@link #store} hand over the whole copy. */
  public void markDirty() {
    isDirty = true;
    storeOffset = length;
  }

  /** Replaces the trainer's model with the copy if they differ; returns whether that is done. */
  public boolean store() {
    if (isDirty) {
      isDirty = false;
      storeOffset = 0;
      storeSteps = shared.get(HeaderWord.STEPS);
    }
    boolean isStored = storeOffset == length && hasApplied(mark());
    if (isStored && storeSteps != UNREAD) {
      jumps.onStored(storeSteps);
      storeSteps = UNREAD;
    }
    return isStored;
  }

  /** Drops the reads and the snapshot in progress, which would overwrite the copy. */
  void cancelReads() {
    ignorePostedReads();
    endSnapshot();
  }

  private void ignorePostedReads() {
    // A later read must not join a cancelled record.
    outbox.post();
    firstValidRead = outbox.written();
    splitSteps = UNREAD;
  }

  /** Declares the copy out of date, and ends a store. */
  public void forget() {
    Arrays.fill(readSteps, UNREAD);
    isDirty = false;
    storeOffset = length;
    storeSteps = UNREAD;
  }

  @Override
  public void close() {
    theta.close();
    earlier.close();
  }

  private void endSnapshot() {
    snapshotsDone = snapshotsBegun;
    isSuspect = false;
    shared.set(HeaderWord.SNAPSHOT_WANTED, 0);
  }

  /** Asks for whole blocks as far as the outbox has room, and returns where it stopped. */
  private int read(int from, int to) {
    int kind = isHoldingWeights() ? FragmentQueue.WEIGHTS : FragmentQueue.GOSSIPED;
    int offset = from;
    while (offset < to && Math.min(BLOCK, to - offset) <= outbox.free()) {
      int block = offset / BLOCK;
      int end = Math.min(to, offset + BLOCK);
      while (offset < end) {
        offset += outbox.append(offset, end - offset, kind);
      }
      readEnd[block] = outbox.written();
    }
    return offset;
  }

  private void take(long record) {
    FragmentQueue queue = shared.outbox();
    int from = queue.offset(record);
    int to = from + queue.count(record);
    long applied = Math.max(inbox.released(), queue.get(record, Field.APPLIED));
    long steps = queue.get(record, Field.STEPS);
    for (int start = from; start < to; ) {
      int end = Math.min(to, start - start % BLOCK + CHUNK);
      earlier.copyFrom(0, view.wrap(theta, start, end - start));
      view.wrap(queue.values(), queue.position(record) + start - from, end - start);
      isSuspect |= !guard.isSane(start, view);
      theta.copyFrom(start, view);
      for (long later = applied; later < inbox.written(); later++) {
        replay(later, start, end);
      }
      compare(start, end, steps);
      start = end;
    }
    boolean isSplit = to % BLOCK != 0 && to != length && to != shared.shape().mixedLength();
    int endBlock = isSplit ? to / BLOCK : (to + BLOCK - 1) / BLOCK;
    for (int block = from / BLOCK; block < endBlock; block++) {
      readSteps[block] = block * BLOCK < from ? splitSteps : steps;
    }
    splitSteps = steps;
  }

  /** Shows the {@link JumpDetector} how the trainer has changed the mixed values of a chunk. */
  private void compare(int from, int to, long steps) {
    int mixed = shared.shape().mixedLength();
    for (int start = from; start < Math.min(to, mixed); ) {
      int blockEnd = Math.min(mixed, start - start % BLOCK + BLOCK);
      int count = Math.min(to, blockEnd) - start;
      double squaredSize = Kernels.squaredNorm(part.wrap(earlier, start - from, count));
      Kernels.axpy(-1, view.wrap(theta, start, count), earlier, start - from);
      jumps.onRead(start / BLOCK, steps, squaredSize, Kernels.squaredNorm(part), blockEnd <= to);
      start += count;
    }
  }

  /** Applies to θ[from…to) an inbox record that the trainer had not yet applied. */
  private void replay(long record, int from, int to) {
    FragmentQueue queue = shared.inbox();
    int start = Math.max(from, queue.offset(record));
    int end = Math.min(to, queue.offset(record) + queue.count(record));
    if (start < end) {
      view.wrap(queue.values(), queue.position(record) + start - queue.offset(record), end - start);
      if (queue.get(record, Field.KIND) != FragmentQueue.ADD) {
        theta.copyFrom(start, view);
      } else if (!isHoldingWeights()) {
        Kernels.axpy(1, view, theta, start);
      }
    }
  }

  private void enqueue(int offset, ParameterView values, int kind) {
    for (int done = 0; done < values.length(); ) {
      int taken = inbox.append(offset + done, values.length() - done, kind);
      shared.inbox().values().copyFrom(inbox.head() - taken, part.wrap(values, done, taken));
      done += taken;
    }
  }
}
