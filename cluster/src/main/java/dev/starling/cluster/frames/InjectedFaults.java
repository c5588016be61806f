package dev.starling.cluster.frames;

import dev.starling.learning.message.FrameView;
import dev.starling.random.RandomStream;
import dev.starling.run.Latency;
import dev.starling.run.LinkSelection;
import dev.starling.run.RunDescription;

/**
 * Fault injection for incoming pushes in tests and experiments: loss, duplication and delay. Each
 * decision is drawn from the run's seed and the identity of the push, so all frames of a push share
 * it, and a second run with the same pushes has the same faults. Immutable.
 */
public final class InjectedFaults {
  /** Delay of a duplicate after the (possibly delayed) last frame of the original push. */
  static final long SECOND_COPY_LAG_NS = 1_000_000;

  private final long seed;
  private final int learners;
  private final double loss;
  private final double duplication;
  private final Latency delay;
  private final LinkSelection links;

  /** Creates an instance that injects no faults. */
  public InjectedFaults() {
    seed = 0;
    learners = 0;
    loss = 0;
    duplication = 0;
    delay = Latency.NONE;
    links = LinkSelection.parse("links", "*>*");
  }

  public InjectedFaults(RunDescription run) {
    seed = run.seed();
    learners = run.learners();
    loss = run.faults().loss();
    duplication = run.faults().duplication();
    delay = run.faults().delayOfPush();
    links = run.faults().selectedLinks();
  }

  /** Returns whether frames may have to be buffered for later delivery. */
  boolean hold() {
    return duplication > 0 || !delay.isNone();
  }

  /** Returns whether the push that {@code frame} belongs to is dropped. */
  boolean isLost(FrameView frame) {
    return loss > 0 && happens(frame, "loss", loss);
  }

  /** Returns whether the push that {@code frame} belongs to is duplicated. */
  boolean isDoubled(FrameView frame) {
    return duplication > 0 && happens(frame, "duplication", duplication);
  }

  /** Returns the delay of the push that {@code frame} belongs to. */
  long delayNs(FrameView frame) {
    return delay.isNone() || !links.contains(frame.source(), frame.target())
        ? 0
        : delay.drawNs(draw(frame, "delay"));
  }

  private boolean happens(FrameView frame, String fault, double share) {
    return links.contains(frame.source(), frame.target())
        && draw(frame, fault).nextDouble() < share;
  }

  private RandomStream draw(FrameView frame, String fault) {
    return RandomStream.named(seed, fault, frame.pushSequence() * learners + frame.source());
  }
}
