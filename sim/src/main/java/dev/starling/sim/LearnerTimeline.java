package dev.starling.sim;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.run.InputLog;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Span;
import dev.starling.timeline.Timeline;

/**
 * Records one learner's activity on a timeline in virtual time. Each learner has two timeline
 * threads, because it steps while its model is being sent. Mixing takes no time, nor do the steps
 * of paced clocks. Used by the simulation's thread.
 */
public final class LearnerTimeline implements InputLog {
  private static final int THREADS = 2;

  private final VirtualCluster cluster;
  private final Timeline timeline;
  private final int learner;
  private long stepFromNs;
  private long sendFromNs;
  private int target = Span.NOBODY;
  private long mixed = Span.UNREPORTED;
  private long mixedNs;

  private LearnerTimeline(VirtualCluster cluster, Timeline timeline, int learner) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.learner = learner;
  }

  /** Records all learners of {@code cluster}; call before it starts. */
  public static void follow(VirtualCluster cluster, Timeline timeline) {
    for (int id = 0; id < cluster.size(); id++) {
      cluster.record(id, new LearnerTimeline(cluster, timeline, id));
    }
  }

  public static String threadName(int thread) {
    return "learner " + thread / THREADS + (thread % THREADS == 0 ? "" : ", sending");
  }

  @Override
  public void onStep(long nowNs) {
    long step = Span.of(Occupation.STEP, learner, Span.NOBODY);
    timeline.add(THREADS * learner, step, Math.min(stepFromNs, nowNs), nowNs);
  }

  /** Records the frames of one model that arrive at the same instant as a single span. */
  @Override
  public void onFrame(FrameView frame, long nowNs) {
    long mix = Span.of(Occupation.MIX, learner, frame.source());
    if (mix != mixed || nowNs != mixedNs) {
      mixed = mix;
      mixedNs = nowNs;
      timeline.add(THREADS * learner, mix, nowNs, nowNs);
    }
  }

  @Override
  public void onPushSent(Offer outcome, long nowNs) {
    if (outcome == Offer.SENT) {
      long send = Span.of(Occupation.SEND, learner, target);
      timeline.add(THREADS * learner + 1, send, sendFromNs, nowNs);
    }
  }

  @Override
  public LearnerEffects recording(LearnerEffects performing) {
    return new LearnerEffects() {
      @Override
      public void push(int peer) {
        sendFromNs = cluster.nowNs();
        target = peer;
        performing.push(peer);
      }

      @Override
      public void send(PeerMessage peerMessage) {
        sendFromNs = cluster.nowNs();
        target = peerMessage.target();
        performing.send(peerMessage);
      }

      @Override
      public void wakeAt(Wake kind, long deadlineNs) {
        if (kind == Wake.STEP) {
          stepFromNs = Math.max(cluster.nowNs(), deadlineNs);
        }
        performing.wakeAt(kind, deadlineNs);
      }

      @Override
      public void record(Measure measure, double value) {
        performing.record(measure, value);
      }

      @Override
      public void quarantined(String reason) {
        performing.quarantined(reason);
      }
    };
  }
}
