package dev.starling.ops.web;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** Tracks the browsers connected to a live page. Thread-safe. */
final class Viewers {
  /** A viewer whose write blocks for this long is presumed suspended, or its machine is. */
  static final int TIMEOUT_SECONDS = 10;

  private final NanoClock clock;
  private final Set<Viewer> all = ConcurrentHashMap.newKeySet();

  Viewers(NanoClock clock) {
    this.clock = clock;
  }

  /** Registers a viewer until it is closed. */
  Viewer add() {
    Viewer viewer = new Viewer();
    all.add(viewer);
    return viewer;
  }

  /** Returns the number of viewers, including suspended ones, since each holds a thread. */
  int count() {
    return all.size();
  }

  /** Returns whether any viewer is still consuming events. */
  boolean isAnyAwake() {
    long nowNs = clock.nanoTime();
    return all.stream().anyMatch(viewer -> viewer.isAwake(nowNs));
  }

  /** One connected browser. Its serving thread marks the start and end of each write. */
  final class Viewer implements AutoCloseable {
    private volatile boolean isSending;
    private volatile long sinceNs;

    /** Marks the start of a write, which blocks if the browser does not read. */
    void beginToSend() {
      sinceNs = clock.nanoTime();
      isSending = true;
    }

    /** Marks the end of the write. */
    void endSending() {
      isSending = false;
    }

    private boolean isAwake(long nowNs) {
      return !isSending || nowNs - sinceNs < TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    }

    @Override
    public void close() {
      all.remove(this);
    }
  }
}
