package dev.starling.timeline;

import org.agrona.concurrent.NanoClock;

/**
 * Turns what a thread says of itself into spans that follow each other and never overlap. What goes
 * on without a pause is one span, however often it is said: an idle thread says so 10,000 times a
 * second. Where nobody listens a call is one comparison. Used by that thread.
 */
public final class Track {
  /** A pause shorter than this is none, and a remainder shorter than this is left blank. */
  static final long SHORTEST_NS = 2_000;

  private final Timeline timeline;
  private final boolean on;
  private final int thread;
  private final NanoClock clock;

  /** What the thread has said that it does now. */
  private long doing = Span.UNTOLD;

  /** Up to when it is known what it did. */
  private long toldNs;

  private long last = Span.UNTOLD;
  private long lastFromNs;
  private long lastUntilNs;

  public Track(Timeline timeline, int thread, NanoClock clock) {
    this.timeline = timeline;
    this.on = timeline != Timeline.NONE;
    this.thread = thread;
    this.clock = clock;
  }

  /** A run begins for this thread. */
  public void begin(long run) {
    if (on) {
      timeline.begin(run);
    }
  }

  /** Of the time before {@code nowNs} nothing is told. */
  public void start(long nowNs) {
    toldNs = nowNs;
  }

  /**
   * From now on the thread does {@code occupation}.
   *
   * @param learner and {@code peer} as for {@link Span#of}
   * @return what it did before, for {@link #turnBack}
   */
  public long turnTo(Occupation occupation, int learner, int peer) {
    if (!on) {
      return Span.UNTOLD;
    }
    long before = doing;
    tell(before, clock.nanoTime());
    doing = Span.of(occupation, learner, peer);
    return before;
  }

  /** What was begun last is over, and the thread goes on with what it did before. */
  public void turnBack(long before) {
    if (on) {
      tell(doing, clock.nanoTime());
      doing = before;
    }
  }

  /** What is not told otherwise of the time up to {@code nowNs} went into {@code occupation}. */
  public void fill(Occupation occupation, long nowNs) {
    if (on && doing == Span.UNTOLD) {
      tell(nowNs - toldNs < SHORTEST_NS ? Span.UNTOLD : Span.of(occupation), nowNs);
    }
  }

  /** Hands on what may go on still. */
  public void flush() {
    if (last != Span.UNTOLD) {
      timeline.add(thread, last, lastFromNs, lastUntilNs);
      last = Span.UNTOLD;
    }
  }

  private void tell(long what, long nowNs) {
    long fromNs = toldNs;
    toldNs = nowNs;
    if (what == Span.UNTOLD) {
      return;
    }
    if (what != last || fromNs - lastUntilNs >= SHORTEST_NS) {
      flush();
      last = what;
      lastFromNs = fromNs;
    }
    lastUntilNs = nowNs;
  }
}
