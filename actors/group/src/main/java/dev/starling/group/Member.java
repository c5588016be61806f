package dev.starling.group;

import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.FrameView;
import dev.starling.random.RandomStream;
import java.util.Optional;

/**
 * The duty cycle of a member's node. In each cycle the host passes on a changed view with {@link
 * #onPeers}, passes the received frames to {@link #onFrame}, and calls {@link #poll}. If {@link
 * #state} has then changed, the host tells its {@link Roster}. Used by one thread.
 */
public final class Member implements AutoCloseable {
  private final MemberSettings settings;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final MemberLifecycle lifecycle;
  private final ModelHealth health;
  private final GroupEnd end;
  private final GroupProgress progress;
  private final MemberGauges gauges;
  private final ModelAge age;
  private final ModelAnswers answers;
  private final MemberExchange exchange;
  private final ProcessorBudget budget = new ProcessorBudget();
  private final ToleratedDelay delay;
  private PeerTable peers = new PeerTable(GroupView.EMPTY, peer -> false);
  private boolean havePeersChanged;
  private long polledNs;
  private long servingNs;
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
    PeerSpeeds speeds = new PeerSpeeds();
    health = new ModelHealth(self, shared, learner);
    end = new GroupEnd(self, shared);
    progress = new GroupProgress(self.id(), shared, learner);
    ModelPrecedence precedence = new ModelPrecedence(self, shared, speeds, progress);
    lifecycle =
        new MemberLifecycle(self, shared, learner, precedence, health, end, progress, random);
    gauges = new MemberGauges(shared, learner, progress, settings.maxLead());
    age = new ModelAge(shared, learner);
    answers = new ModelAnswers(self.id(), learner, port, lifecycle);
    RandomStream gaps = RandomStream.named(random.nextLong(), "exchanges", 0);
    exchange = new MemberExchange(settings, shared, learner, port, speeds, budget, gaps);
    delay = new ToleratedDelay(settings, shared.shape(), nowNs);
    servingNs = shared.get(HeaderWord.SERVING_NS);
    polledNs = nowNs;
    // The limit of a node that was killed would hold the trainer during this node's search.
    shared.set(HeaderWord.STEP_LIMIT, Long.MAX_VALUE);
  }

  /** Sets the peers, which must be done before their frames reach the learner. */
  public void onPeers(PeerTable next) {
    if ((next.exchanging() & ~peers.exchanging()) != 0) {
      learner.mirror().jumps().onNewPartner();
    }
    peers = next;
    learner.onPeersChanged(peers.incarnations());
    gauges.sampleStaleness(peers, exchange);
    gauges.writeReports(peers.view());
    health.onPeers(peers.view());
    havePeersChanged = true;
  }

  /** Takes a frame for this member's slot, which is borrowed for the duration of this call. */
  public void onFrame(FrameView frame, long nowNs) {
    if (MachineExchange.handles(frame.kind())) {
      exchange.onFrame(frame, nowNs);
    } else {
      learner.onFrame(frame);
    }
  }

  /** Records time that the node has spent on frames and fragments, which limits the gossip. */
  public void onBusy(long busyNs) {
    // A model for a newcomer or for a consensus is no reason to gossip less afterwards.
    if (lifecycle.phase() == Phase.TRAINING && !answers.isBusy()) {
      budget.charge(busyNs);
    }
  }

  /** Signals that the {@link ModelPort} has dropped all transfers in progress. */
  public void onPortReset() {
    answers.reset();
  }

  /**
   * Catches up with the trainer, advances the lifecycle, and sends.
   *
   * @return the number of frames sent
   * @throws IllegalArgumentException if the group is full
   */
  public int poll(long nowNs) {
    long steps = learner.poll();
    delay.onSteps(steps, nowNs);
    long servedNs = shared.get(HeaderWord.SERVING_NS) - servingNs;
    servingNs += servedNs;
    onBusy(servedNs);
    budget.onElapsed(nowNs - polledNs);
    // A trainer that waits for the consensus applies its inbox without steps.
    if (steps > 0 || lifecycle.phase() == Phase.FINISHING) {
      age.update(peers);
    }
    if (steps > 0 && budget.hasCredit() && lifecycle.phase() == Phase.TRAINING) {
      health.recheck();
    }
    MemberState before = lifecycle.state();
    lifecycle.poll(peers.view(), answers.isBusy(), nowNs);
    if (havePeersChanged || !before.equals(lifecycle.state())) {
      havePeersChanged = false;
      exchange.follow(peers, lifecycle.isExchanging(), nowNs);
      end.write(lifecycle.state(), peers.view());
    }
    int frames = exchange.poll(steps, nowNs);
    if (lifecycle.phase().hasModel()) {
      frames += answers.poll(peers);
      gauges.writePosition(peers);
      progress.update(peers, health.isDiverged());
      shared.set(HeaderWord.STEP_LIMIT, lifecycle.holdsTrainer() ? 0 : gauges.stepLimit(peers));
      if (!hasJoined && mayStart()) {
        shared.set(HeaderWord.JOINED, 1);
        hasJoined = true;
      }
    }
    learner.mirror().flush();
    polledNs = nowNs;
    return frames;
  }

  /** Counts slots and not members, so that the ranks are distinct when the trainers start. */
  private boolean mayStart() {
    long slots = peers.joined();
    for (long rest = slots; rest != 0; rest &= rest - 1) {
      if (lifecycle.isAboutToRejoin(peers.at(Long.numberOfTrailingZeros(rest)))) {
        slots &= ~Long.lowestOneBit(rest);
      }
    }
    int members = Long.bitCount(slots | 1L << learner.id());
    return shared.get(HeaderWord.JOINED) != 0
        || (members >= settings.minMembers()
            && peers.view().peers().stream().noneMatch(lifecycle::isSupersededBy));
  }

  /** Writes the learner's counts into the header; the host adds the bytes. */
  public void writeStatistics() {
    gauges.writeCounts();
    shared.set(HeaderWord.BITS, exchange.bits());
  }

  /**
   * Returns how long the host may put off the next poll; 0 while anyone waits for a whole model.
   */
  public long toleratedDelayNs() {
    boolean isSteady =
        lifecycle.phase() == Phase.TRAINING
            && !answers.isBusy()
            && !learner.mirror().isTakingSnapshot();
    return isSteady ? delay.delayNs() : 0;
  }

  public MemberState state() {
    return lifecycle.state();
  }

  /** Whether the trainer may start. */
  public boolean hasJoined() {
    return hasJoined;
  }

  /** Whether the group has ended before this restarted member could join it. */
  public boolean hasMissedEnd() {
    return shared.get(HeaderWord.ENDED) != 0;
  }

  /** Returns the address of the peer whose model the member began from. */
  public Optional<String> donor() {
    return lifecycle.donor();
  }

  /** Frees the node's memory, including the learner's. */
  @Override
  public void close() {
    exchange.close();
    learner.close();
  }
}
