package dev.starling.cluster.frames;

import dev.starling.learning.message.FrameView;
import dev.starling.run.LinkSelection;
import dev.starling.run.NetworkOptions;
import dev.starling.run.PushFaults;
import dev.starling.run.RunDescription;

/**
 * Fault injection for incoming pushes in tests and experiments: loss, duplication and delay. Each
 * decision is drawn from the run's seed and the identity of the push, so all frames of a push share
 * it, and a second run with the same pushes has the same faults. Immutable.
 */
public final class InjectedFaults {
  /** Delay of a duplicate after the (possibly delayed) last frame of the original push. */
  static final long SECOND_COPY_LAG_NS = 1_000_000;

  public static final InjectedFaults NONE = new InjectedFaults(RunDescription.Faults.NONE, 0, 0);

  private final NetworkOptions network;
  private final LinkSelection links;
  private final boolean isOn;
  private final long seed;
  private final int learners;

  public InjectedFaults(RunDescription.Faults faults, long seed, int learners) {
    network =
        NetworkOptions.PERFECT
            .with()
            .loss(faults.loss())
            .duplication(faults.duplication())
            .latency(faults.delayOfPush())
            .build();
    links = faults.selectedLinks();
    isOn = !network.equals(NetworkOptions.PERFECT);
    this.seed = seed;
    this.learners = learners;
  }

  /** Returns the faults of the push that {@code frame} belongs to; each is to be drawn once. */
  PushFaults of(FrameView frame) {
    return isOn && links.contains(frame.source(), frame.target())
        ? new PushFaults(
            network, network.loss(), seed, frame.pushSequence() * learners + frame.source())
        : PushFaults.NONE;
  }
}
