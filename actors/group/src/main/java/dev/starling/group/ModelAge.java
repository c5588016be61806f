package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;

/**
 * Keeps the age of a member's model, a Lamport clock of optimizer steps: a step adds one, and
 * mixing raises it to the age of the other model. Step counts cannot say which model is the most
 * advanced, because a fast member that has stopped may have more steps than a slow one that has
 * gone on.
 *
 * <p>Ages travel in heartbeats and not with the models. The age in a peer's heartbeat is taken once
 * θ contains the steps that the same heartbeat reports. Used by one thread.
 */
final class ModelAge {
  private final SharedModel shared;
  private final ExternalLearner learner;

  /** By slot: an earlier heartbeat, since θ may always lack the steps of the latest one. */
  private final MemberReport[] awaited = new MemberReport[ExternalLearner.SLOTS];

  /** By slot: the first heartbeat that has reported the peer's latest step. */
  private final MemberReport[] first = new MemberReport[ExternalLearner.SLOTS];

  ModelAge(SharedModel shared, ExternalLearner learner) {
    this.shared = shared;
    this.learner = learner;
  }

  /** Takes the ages of the models that the trainer has mixed in. Call after its steps. */
  void update(PeerTable peers) {
    for (long rest = peers.joined() & ~(1L << learner.id()); rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      MemberReport latest = firstOfItsStep(peers.at(slot).heartbeat(), slot);
      if (awaited[slot] == null
          || awaited[slot].state().incarnation() != latest.state().incarnation()
          || take(awaited[slot], slot)) {
        awaited[slot] = latest;
      }
      take(latest, slot);
    }
  }

  /** An age that has risen without a step, as by a copy, is not that of the step's version. */
  private MemberReport firstOfItsStep(MemberReport latest, int slot) {
    if (first[slot] == null
        || first[slot].steps() != latest.steps()
        || first[slot].state().incarnation() != latest.state().incarnation()) {
      first[slot] = latest;
    }
    return first[slot];
  }

  /** Returns whether θ contains the heartbeat's steps. */
  private boolean take(MemberReport heartbeat, int slot) {
    // No version shows whether θ contains the model of a member that has made no step.
    if (learner.stepsOf(slot) < Math.max(1, heartbeat.steps())) {
      return false;
    }
    if (heartbeat.state().origin().isLike(Origin.of(shared))) {
      shared.add(HeaderWord.INHERITED_AGE, Math.max(0, heartbeat.modelAge() - shared.modelAge()));
    }
    return true;
  }
}
