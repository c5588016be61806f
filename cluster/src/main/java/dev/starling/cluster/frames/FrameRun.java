package dev.starling.cluster.frames;

import dev.starling.cluster.seal.RunSeal;
import dev.starling.learning.message.FrameView;
import dev.starling.version.Origins;

/** A run as those need to know it who send and receive its frames. Used by the lane's thread. */
public interface FrameRun {
  /** By which its frames are told from those of other runs. */
  long key();

  /** Frames of one push whose frames have up to {@code payloadBytes}. */
  int framesPerPush(int payloadBytes);

  /** Mean absolute parameter above which a model counts as diverged. */
  double parameterBound();

  /** What happens to pushes on their way in. */
  InjectedFaults faults();

  /** The link out of this node. */
  EgressLimit egress();

  /** What frames between machines are closed with. */
  RunSeal seal();

  /** Whom version vectors tell of. */
  Origins origins();

  /** Which versions in frames of other machines can be true. */
  VersionLimits limits();

  FrameWatch watch();

  /** Who takes the frames for a learner; null when it has no slot on this lane. */
  Taker takerOf(int learner);

  /** Takes the frames for one learner. */
  interface Taker {
    /**
     * @param frame valid only in this call
     */
    void onFrame(FrameView frame, long nowNs);

    /** Parameters of the whole model. */
    int parameters();
  }
}
