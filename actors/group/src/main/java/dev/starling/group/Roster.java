package dev.starling.group;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The membership list of one member: a heartbeat failure detector, and the addresses that may hold
 * further members. Silence is counted in the member's own ticks, so that a process that was
 * suspended does not declare all others dead. Used by one thread.
 */
public final class Roster {
  /** The heartbeat interval, at which the host calls {@link #onTick}. */
  public static final Duration TICK = Duration.ofMillis(250);

  /** Five seconds. A peer that is dropped by mistake returns with its next heartbeat. */
  static final int LOST_TICKS = 20;

  /** Ten seconds, after which a node that accepts connections but is silent is not waited for. */
  static final int SEARCH_TICKS = 40;

  /** Two seconds, within which a node that has the token usually answers. */
  static final int ANSWER_TICKS = 8;

  private final MemberIdentity self;
  private final HeartbeatPort port;
  private final Map<Long, Peer> peers = new LinkedHashMap<>();

  /** The addresses of {@link #peers}, against which each heartbeat's list is checked. */
  private Set<String> heard = Set.of();

  /** Addresses that get heartbeats but have not answered, with the ticks for which they will. */
  private final Map<String, Integer> contacts = new HashMap<>();

  /** The addresses of the first search that have not answered; null until that search is done. */
  private Set<String> awaited;

  private int ticks;
  private long finalMean;

  public Roster(MemberIdentity self, HeartbeatPort port) {
    this.self = self;
    this.port = port;
  }

  /** Records the addresses at which a search has found an open port. */
  public void onFound(Collection<String> addresses) {
    contact(addresses);
    if (awaited == null) {
      awaited = new HashSet<>(addresses);
      awaited.retainAll(contacts.keySet());
      ticks = 0;
    }
    broadcast();
  }

  /** Whether the sender is neither this member nor a node that a later one has replaced. */
  public boolean accepts(MemberIdentity sender) {
    Peer known = peers.get(sender.id());
    return sender.id() != self.id()
        && (known == null || known.identity().nodeStarts() <= sender.nodeStarts());
  }

  /**
   * Records the heartbeat of a compatible member, and answers the first one of each node.
   *
   * @return whether the sender's node is new
   */
  public boolean onHeartbeat(MemberReport heartbeat) {
    MemberIdentity sender = heartbeat.identity();
    if (!accepts(sender)) {
      return false;
    }
    Peer known = peers.get(sender.id());
    boolean isNew = known == null || !known.identity().equals(sender);
    if (isNew) {
      onLeft(sender.address());
    }
    peers.put(sender.id(), new Peer(heartbeat, 0));
    if (isNew) {
      heard = Set.copyOf(peerAddresses());
    }
    contact(heartbeat.peers());
    if (isNew) {
      port.sendHeartbeat(List.of(sender.address()), true);
    }
    return isNew;
  }

  /** Forgets whoever was at {@code address}. */
  public void onLeft(String address) {
    remove(peer -> peer.identity().address().equals(address));
    contacts.remove(address);
    if (awaited != null) {
      awaited.remove(address);
    }
  }

  /** Ages all entries by one heartbeat interval, and sends heartbeats. */
  public void onTick() {
    ticks = Math.min(SEARCH_TICKS, ticks + 1);
    peers.replaceAll((id, peer) -> new Peer(peer.heartbeat(), peer.silentTicks() + 1));
    remove(peer -> peer.silentTicks() >= LOST_TICKS);
    contacts.replaceAll((address, left) -> left - 1);
    contacts.values().removeIf(left -> left <= 0);
    broadcast();
  }

  /** Sends heartbeats now, as is due whenever the member's state has changed. */
  public void broadcast() {
    port.sendHeartbeat(peerAddresses(), true);
    port.sendHeartbeat(contacts.keySet(), false);
  }

  /** Tells everyone who gets heartbeats that this member leaves, and in which state. */
  public void leave() {
    port.sendHeartbeat(peerAddresses(), true);
    peerAddresses().forEach(port::sendLeave);
    contacts.keySet().forEach(port::sendLeave);
  }

  /** Returns the addresses that have had heartbeats for as long as they will, without answering. */
  public List<String> unanswered() {
    return contacts.keySet().stream().filter(address -> contacts.get(address) == 1).toList();
  }

  /** Returns each address that has not answered, once in {@link #ANSWER_TICKS} of its silence. */
  public List<String> overdue() {
    return contacts.keySet().stream()
        .filter(address -> (SEARCH_TICKS - contacts.get(address)) % ANSWER_TICKS == 0)
        .toList();
  }

  public List<String> peerAddresses() {
    return peers.values().stream().map(peer -> peer.identity().address()).toList();
  }

  public GroupView view() {
    boolean isSearchOver = awaited != null && (awaited.isEmpty() || ticks >= SEARCH_TICKS);
    return new GroupView(List.copyOf(peers.values()), isSearchOver, finalMean);
  }

  private void remove(Predicate<Peer> isGone) {
    for (Peer peer : peers.values()) {
      if (isGone.test(peer) && peer.state().isResting()) {
        finalMean = peer.state().meanTaken();
      }
    }
    peers.values().removeIf(isGone);
    heard = Set.copyOf(peerAddresses());
  }

  private void contact(Collection<String> addresses) {
    for (String address : addresses) {
      if (!address.equals(self.address()) && !heard.contains(address)) {
        contacts.putIfAbsent(address, SEARCH_TICKS);
      }
    }
  }
}
