package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.group.MemberIdentity;
import dev.starling.group.MemberReport;
import dev.starling.group.MemberState;
import dev.starling.group.Peer;
import dev.starling.group.TrainerReport;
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
      MemberState state,
      Statistics statistics,
      List<String> peers,
      List<NodeLink> links,
      Secret secret)
      implements GroupMessage, MemberReport {
    public Heartbeat {
      peers = List.copyOf(peers);
      links = List.copyOf(links);
    }

    /** Returns the last heartbeat of a real node's peer. */
    public static Heartbeat of(Peer peer) {
      return (Heartbeat) peer.heartbeat();
    }

    @Override
    public long steps() {
      return statistics.steps();
    }

    @Override
    public long modelAge() {
      return statistics.modelAge();
    }

    @Override
    public boolean isPaused() {
      return statistics.isPaused();
    }

    @Override
    public TrainerReport trainer() {
      return statistics.trainer();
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

  /** A {@link MemberIdentity}, with what must match among members and the route for frames. */
  record Identity(
      long id,
      long startedMs,
      long nodeStarts,
      String group,
      String address,
      String build,
      long layoutHash,
      boolean isEqualWeight,
      boolean hasOuterGain,
      Route route)
      implements MemberIdentity {}

  /**
   * The measurements of a member.
   *
   * @param steps the trainer's steps when the heartbeat was sent
   * @param modelAge as {@link MemberReport#modelAge()}
   * @param seconds time since the node started, which {@code totals} cover
   * @param loss the trainer's latest loss; NaN if unknown
   * @param staleness mean over the peers of their steps that the model lacks
   */
  record Statistics(
      long steps,
      long modelAge,
      boolean isPaused,
      TrainerReport trainer,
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
