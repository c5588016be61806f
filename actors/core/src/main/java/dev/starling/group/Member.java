package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.random.RandomStream;

/**
 * The duty cycle of a member's node. In each cycle the host passes on a changed view with {@link
 * #onPeers}, gives the received frames to the learner, and calls {@link #poll}. If {@link #state}
 * has then changed, the host tells its {@link Roster}. Used by one thread.
 */
public final class Member {
  private final MemberSettings settings;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final MemberLifecycle lifecycle;
  private final MemberGauges gauges;
  private final ModelAge age;
  private final ModelAnswers answers;
  private final PushGossip gossip;
  private PeerTable peers = new PeerTable(GroupView.EMPTY, peer -> false);
  private long polledNs;
  private boolean hasJoined;

  /**
   * @param learner a new learner over {@code shared}, whose model {@code port} sends
   * @param random must differ between members and between starts of a node
   */
  public Member(
      MemberIdentity self,
      MemberSettings settings,
      SharedModel shared,
      ExternalLearner learner,
      ModelPort port,
      RandomStream random,
      long nowNs) {
    this.settings = settings;
    this.shared = shared;
    this.learner = learner;
    lifecycle = new MemberLifecycle(self, shared, learner, random);
    gauges = new MemberGauges(shared, learner, settings.maxLead());
    age = new ModelAge(shared, learner);
    answers = new ModelAnswers(self.id(), shared, learner, port, lifecycle);
    RandomStream targets = RandomStream.named(random.nextLong(), "peers", 0);
    gossip = new PushGossip(settings, shared, learner, port, lifecycle::checkModel, targets);
    polledNs = nowNs;
    // The limit of a node that was killed would hold the trainer during this node's search.
    shared.set(HeaderWord.STEP_LIMIT, Long.MAX_VALUE);
  }

  /** Sets the peers, which must be done before their frames reach the learner. */
  public void onPeers(PeerTable next) {
    peers = next;
    learner.onPeersChanged(peers.incarnations());
    gauges.sampleStaleness(peers);
  }

  /** Signals that the {@link ModelPort} has dropped all transfers in progress. */
  public void onPortReset() {
    answers.reset();
    gossip.reset();
  }

  /**
   * Catches up with the trainer, advances the lifecycle, and sends.
   *
   * @return the number of frames sent
   * @throws IllegalArgumentException if the group is full
   */
  public int poll(long nowNs) {
    long steps = learner.poll();
    if (steps > 0) {
      age.update(peers);
    }
    lifecycle.poll(peers.view(), nowNs);
    int frames = 0;
    if (lifecycle.phase().hasModel()) {
      frames += answers.poll(peers, gossip.busy());
      frames += gossip.poll(peers, answers.busy(), steps, nowNs - polledNs);
      gauges.writePosition(peers);
      if (!hasJoined && mayStart()) {
        shared.set(HeaderWord.JOINED, 1);
        hasJoined = true;
      }
    }
    polledNs = nowNs;
    return frames;
  }

  /** Counts slots and not members, so that the ranks are distinct when the trainers start. */
  private boolean mayStart() {
    int members = Long.bitCount(peers.joined() | 1L << learner.id());
    return members >= settings.minMembers() || shared.get(HeaderWord.JOINED) != 0;
  }

  /** Writes the learner's counts into the header; the host adds the bytes. */
  public void writeStatistics() {
    gauges.writeCounts();
    shared.set(HeaderWord.BITS, peers.remote() == 0 ? Float.SIZE : gossip.bits());
  }

  public MemberState state() {
    return lifecycle.state();
  }

  /** Whether the trainer may start. */
  public boolean hasJoined() {
    return hasJoined;
  }

  /** Whether the member began from a peer's model. */
  public boolean hasAdopted() {
    return lifecycle.hasAdopted();
  }
}
