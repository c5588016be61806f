package dev.starling.ops.web;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** The browsers that show a page. Used by any thread. */
final class Viewers {
  /** One that takes nothing for so long sleeps, or its machine does. */
  static final int TIMEOUT_SECONDS = 10;

  private final NanoClock clock;
  private final Set<Viewer> all = ConcurrentHashMap.newKeySet();

  Viewers(NanoClock clock) {
    this.clock = clock;
  }

  /** One more, until it is closed. */
  Viewer add() {
    Viewer viewer = new Viewer();
    all.add(viewer);
    return viewer;
  }

  /** With those that sleep: each holds a thread. */
  int count() {
    return all.size();
  }

  /** Whether one of them takes what it is sent. */
  boolean isAnyAwake() {
    long nowNs = clock.nanoTime();
    return all.stream().anyMatch(viewer -> viewer.isAwake(nowNs));
  }

  /** One browser. Its thread tells when it sends. */
  final class Viewer implements AutoCloseable {
    private volatile boolean isSending;
    private volatile long sinceNs;

    /** Something is about to be sent, which waits when the browser does not take it. */
    void beginToSend() {
      sinceNs = clock.nanoTime();
      isSending = true;
    }

    /** The browser has taken it. */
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
