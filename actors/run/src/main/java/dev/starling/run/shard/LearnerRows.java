package dev.starling.run.shard;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.HeapFullException;
import dev.starling.data.LoadProgress;
import dev.starling.data.RowLayout;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.TableScan;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The training rows of the learners that one node hosts. They are loaded on a thread of their own,
 * while other learners train. Learners that ask at about the same time share one pass over the
 * table. Thread-safe.
 */
public final class LearnerRows {
  private static final long GATHER_MS = 300;

  /** The heap that a node needs beside its rows. */
  private static final long RESERVED_BYTES = 48 << 20;

  /** A row's target, and its place in the order of an epoch. */
  private static final int EXTRA_VALUES = 2;

  /** A weight is read as a double, and kept as a float. */
  private static final int WEIGHT_VALUES = 3;

  private final TableScan scan;
  private final DataSchema schema;
  private final int learners;
  private final double meanRows;
  private final double meanWeight;
  private final Map<Integer, CompletableFuture<DataSet>> held = new ConcurrentHashMap<>();

  public LearnerRows(TableScan scan, TablePlan plan, int learners) {
    this.scan = scan;
    this.learners = learners;
    schema = plan.schema();
    meanWeight = plan.meanWeight();
    meanRows = (double) plan.trainingRows() / learners;
  }

  /** Starts to load a learner's rows, unless they are loaded or being loaded. Does not block. */
  public CompletableFuture<DataSet> load(int learner, LoadProgress progress) {
    CompletableFuture<DataSet> rows =
        held.computeIfAbsent(learner, any -> new CompletableFuture<>());
    if (!rows.isDone()) {
      CompletableFuture.delayedExecutor(GATHER_MS, TimeUnit.MILLISECONDS, LearnerRows::startThread)
          .execute(() -> loadWaiting(progress));
    }
    return rows;
  }

  private static void startThread(Runnable work) {
    Thread thread = new Thread(work, "starling-rows");
    thread.setDaemon(true);
    thread.start();
  }

  /** Frees the rows of a learner that has left this node. */
  public void release(int learner) {
    held.remove(learner);
  }

  private synchronized void loadWaiting(LoadProgress progress) {
    Map<Integer, CompletableFuture<DataSet>> waiting = new HashMap<>(held);
    waiting.values().removeIf(CompletableFuture::isDone);
    if (waiting.isEmpty()) {
      return;
    }
    try {
      requireHeapFor(held.size());
      DataSetBuilder[] read = progress.during(() -> read(waiting.keySet()));
      waiting.forEach((learner, rows) -> rows.complete(read[learner].build(meanWeight)));
    } catch (RuntimeException | OutOfMemoryError fault) {
      waiting.values().forEach(rows -> rows.completeExceptionally(fault));
    }
  }

  /** Refuses early, because a heap that runs full may end any thread of the node. */
  public void requireHeapFor(int hosted) {
    long bytes = bytes(hosted * meanRows, RowLayout.compact(schema).values(), meanWeight > 0);
    if (!fit(bytes, Runtime.getRuntime().maxMemory())) {
      throw HeapFullException.ofShare(hosted, learners, bytes);
    }
  }

  /** Returns the memory for training on rows with so many stored values each. */
  public static long bytes(double rows, int values, boolean areWeighted) {
    return (long)
        (rows * (values + EXTRA_VALUES + (areWeighted ? WEIGHT_VALUES : 0)) * Float.BYTES);
  }

  /** Returns whether a node with that heap can train on rows of this size. */
  public static boolean fit(long bytes, long heapBytes) {
    return HeapFullException.fits(bytes + RESERVED_BYTES, heapBytes);
  }

  private DataSetBuilder[] read(Set<Integer> wanted) {
    DataSetBuilder[] rows = new DataSetBuilder[learners];
    for (int learner : wanted) {
      rows[learner] =
          new DataSetBuilder(
              "the share of learner " + learner + " in " + scan.name(), schema, meanRows);
    }
    scan.read(
        schema,
        (line, set) ->
            set == StratifiedHoldOut.TRAIN ? rows[scan.lottery().learnerOf(line, learners)] : null);
    return rows;
  }
}
