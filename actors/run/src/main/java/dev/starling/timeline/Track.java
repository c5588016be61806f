package dev.starling.timeline;

import org.agrona.concurrent.NanoClock;

/**
 * Turns one thread's activity reports into consecutive, non-overlapping spans. Repeated reports of
 * the same activity are coalesced, because an idle thread reports 10,000 times per second. With
 * tracing off, a call costs one comparison. Used only by that thread.
 */
public final class Track {
  /** Shorter pauses do not split a span, and shorter unattributed intervals are left blank. */
  static final long SHORTEST_NS = 2_000;

  private final Timeline timeline;
  private final boolean on;
  private final int thread;
  private final NanoClock clock;

  /** The thread's current activity. */
  private long doing = Span.UNREPORTED;

  /** The time up to which the thread's activity is accounted for. */
  private long accountedNs;

  private long last = Span.UNREPORTED;
  private long lastFromNs;
  private long lastUntilNs;

  @SuppressWarnings("ReferenceEquality")
  public Track(Timeline timeline, int thread, NanoClock clock) {
    this.timeline = timeline;
    this.on = timeline != Timeline.NONE;
    this.thread = thread;
    this.clock = clock;
  }

  /** Announces the start of a run on this thread. */
  public void begin(long run) {
    if (on) {
      timeline.begin(run);
    }
  }

  /** Starts accounting at {@code nowNs}; earlier time is not reported. */
  public void start(long nowNs) {
    accountedNs = nowNs;
  }

  /**
   * Switches the thread to {@code occupation}.
   *
   * @param learner and {@code peer} as for {@link Span#of}
   * @return the previous activity, for {@link #turnBack}
   */
  public long turnTo(Occupation occupation, int learner, int peer) {
    if (!on) {
      return Span.UNREPORTED;
    }
    long before = doing;
    tell(before, clock.nanoTime());
    doing = Span.of(occupation, learner, peer);
    return before;
  }

  /** Ends the current activity and resumes the previous one. */
  public void turnBack(long before) {
    if (on) {
      tell(doing, clock.nanoTime());
      doing = before;
    }
  }

  /** Attributes the unaccounted time up to {@code nowNs} to {@code occupation}. */
  public void fill(Occupation occupation, long nowNs) {
    if (on && doing == Span.UNREPORTED) {
      tell(
          nowNs - accountedNs < SHORTEST_NS
              ? Span.UNREPORTED
              : Span.of(occupation, Span.NOBODY, Span.NOBODY),
          nowNs);
    }
  }

  /** Emits the pending span, which was held back for coalescing. */
  public void flush() {
    if (last != Span.UNREPORTED) {
      timeline.add(thread, last, lastFromNs, lastUntilNs);
      last = Span.UNREPORTED;
    }
  }

  private void tell(long what, long nowNs) {
    long fromNs = accountedNs;
    accountedNs = nowNs;
    if (what == Span.UNREPORTED) {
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
