package dev.starling.cluster.group;

import dev.starling.cluster.messages.GroupMessage.Heartbeat;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.Secret;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The membership list of one member: a heartbeat failure detector, and the addresses that may hold
 * further members. Silence is counted in the member's own ticks, so that a process that was
 * suspended does not declare all others dead. Does no input or output; used by one thread.
 */
final class Roster {
  /** Five seconds. A peer that is dropped by mistake returns with its next heartbeat. */
  static final int LOST_TICKS = 20;

  /** Ten seconds, after which a node that accepts connections but is silent is not waited for. */
  static final int SEARCH_TICKS = 40;

  private final Identity self;
  private final Map<Long, Peer> peers = new LinkedHashMap<>();

  /** Addresses that get heartbeats but have not answered, with the ticks for which they will. */
  private final Map<String, Integer> contacts = new HashMap<>();

  /** The addresses of the first search that have not answered; null until that search is done. */
  private Set<String> awaited;

  private Secret secret;
  private int ticks;

  Roster(Identity self, Secret secret) {
    this.self = self;
    this.secret = secret;
  }

  /** Records the addresses at which a search has found an open port. */
  void onFound(Collection<String> addresses) {
    addresses.forEach(this::contact);
    if (awaited == null) {
      awaited = new HashSet<>(addresses);
      awaited.retainAll(contacts.keySet());
      ticks = 0;
    }
  }

  /**
   * Records the heartbeat of a compatible member.
   *
   * @return whether the sender's node is new
   */
  boolean onHeartbeat(Heartbeat heartbeat) {
    Identity sender = heartbeat.identity();
    Peer known = peers.get(sender.id());
    if (sender.id() == self.id()
        || (known != null && known.identity().nodeStarts() > sender.nodeStarts())) {
      return false;
    }
    boolean isNew = known == null || !known.identity().equals(sender);
    if (isNew) {
      onLeft(sender.address());
    }
    peers.put(sender.id(), new Peer(heartbeat, 0));
    heartbeat.peers().forEach(this::contact);
    if (heartbeat.secret().isOlderThan(secret)) {
      secret = heartbeat.secret();
    }
    return isNew;
  }

  /** Forgets whoever was at {@code address}. */
  void onLeft(String address) {
    peers.values().removeIf(peer -> peer.identity().address().equals(address));
    contacts.remove(address);
    if (awaited != null) {
      awaited.remove(address);
    }
  }

  /** Ages all entries by one heartbeat interval. */
  void onTick() {
    ticks = Math.min(SEARCH_TICKS, ticks + 1);
    peers.replaceAll((id, peer) -> new Peer(peer.heartbeat(), peer.silentTicks() + 1));
    peers.values().removeIf(peer -> peer.silentTicks() >= LOST_TICKS);
    contacts.replaceAll((address, left) -> left - 1);
    contacts.values().removeIf(left -> left <= 0);
  }

  /** Returns the addresses that have had heartbeats for as long as they will, without answering. */
  List<String> unanswered() {
    return contacts.keySet().stream().filter(address -> contacts.get(address) == 1).toList();
  }

  /** Returns the addresses of the live peers. */
  List<String> peerAddresses() {
    return peers.values().stream().map(peer -> peer.identity().address()).toList();
  }

  /** Returns the addresses to which heartbeats go. */
  Set<String> targets() {
    Set<String> targets = new LinkedHashSet<>(peerAddresses());
    targets.addAll(contacts.keySet());
    return targets;
  }

  Secret secret() {
    return secret;
  }

  GroupView view() {
    boolean isSearchOver = awaited != null && (awaited.isEmpty() || ticks >= SEARCH_TICKS);
    return new GroupView(new ArrayList<>(peers.values()), isSearchOver, secret.value());
  }

  private void contact(String address) {
    if (!address.equals(self.address()) && !peerAddresses().contains(address)) {
      contacts.putIfAbsent(address, SEARCH_TICKS);
    }
  }
}
