package dev.starling.checkpoint;

import dev.starling.platform.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;

/**
 * Performs a node's checkpoint I/O on one background thread, so that callers never block on the
 * disk. Pending images are bounded and their buffers pooled; a caller that finds the queue full
 * retries later. All methods may be called from any thread. The I/O thread exits when idle.
 */
public final class CheckpointQueue {
  /** Maximum number of images being filled or waiting to be written. */
  public static final int MAX_WAITING = 8;

  private static final long IDLE_SECONDS = 2;

  private final CheckpointFiles store;
  private final Consumer<String> onFirstFailure;
  private final Executor disk;
  private final Semaphore room = new Semaphore(MAX_WAITING);
  private final ConcurrentLinkedQueue<CheckpointImage> idle = new ConcurrentLinkedQueue<>();
  private final AtomicLong failed = new AtomicLong();
  private final NanoClock clock;
  private volatile long lastWriteNs;
  private boolean failureReported;

  /** Creates a queue with its own I/O thread. */
  public static CheckpointQueue start(
      CheckpointFiles store, Consumer<String> onFirstFailure, NanoClock clock) {
    ThreadPoolExecutor thread =
        new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    thread.setThreadFactory(Daemons.named("checkpoints"));
    thread.allowCoreThreadTimeOut(true);
    return new CheckpointQueue(store, onFirstFailure, thread, clock);
  }

  /**
   * Creates a queue on the given executor.
   *
   * @param onFirstFailure receives a one-line message for the first failed save only
   * @param disk must run tasks sequentially
   */
  CheckpointQueue(
      CheckpointFiles store, Consumer<String> onFirstFailure, Executor disk, NanoClock clock) {
    this.clock = clock;
    this.store = store;
    this.onFirstFailure = onFirstFailure;
    this.disk = disk;
  }

  /**
   * Fills an image and queues it for saving, unless the queue is full.
   *
   * @param image called before this method returns to fill the image, starting with {@link
   *     CheckpointImage#begin}
   * @return the image's size in bytes; 0 if the queue is full, in which case {@code image} is not
   *     called
   */
  public int trySave(Consumer<CheckpointImage> image) {
    if (!room.tryAcquire()) {
      return 0;
    }
    CheckpointImage writer = idle.poll();
    CheckpointImage filled = writer == null ? new CheckpointImage() : writer;
    ByteBuffer bytes;
    try {
      image.accept(filled);
      bytes = filled.finish();
    } catch (RuntimeException | Error fault) {
      room.release();
      throw fault;
    }
    disk.execute(() -> {
      save(bytes);
      idle.add(filled);
      room.release();
    });
    return bytes.remaining();
  }

  /**
   * Fills an image and queues it even if the queue is full. For a departing learner, whose freed
   * memory offsets the image's.
   *
   * @return completes on the I/O thread once the image is durable or the save has failed
   */
  public CompletionStage<Void> saveLast(Consumer<CheckpointImage> image) {
    CheckpointImage writer = new CheckpointImage();
    image.accept(writer);
    ByteBuffer bytes = writer.finish();
    return CompletableFuture.runAsync(() -> save(bytes), disk);
  }

  /** Finds a learner's newest checkpoint after all earlier saves have finished. */
  public CompletionStage<CheckpointFiles.Found> find(int learner) {
    CompletableFuture<CheckpointFiles.Found> answer = new CompletableFuture<>();
    disk.execute(() -> {
      try {
        answer.complete(store.newest(learner));
      } catch (IOException | RuntimeException fault) {
        answer.completeExceptionally(fault);
      }
    });
    return answer;
  }

  /** Returns a stage that completes once all earlier requests have finished. */
  public CompletionStage<Void> flush() {
    return CompletableFuture.runAsync(() -> {}, disk);
  }

  /** Returns the number of failed saves since the last call. */
  public long takeFailed() {
    return failed.getAndSet(0);
  }

  /** Returns how long the latest save took on the I/O thread; 0 before the first. */
  public long lastWriteNs() {
    return lastWriteNs;
  }

  private void save(ByteBuffer image) {
    long startNs = clock.nanoTime();
    try {
      store.save(image);
      lastWriteNs = clock.nanoTime() - startNs;
    } catch (IOException | RuntimeException fault) {
      failed.incrementAndGet();
      if (!failureReported) {
        failureReported = true;
        onFirstFailure.accept(fault.toString());
      }
    }
  }
}
