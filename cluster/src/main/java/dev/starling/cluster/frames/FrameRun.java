package dev.starling.cluster.frames;

import dev.starling.cluster.seal.RunSeal;
import dev.starling.learning.LearnerView;
import dev.starling.learning.message.FrameView;
import dev.starling.measure.LinkLog;
import dev.starling.version.Origins;

/** The view of a run that frame senders and receivers need. Used by the lane's thread. */
public interface FrameRun {
  /** Returns the key that distinguishes this run's frames from those of other runs. */
  long key();

  /** Returns the bytes of frames after which a poll lets the lane do its other work. */
  long maxBytesPerPoll();

  /** Returns the mean absolute parameter value above which a model counts as diverged. */
  double parameterBound();

  /** Returns the faults to inject into incoming pushes. */
  InjectedFaults faults();

  /** Returns the rate limiter of this node's outgoing link. */
  EgressLimit egress();

  /** Returns the authenticated encryption for frames between machines. */
  RunSeal seal();

  /** Returns the learners that version vectors track. */
  Origins origins();

  /** Returns the plausibility limits for versions in frames from other machines. */
  VersionLimits limits();

  FrameWatch watch();

  /** Returns the lane's connection to the node's controller. */
  LaneLink link();

  /** Returns the lane's part in the exchange between machines; null if the run has none. */
  Exchanges exchanges();

  /** Returns the traffic counters of each pair of learners. */
  LinkLog links();

  /** Returns the frame consumer of a learner, or null if the learner has no slot on this lane. */
  Taker takerOf(int learner);

  /** Consumes the frames of the exchange between machines, which are valid only during a call. */
  interface Exchanges {
    /** Takes a request or a reply from another machine. */
    void onFrame(FrameView frame);

    /** Takes a move, or its versions, that another lane of this machine has relayed. */
    void onRelayed(FrameView frame);
  }

  /** Consumes the frames addressed to one learner. */
  interface Taker {
    /**
     * @param frame valid only during this call
     */
    void onFrame(FrameView frame, long nowNs);

    /** Returns the learner, for reading only. */
    LearnerView learner();

    int parameters();
  }
}
