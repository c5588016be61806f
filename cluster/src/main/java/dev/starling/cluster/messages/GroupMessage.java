package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.NodeLink;
import java.util.List;

/**
 * The protocol between the members of a group of external learners. Addresses are {@code IP:PORT}.
 */
public interface GroupMessage extends ControlMessage {
  /**
   * Carries the whole state of a member, so that a lost message needs no repair.
   *
   * @param peers the addresses of the members that the sender hears
   * @param links the sender's links to them
   */
  record Heartbeat(
      Identity identity,
      State state,
      Statistics statistics,
      List<String> peers,
      List<NodeLink> links,
      Secret secret)
      implements GroupMessage {
    public Heartbeat {
      peers = List.copyOf(peers);
      links = List.copyOf(links);
    }
  }

  /** Says that the node at {@code address} is not, or no longer, in the receiver's group. */
  record Leave(String address) implements GroupMessage {}

  /** Asks a member with another layout hash for its {@link Layout}. */
  record GetLayout(String replyTo) implements GroupMessage {}

  /** Describes each tensor of the member at {@code address}. */
  record Layout(String address, List<String> tensors) implements GroupMessage {
    public Layout {
      tensors = List.copyOf(tensors);
    }
  }

  /**
   * The facts about a member that are fixed while its node runs.
   *
   * @param id random; kept when the node restarts
   * @param startedMs epoch time of the member's first start, which orders members by seniority
   * @param nodeStarts number of nodes that have served the member
   */
  record Identity(
      long id,
      long startedMs,
      long nodeStarts,
      String group,
      String address,
      String build,
      long layoutHash,
      Route route) {
    /** A total order on which all members agree, however wrong their clocks are. */
    public boolean isSeniorTo(Identity other) {
      return startedMs == other.startedMs ? id < other.id : startedMs < other.startedMs;
    }
  }

  /** The lifecycle of a member. */
  enum Phase {
    /** The member looks for its peers, and has no slot. */
    SEARCHING,
    /** The member has a slot, and waits for a peer's model. */
    JOINING,
    /** The member pushes and mixes. */
    TRAINING,
    /** The trainer waits for the final consensus. */
    FINISHING,
    /** The trainer has given up waiting, and has not stepped since. No member waits for it. */
    WITHDRAWN;

    public boolean hasModel() {
      return this != SEARCHING && this != JOINING;
    }
  }

  /**
   * The state on which other members act.
   *
   * @param slot −1 while searching
   * @param incarnation the random tag of this claim of the slot
   * @param stepsBefore the group's mean progress when the member joined
   * @param mean the consensus that this member holds, and offers to the others
   * @param meanTaken the id of the last consensus that this member has taken
   */
  record State(
      Phase phase,
      int slot,
      int incarnation,
      boolean isDiverged,
      long stepsBefore,
      Request request,
      Mean mean,
      long meanTaken) {}

  /**
   * Asks the member with the id {@code donor} for its model in full precision.
   *
   * @param number the sequence number for the answer
   * @param mean the id of the {@link Mean} that the model must be; 0 for any model
   */
  record Request(long donor, long number, long mean) {
    public static final Request NONE = new Request(0, 0, 0);
  }

  /**
   * Announces that the sender's model is the mean of {@code size} models.
   *
   * @param id random and positive
   * @param size 0 if every model has diverged
   */
  record Mean(long id, int size) {
    public static final Mean NONE = new Mean(0, 0);

    /** A total order, which settles the rare case that two members have led. */
    public boolean prevailsOver(Mean other) {
      return size == other.size ? id > other.id : size > other.size;
    }
  }

  /**
   * The measurements of a member.
   *
   * @param steps the trainer's steps when the heartbeat was sent
   * @param seconds time since the node started, which {@code totals} cover
   * @param loss the trainer's latest loss; NaN if unknown
   * @param staleness mean over the peers of their steps that the model lacks
   */
  record Statistics(
      long steps,
      boolean isPaused,
      double seconds,
      double loss,
      double staleness,
      CounterTotals totals) {}

  /** The key material for frames. Every member adopts the oldest secret that it hears of. */
  record Secret(long drawnMs, RunSecret value) {
    public static final Secret NONE = new Secret(Long.MAX_VALUE, RunSecret.NONE);

    public boolean isOlderThan(Secret other) {
      return drawnMs == other.drawnMs
          ? value.first() < other.value.first()
          : drawnMs < other.drawnMs;
    }
  }
}
