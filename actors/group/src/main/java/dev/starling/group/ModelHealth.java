package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.JumpDetector;
import dev.starling.learning.external.SharedModel;
import java.util.List;
import org.agrona.collections.LongHashSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a member's model has diverged, and when to replace it with a healthy one. A model
 * has diverged if it holds values that are not finite or huge, or if the {@link JumpDetector} has
 * seen it jump. A jump counts only while some peer has a model to offer instead. Used by one
 * thread.
 *
 * <p>A slow change is never taken for a jump. A member also detects no jump while its node is down,
 * or before it knows how fast its weights normally change. It learns that from 32 consecutive steps
 * in which the script neither loads weights nor calls {@code finish}.
 */
final class ModelHealth {
  private static final Logger LOG = LoggerFactory.getLogger(ModelHealth.class);

  private final MemberIdentity self;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final JumpDetector jumps;

  /** The ids of the diverged peers that have been named. */
  private final LongHashSet named = new LongHashSet();

  private boolean isDiverged;

  /** The ticket of the snapshot that decides whether the model has diverged; 0 if there is none. */
  private long snapshot;

  private long replacedAtSteps = Long.MIN_VALUE / 2;
  private long divergedAtSteps;

  /** Doubles while the model diverges again at once, because each copy costs its donor time. */
  private long backoffSteps;

  ModelHealth(MemberIdentity self, SharedModel shared, ExternalLearner learner) {
    this.self = self;
    this.shared = shared;
    this.learner = learner;
    jumps = learner.mirror().jumps();
  }

  /** Returns the peers that have a model to replace a diverged one, if not at once. */
  static List<Peer> donors(GroupView view) {
    return view.peers().stream().filter(DonorChoice::isDonor).toList();
  }

  boolean isDiverged() {
    return isDiverged;
  }

  /** Whether the model has diverged, or may have. */
  boolean isInDoubt() {
    return isDiverged || learner.mirror().isSuspect() || jumps.isInDoubt();
  }

  /** Takes a snapshot if the model may have diverged, or may have been repaired. */
  void recheck() {
    if (isInDoubt() && snapshot == 0) {
      snapshot = learner.mirror().joinSnapshot();
    }
  }

  /** Drops the snapshot, which the mirror no longer holds. */
  void forget() {
    snapshot = 0;
  }

  /** Acts on a complete snapshot, and on a jump. */
  void poll(GroupView view) {
    if (snapshot != 0 && learner.mirror().hasSnapshot(snapshot)) {
      snapshot = 0;
      check(view);
    } else if (jumps.hasJumped() && !isDiverged) {
      check(view);
    }
  }

  /** Checks the mirror, and returns whether the model is healthy. */
  boolean check(GroupView view) {
    long steps = shared.get(HeaderWord.STEPS);
    boolean isSane = learner.isSane();
    if (isSane && jumps.hasJumped() && donors(view).isEmpty()) {
      LOG.warn(
          "The weights of member {} of group {} have jumped by step {}. It keeps them, because no"
              + " other member has a healthy model",
          self.address(),
          self.group(),
          steps);
      jumps.accept();
    }
    boolean wasDiverged = isDiverged;
    isDiverged = !isSane || jumps.hasJumped();
    if (isDiverged && !wasDiverged) {
      boolean isRelapse = steps - replacedAtSteps <= JumpDetector.WINDOW_STEPS;
      backoffSteps = isRelapse ? 2 * backoffSteps + 1 : 0;
      divergedAtSteps = steps;
      LOG.warn(
          "The model of member {} of group {} has diverged by step {}: {}. The member stops"
              + " sending it, and will take a healthy member's model",
          self.address(),
          self.group(),
          steps,
          isSane
              ? "its weights have changed far more than in recent steps"
              : "it holds NaN, infinite or huge values");
    }
    return !isDiverged;
  }

  boolean isReplacementDue(GroupView view) {
    return shared.get(HeaderWord.STEPS) - divergedAtSteps >= backoffSteps
        && view.members().stream().anyMatch(DonorChoice::isDonor);
  }

  /**
   * Stops the trainer until it holds the whole model that has arrived. Between two parts of it, a
   * step would spoil the first part with a gradient of the diverged rest.
   */
  void onReplacementArrived() {
    shared.set(HeaderWord.STEP_LIMIT, 0);
    shared.add(HeaderWord.RESETS, 1);
  }

  /** Notes that the trainer holds a model that its donor has checked. */
  void onCopied() {
    if (isDiverged) {
      isDiverged = false;
      replacedAtSteps = shared.get(HeaderWord.STEPS);
    }
  }

  /** Names each peer whose model has diverged since the last call. */
  void onPeers(GroupView view) {
    named.removeIfLong(id -> view.peer(id).filter(peer -> peer.state().isDiverged()).isEmpty());
    for (Peer peer : view.peers()) {
      if (peer.state().isDiverged() && named.add(peer.id())) {
        LOG.warn(
            "The model of member {} of group {} is refused, because it has diverged",
            peer.identity().address(),
            self.group());
      }
    }
  }
}
