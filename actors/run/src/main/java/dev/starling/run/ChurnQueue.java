package dev.starling.run;

import dev.starling.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * The time-ordered queue of scheduled churn events, random churn events, and the notices by which
 * peers learn of them. At one instant, notices come first, then scheduled events in their given
 * order, then random events by learner id. Serves the simulator and the coordinator. Used by one
 * thread.
 */
public final class ChurnQueue {
  private final ChurnOptions options;
  private final int learners;
  private final List<ChurnEvent> events;
  private final DeadlineQueue synthetic;
  private final RandomStream[] streams;
  private final BitSet syntheticallyAbsent = new BitSet();
  private final ArrayDeque<Notice> notices = new ArrayDeque<>();
  private int nextEvent;

  public ChurnQueue(ChurnOptions options, int learners, long seed) {
    this.options = options;
    this.learners = learners;
    events = new ArrayList<>(options.events());
    events.sort(Comparator.comparingDouble(ChurnEvent::seconds));
    for (ChurnEvent event : events) {
      if (event.learner() >= learners) {
        throw new IllegalArgumentException(
            "churn of learner " + event.learner() + " in a run of " + learners + " learners");
      }
    }
    boolean isSynthetic = options.isSynthetic();
    synthetic = new DeadlineQueue(isSynthetic ? learners : 0);
    streams = new RandomStream[isSynthetic ? learners : 0];
    for (int id = 0; id < streams.length; id++) {
      streams[id] = RandomStream.named(seed, "churn", id);
      schedule(id, 0);
    }
  }

  /** Returns the learners that join after the start. */
  public BitSet absentAtFirst() {
    BitSet absent = new ChurnPlan(events, options.detectionSeconds()).liveAtFirst(learners);
    absent.flip(0, learners);
    return absent;
  }

  /** Returns the time of the next event or notice; {@link Long#MAX_VALUE} if there is none. */
  public long nextNs() {
    return Math.min(noticeNs(), Math.min(eventNs(), synthetic.nextDeadlineNs()));
  }

  public boolean isNoticeNext() {
    return noticeNs() <= eventNs() && noticeNs() <= synthetic.nextDeadlineNs();
  }

  public Notice takeNotice() {
    return notices.poll();
  }

  /** Removes and returns the next event, ignoring notices. */
  public ChurnEvent takeEvent(long nowNs) {
    if (eventNs() <= synthetic.nextDeadlineNs()) {
      return events.get(nextEvent++);
    }
    int id = synthetic.poll();
    boolean comes = syntheticallyAbsent.get(id);
    syntheticallyAbsent.flip(id);
    schedule(id, nowNs);
    ChurnEvent.Kind goes = options.crashes() ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.LEAVE;
    return ChurnEvent.of(0, id, comes ? ChurnEvent.Kind.JOIN : goes);
  }

  /** Returns the number of scheduled events that have been taken. */
  public int taken() {
    return nextEvent;
  }

  /** Schedules the notice to peers after the detection time. */
  public void giveNotice(int learner, boolean live, long nowNs) {
    notices.add(new Notice(nowNs + VirtualTime.nanos(options.detectionSeconds()), learner, live));
  }

  private void schedule(int id, long nowNs) {
    double mean = syntheticallyAbsent.get(id) ? options.meanDownSeconds() : options.meanUpSeconds();
    synthetic.set(id, nowNs + VirtualTime.nanos(mean * streams[id].nextExponential()));
  }

  private long noticeNs() {
    return notices.isEmpty() ? Long.MAX_VALUE : notices.peek().timeNs();
  }

  private long eventNs() {
    return nextEvent == events.size()
        ? Long.MAX_VALUE
        : VirtualTime.nanos(events.get(nextEvent).seconds());
  }

  /**
   * Tells all peers at {@code timeNs} whether {@code learner} is live. All notices have the same
   * delay, so they stay in order.
   */
  public record Notice(long timeNs, int learner, boolean live) {}
}
