package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.random.RandomStream;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one member through its {@link Phase}s, from its own view of the group alone.
 *
 * <p>A member claims a slot that it sees vacant. If two claim the same, as when parts of a group
 * meet again, the junior moves. A new member copies the most advanced model, unless its own, from a
 * checkpoint, is more advanced. On a tie, loaded weights win over fresh ones, and then the senior
 * of those that start together keeps its own. A member whose model has fallen behind by the {@link
 * ModelPrecedence}, such as during an evaluation, copies a model too, and so does one whose model
 * has diverged. Used by one thread.
 */
final class MemberLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLifecycle.class);
  private static final int NO_SLOT = -1;
  private static final int MAX_INCARNATION = (1 << 23) - 1;

  /** How long a newcomer waits to hear the members that it knows only from its peers. */
  private static final long INTRODUCTION_NS = Roster.SEARCH_TICKS * Roster.TICK.toNanos();

  private final MemberIdentity self;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final RandomStream random;
  private final ModelFetch fetch;
  private final ModelPrecedence precedence;
  private final ModelHealth health;
  private final GroupEnd end;
  private final GroupProgress progress;
  private Phase phase = Phase.SEARCHING;
  private int slot = NO_SLOT;
  private int incarnation;
  private boolean isExchanging;

  /** The address of the peer whose model the member began from; null if it kept its own. */
  private String donorAddress;

  /** The trainer's steps when it took a consensus or was found absent; −1 once it has stepped. */
  private long idleAtSteps = -1;

  /** The ticket of the snapshot that precedes a consensus; 0 if there is none. */
  private long finishSnapshot;

  /** Null unless finishing. */
  private Consensus consensus;

  private DonorChoice donors;
  private long joiningSinceNs;
  private boolean hasCopyArrived;

  /** The peer whose model is being copied, as it was when it was chosen. */
  private Peer donor;

  /** The ids of the peers that this member has heard before they had a trained model. */
  private final Set<Long> seenUntrained = new HashSet<>();

  /** The last value of {@link HeaderWord#FINISH} that was acted on. */
  private long finishSeen;

  private long stepsAtFinish;

  /** The value of {@link HeaderWord#FINISH} that this node found at its start. */
  private final long finishAtStart;

  /**
   * @param random must differ between members and between starts of a node
   */
  MemberLifecycle(
      MemberIdentity self,
      SharedModel shared,
      ExternalLearner learner,
      ModelPrecedence precedence,
      ModelHealth health,
      GroupEnd end,
      GroupProgress progress,
      RandomStream random) {
    this.self = self;
    this.shared = shared;
    this.learner = learner;
    this.random = random;
    this.precedence = precedence;
    this.health = health;
    this.end = end;
    this.progress = progress;
    fetch = new ModelFetch(learner, random);
    finishSeen = shared.get(HeaderWord.FINISHED);
    finishAtStart = shared.get(HeaderWord.FINISH);
    if (shared.get(HeaderWord.JOINED) == 0) {
      // This node copies a model again, and no other newcomer may wait for it as a donor.
      resetAge();
    }
  }

  /** Takes the age and the origin that the trainer has declared. */
  private void resetAge() {
    long age = Math.max(0, shared.get(HeaderWord.RESUMED_AGE));
    shared.set(HeaderWord.INHERITED_AGE, age);
    Origin.own(age, shared.get(HeaderWord.LOAD_SCORE), self.startedMs()).writeTo(shared);
  }

  MemberState state() {
    return new MemberState(
        phase,
        slot,
        incarnation,
        shared.get(HeaderWord.JOINED) != 0,
        health.isDiverged(),
        isExchanging,
        shared.isResting(),
        shared.stepsBefore(),
        progress.offset(),
        Origin.of(shared),
        fetch.request(),
        consensus == null ? Mean.NONE : consensus.offered(),
        shared.get(HeaderWord.MEAN_TAKEN));
  }

  Phase phase() {
    return phase;
  }

  /** Returns the address of the peer whose model the member began from. */
  Optional<String> donor() {
    return Optional.ofNullable(donorAddress);
  }

  boolean isExchanging() {
    return isExchanging;
  }

  /** Whether the trainer must not step, because a diverged model is being overwritten. */
  boolean holdsTrainer() {
    return hasCopyArrived && health.isDiverged();
  }

  /** Checks a whole θ before it is sent, and lets the peers know if it has diverged. */
  boolean checkModel(GroupView view) {
    return health.check(view);
  }

  /** Whether this member's model, or its mean, would set the peer back. */
  boolean isSupersededBy(Peer peer) {
    return peer.hasModel() && precedence.supersedes(peer);
  }

  /** Whether a peer that waits for more members will join again, to copy this member's model. */
  boolean isAboutToRejoin(Peer peer) {
    return !peer.state().hasStarted() && precedence.isAheadOfOtherOrigin(peer);
  }

  /** Whether θ is, at this moment, the model that the request asks for. */
  boolean holds(ModelRequest request) {
    return (request.mean() == 0 && phase != Phase.CATCHING_UP)
        || (consensus != null && consensus.offered().id() == request.mean() && isTrainerWaiting());
  }

  /**
   * Advances the state machine.
   *
   * @param isAnswering whether a peer is being sent the whole model, or waits for that
   * @throws IllegalArgumentException if the group is full
   */
  void poll(GroupView view, boolean isAnswering, long nowNs) {
    if (shared.get(HeaderWord.ENDED) != 0 || end.hasEnded(view)) {
      shared.set(HeaderWord.ENDED, 1);
      phase = Phase.JOINING;
      isExchanging = false;
      return;
    }
    if (phase != Phase.SEARCHING && mustYieldSlot(view)) {
      fetch.cancel();
      claimSlot(view);
    }
    if (shared.get(HeaderWord.JOINED) != 0) {
      precedence.followLoad();
    }
    if (hasFoundTrainedGroup(view) && phase == Phase.TRAINING) {
      beginJoining(nowNs);
    }
    switch (phase) {
      case SEARCHING -> search(view, nowNs);
      case JOINING -> join(view, nowNs);
      case TRAINING, WITHDRAWN -> train(view);
      case CATCHING_UP -> catchUp(view, nowNs);
      case FINISHING -> finish(view, nowNs);
    }
    if (!isAnswering && (phase != Phase.FINISHING || followsPeers(view))) {
      learner.mirror().releaseWeights();
    }
    isExchanging =
        !health.isDiverged()
            && mayExchange(view)
            && !precedence.isSuperseded(view)
            && !precedence.isUnheard(view)
            && !learner.mirror().isHoldingWeights();
  }

  /** A member that waits for a consensus follows those that still train. */
  private boolean followsPeers(GroupView view) {
    return !consensus.hasBegun() && !consensus.isAwaitingWeights() && isAnyPeerTraining(view);
  }

  private boolean mayExchange(GroupView view) {
    if (phase == Phase.FINISHING) {
      return followsPeers(view);
    }
    return phase == Phase.TRAINING
        && !health.isInDoubt()
        && !isIdle()
        && !precedence.wasAbsent(view);
  }

  private static boolean isAnyPeerTraining(GroupView view) {
    return view.peers().stream().anyMatch(peer -> peer.state().phase().isTraining());
  }

  private boolean isIdle() {
    return shared.get(HeaderWord.STEPS) == idleAtSteps;
  }

  private void search(GroupView view, long nowNs) {
    boolean isLoaded = shared.get(HeaderWord.LOADED) != 0;
    if (shared.get(HeaderWord.JOINED) == 0) {
      resetAge();
    }
    if (view.isSearchOver() && isLoaded) {
      claimSlot(view);
      if (shared.get(HeaderWord.JOINED) != 0) {
        beginTraining();
      } else {
        beginJoining(nowNs);
      }
    }
  }

  private void beginJoining(long nowNs) {
    donors = new DonorChoice(random);
    joiningSinceNs = nowNs;
    phase = Phase.JOINING;
  }

  private void join(GroupView view, long nowNs) {
    ModelFetch.Status status = pollCopy(view, nowNs);
    if (status == ModelFetch.Status.APPLIED) {
      donorAddress = donor.identity().address();
      precedence.onCopied(donor, view, true);
      health.onCopied();
      shared.set(HeaderWord.MEAN_TAKEN, donor.state().meanTaken());
      beginUnlessEnding(view);
    } else if (status == ModelFetch.Status.IDLE
        && (donorAddress == null || !end.mustWait(view))
        && (view.isComplete(self.address()) || nowNs - joiningSinceNs >= INTRODUCTION_NS)) {
      chooseModel(view, nowNs);
    }
  }

  private void beginUnlessEnding(GroupView view) {
    if (!end.mustWait(view)) {
      beginTraining();
    }
  }

  private ModelFetch.Status pollCopy(GroupView view, long nowNs) {
    if (fetch.hasArrived() && !hasCopyArrived) {
      // The trainer may be absent again before it takes the copy.
      precedence.onArrived(view);
      if (health.isDiverged()) {
        health.onReplacementArrived();
      }
    }
    hasCopyArrived = fetch.hasArrived();
    return fetch.poll(view, nowNs);
  }

  private void chooseModel(GroupView view, long nowNs) {
    precedence.overrideFreshModels(view);
    List<Peer> candidates = precedence.predecessors(view);
    if (candidates.isEmpty()) {
      beginUnlessEnding(view);
    } else {
      copyOneOf(candidates, nowNs);
    }
  }

  private void copyOneOf(List<Peer> candidates, long nowNs) {
    donor = donors.next(candidates).orElse(null);
    if (donor != null) {
      fetch.copy(donor, 0, nowNs);
    }
  }

  /**
   * Whether a member that has found no trained model, and still waits for enough members, now hears
   * of one. A peer that began together with this member does not count for its first steps.
   */
  private boolean hasFoundTrainedGroup(GroupView view) {
    if (shared.get(HeaderWord.JOINED) != 0) {
      return false;
    }
    if (precedence.isSuperseded(view)) {
      return true;
    }
    if (shared.modelAge() > shared.get(HeaderWord.CHECKPOINT_AGE)) {
      return false;
    }
    boolean hasFound = false;
    for (Peer peer : view.peers()) {
      if (peer.heartbeat().modelAge() <= shared.modelAge()) {
        seenUntrained.add(peer.id());
      } else if (DonorChoice.isDonor(peer) && !Origin.of(shared).overrides(peer.state().origin())) {
        hasFound |=
            !seenUntrained.contains(peer.id()) || peer.state().stepsBefore() > shared.stepsBefore();
      }
    }
    return hasFound;
  }

  private void train(GroupView view) {
    health.poll(view);
    if (finishSnapshot == 0 && needsCopy(view)) {
      idleAtSteps = shared.get(HeaderWord.STEPS);
      donors = new DonorChoice(random);
      phase = Phase.CATCHING_UP;
    } else if (isAskedToFinish()) {
      finishSeen = shared.get(HeaderWord.FINISH);
      stepsAtFinish = shared.get(HeaderWord.STEPS);
      finishSnapshot = learner.mirror().beginSnapshot();
    } else if (finishSnapshot != 0 && learner.mirror().hasSnapshot(finishSnapshot)) {
      finishSnapshot = 0;
      health.check(view);
      consensus = new Consensus(self, learner, fetch, random, shared.get(HeaderWord.MEAN_TAKEN));
      phase = Phase.FINISHING;
    } else if (hasStepped()) {
      phase = Phase.TRAINING;
    }
  }

  /** A consensus replaces a diverged model too, without counting the copy as a further model. */
  private boolean needsCopy(GroupView view) {
    if (health.isDiverged()) {
      return phase == Phase.TRAINING && !isAskedToFinish() && health.isReplacementDue(view);
    }
    return precedence.isSuperseded(view) || precedence.wasAbsent(view);
  }

  private boolean isAskedToFinish() {
    return shared.get(HeaderWord.FINISH) != finishSeen;
  }

  /** Copies a model once the trainer is back; before that, the copy would only grow old. */
  private void catchUp(GroupView view, long nowNs) {
    ModelFetch.Status status = pollCopy(view, nowNs);
    if (status == ModelFetch.Status.RUNNING) {
      return;
    }
    List<Peer> ahead = donorsToCatchUpWith(view);
    if (status == ModelFetch.Status.APPLIED && health.isDiverged()) {
      precedence.onReplaced(donor, view);
      health.onCopied();
    } else if (status == ModelFetch.Status.APPLIED) {
      if (donor.state().origin().overrides(Origin.of(shared))) {
        LOG.info(
            "Member {} of group {} has replaced its model, which {} steps had trained, with the"
                + " loaded weights of member {}",
            self.address(),
            self.group(),
            shared.modelAge(),
            donor.identity().address());
      } else if (precedence.isOfOtherOrigin(donor)) {
        LOG.warn(
            "Member {} of group {} has replaced its model, which {} steps had trained, with the"
                + " more advanced model of member {} ({} steps)",
            self.address(),
            self.group(),
            shared.modelAge(),
            donor.identity().address(),
            donor.heartbeat().modelAge());
      }
      precedence.onCopied(donor, view, false);
    } else if (ahead.isEmpty()) {
      precedence.onCaughtUp(view);
    }
    if (status == ModelFetch.Status.APPLIED || ahead.isEmpty()) {
      idleAtSteps = -1;
      beginTraining();
    } else if (!isIdle() || isAskedToFinish()) {
      copyOneOf(ahead, nowNs);
    }
  }

  private List<Peer> donorsToCatchUpWith(GroupView view) {
    if (health.isDiverged()) {
      return isAskedToFinish() ? List.of() : ModelHealth.donors(view);
    }
    return precedence.ahead(view);
  }

  private boolean hasStepped() {
    return shared.get(HeaderWord.STEPS) != stepsAtFinish;
  }

  private boolean isTrainerWaiting() {
    return !hasStepped() && shared.get(HeaderWord.WITHDRAWN) != shared.get(HeaderWord.FINISH);
  }

  private void finish(GroupView view, long nowNs) {
    if (!isTrainerWaiting()) {
      beginTraining();
      phase = hasStepped() ? Phase.TRAINING : Phase.WITHDRAWN;
      return;
    }
    boolean isSuperseded = !health.isDiverged() && precedence.isSuperseded(view);
    GroupView comparable = isSuperseded ? view.without(precedence::supersedes) : view;
    if ((isSuperseded && consensus.mayLeave(comparable))
        || (consensus.hasLostMean() && isAnyPeerTraining(view))) {
      // The request is taken up again, after a copy if need be, and with a new snapshot.
      finishSeen = shared.get(HeaderWord.FINISHED);
      beginTraining();
      return;
    }
    if (hasMissedConsensus(view)) {
      LOG.warn("The others finished while the node of member {} restarted", self.address());
      beginTraining();
      phase = Phase.WITHDRAWN;
      shared.set(HeaderWord.CONSENSUS_SAVER, 0);
      shared.set(HeaderWord.CONSENSUS_SIZE, 0);
      shared.set(HeaderWord.FINISHED, finishSeen);
      return;
    }
    Optional<Mean> mean = consensus.poll(comparable, health.isDiverged(), nowNs);
    if (health.isDiverged() && consensus.offered().size() > 0 && consensus.source().isPresent()) {
      // Peers may copy the mean from this member now, and must not take it for the diverged model.
      shared.add(HeaderWord.RESETS, 1);
      precedence.onReplaced(consensus.source().orElseThrow(), view);
      health.onCopied();
    }
    if (mean.isPresent()) {
      end.onConsensus(mean.get(), consensus.isFirst(view), stepsAtFinish, view);
      if (mean.get().size() > 0) {
        consensus.source().ifPresent(peer -> precedence.onCopied(peer, view, false));
      }
      // A trainer that timed out and asked again is served by the same consensus.
      finishSeen = shared.get(HeaderWord.FINISH);
      beginTraining();
      // A move that is still on its way must not disturb the result.
      idleAtSteps = stepsAtFinish;
      shared.set(HeaderWord.CONSENSUS_SIZE, mean.get().size());
      shared.set(HeaderWord.FINISHED, finishSeen);
    }
  }

  /** Whether the request dates from before this node's start, and a peer has finished since. */
  private boolean hasMissedConsensus(GroupView view) {
    return finishSeen == finishAtStart
        && consensus.offered().equals(Mean.NONE)
        && view.members().stream()
            .map(Peer::state)
            .filter(state -> state.phase() == Phase.TRAINING && state.meanTaken() != 0)
            .anyMatch(state -> state.meanTaken() != shared.get(HeaderWord.MEAN_TAKEN));
  }

  private void beginTraining() {
    fetch.cancel();
    hasCopyArrived = false;
    consensus = null;
    learner.mirror().forget();
    health.forget();
    phase = Phase.TRAINING;
  }

  private boolean mustYieldSlot(GroupView view) {
    for (Peer peer : view.peers()) {
      if (peer.slot() == slot && !peer.isOverdue() && peer.identity().isSeniorTo(self)) {
        return true;
      }
    }
    return false;
  }

  private void claimSlot(GroupView view) {
    BitSet taken = new BitSet();
    view.peers().stream().filter(peer -> peer.slot() != NO_SLOT).forEach(p -> taken.set(p.slot()));
    int former = (int) shared.get(HeaderWord.SLOT);
    if (shared.get(HeaderWord.JOINED) != 0 && !taken.get(former)) {
      slot = former;
    } else {
      // Members that start together leave the lower slots to their seniors.
      slot = taken.nextClearBit(0);
      for (Peer peer : view.peers()) {
        if (peer.slot() == NO_SLOT && peer.identity().isSeniorTo(self)) {
          slot = taken.nextClearBit(slot + 1);
        }
      }
    }
    if (slot >= ExternalLearner.SLOTS) {
      throw new IllegalArgumentException(
          "group %s is full: it has the limit of %d members"
              .formatted(self.group(), ExternalLearner.SLOTS));
    }
    incarnation = 1 + random.nextInt(MAX_INCARNATION);
    learner.claim(slot, incarnation);
    shared.set(HeaderWord.SLOT, slot);
  }
}
