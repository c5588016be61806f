package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import java.util.function.Predicate;

/** The peers of a {@link GroupView} by slot. Sets of slots are bit masks. Immutable. */
public final class PeerTable {
  private final GroupView view;
  private final Peer[] bySlot = new Peer[ExternalLearner.SLOTS];
  private final int[] incarnations = new int[ExternalLearner.SLOTS];
  private long occupied;
  private long joined;
  private long exchanging;
  private long remote;

  /**
   * @param isRemote tells whether frames for a peer go to another machine
   */
  public PeerTable(GroupView view, Predicate<Peer> isRemote) {
    this.view = view;
    for (Peer peer : view.peers()) {
      if (peer.slot() >= 0 && prevails(peer, bySlot[peer.slot()])) {
        bySlot[peer.slot()] = peer;
      }
    }
    for (int slot = 0; slot < bySlot.length; slot++) {
      Peer peer = bySlot[slot];
      if (peer != null) {
        incarnations[slot] = peer.state().incarnation();
        occupied |= 1L << slot;
        joined |= peer.hasModel() ? 1L << slot : 0;
        exchanging |= peer.isExchanging() ? 1L << slot : 0;
        remote |= isRemote.test(peer) ? 1L << slot : 0;
      }
    }
  }

  /** Settles two claims to one slot: the older member keeps the slot unless it has died. */
  private static boolean prevails(Peer peer, Peer other) {
    if (other == null || peer.isOverdue() != other.isOverdue()) {
      return other == null || other.isOverdue();
    }
    return peer.identity().isSeniorTo(other.identity());
  }

  GroupView view() {
    return view;
  }

  /** Returns the holder of a slot; null if the slot is vacant. */
  public Peer at(int slot) {
    return bySlot[slot];
  }

  /** Returns each holder's incarnation, or 0. Callers must not modify the array. */
  int[] incarnations() {
    return incarnations;
  }

  long occupied() {
    return occupied;
  }

  /** Returns the slots whose holders have a model. */
  long joined() {
    return joined;
  }

  /** Returns the slots whose holders would answer a request for an exchange. */
  long exchanging() {
    return exchanging;
  }

  /** Returns the slots whose holders are on other machines. */
  long remote() {
    return remote;
  }
}
