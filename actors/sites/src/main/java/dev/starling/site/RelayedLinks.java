package dev.starling.site;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Verifies that sites which this one reaches only through a peer take part in the run, by challenge
 * and response. Used by one thread.
 *
 * <p>A site that needs such sites for its quorum puts a random nonce into its heartbeats. Its
 * linked peers pass the nonce on to theirs, which sign it, and the {@link LivenessProof} returns
 * the same way. A peer can withhold a proof, but can neither forge nor reuse one. Nothing is signed
 * or sent while every site has enough links of its own.
 */
final class RelayedLinks {
  private static final long RENEW_NS = 1_000_000_000;

  /**
   * A proof counts for this long after its nonce was drawn. The time covers the renewal, four hops
   * with a heartbeat interval each, and one lost proof.
   */
  private static final long VALID_NS = 4_000_000_000L;

  private final Site site;
  private final String ticketSha256;
  private final RunPeers peers;

  /** The site's own valid nonces, and when it drew them. */
  private final Map<Long, Long> drawnNs = new HashMap<>();

  /** By site, when the latest nonce that it has signed was drawn. */
  private final Map<String, Long> provenNs = new HashMap<>();

  /** By peer, the nonces in its latest heartbeat. */
  private final Map<String, Map<String, Long>> heardNonces = new HashMap<>();

  /** By site, the latest proof that has come from that site itself; includes this site's. */
  private final Map<String, LivenessProof> proofs = new HashMap<>();

  /** By receiver and signer, the nonces of the last proof that was sent. */
  private final Map<List<String>, List<Long>> sent = new HashMap<>();

  /** Empty while the site needs no proof. */
  private OptionalLong nonce = OptionalLong.empty();

  RelayedLinks(Site site, String ticketSha256, RunPeers peers) {
    this.site = site;
    this.ticketSha256 = ticketSha256;
    this.peers = peers;
  }

  /** Renews the nonce if one is needed, and returns the sites whose proofs are valid now. */
  Set<String> update(long nowNs) {
    drawnNs.values().removeIf(ns -> nowNs - ns >= VALID_NS);
    provenNs.values().removeIf(ns -> nowNs - ns >= VALID_NS);
    if (!peers.dependsOnRelay()) {
      nonce = OptionalLong.empty();
    } else if (nonce.isEmpty()
        || drawnNs.values().stream().allMatch(ns -> nowNs - ns >= RENEW_NS)) {
      nonce = OptionalLong.of(site.seeds().getAsLong());
      drawnNs.put(nonce.getAsLong(), nowNs);
    }
    return provenNs.keySet();
  }

  /** Returns whether a nonce of this site or of another is on its way through this one. */
  boolean isInUse() {
    return nonce.isPresent()
        || peers.linked().stream()
            .anyMatch(peer -> !heardNonces.getOrDefault(peer.name, Map.of()).isEmpty());
  }

  void onHeartbeat(String from, RunMessage.Heartbeat heartbeat) {
    heardNonces.put(from, heartbeat.nonces());
    for (LivenessProof proof : heartbeat.proofs().stream().limit(peers.slots()).toList()) {
      if (proof.nonces().size() > peers.slots() * peers.slots()) {
        continue;
      }
      if (proof.site().equals(from)) {
        proofs.put(from, proof);
      } else if (peers.admits(proof.site())) {
        proof.nonces().stream()
            .map(drawnNs::get)
            .filter(Objects::nonNull)
            .max(Comparator.naturalOrder())
            .filter(ns -> proof.isAuthentic(site.signatures(), ticketSha256))
            .ifPresent(ns -> provenNs.merge(proof.site(), ns, Math::max));
      }
    }
  }

  /** Signs the nonces that linked peers pass on, if they have changed. Only while taking part. */
  void answerNonces() {
    List<Long> nonces =
        peers.linked().stream().flatMap(this::passedOnBy).distinct().sorted().toList();
    LivenessProof own = proofs.get(site.name());
    if (!nonces.isEmpty() && (own == null || !own.nonces().equals(nonces))) {
      proofs.put(site.name(), LivenessProof.of(site, ticketSha256, nonces));
    }
  }

  private Stream<Long> passedOnBy(RunPeer peer) {
    return heardNonces.getOrDefault(peer.name, Map.of()).entrySet().stream()
        .filter(entry -> !entry.getKey().equals(peer.name) && !entry.getKey().equals(site.name()))
        .map(Map.Entry::getValue)
        .limit(peers.slots());
  }

  /** Returns the nonces for the next heartbeats, by the site that has drawn each. */
  Map<String, Long> nonces() {
    Map<String, Long> nonces = new TreeMap<>();
    nonce.ifPresent(own -> nonces.put(site.name(), own));
    peers.linked().forEach(peer -> nonceOf(peer).ifPresent(its -> nonces.put(peer.name, its)));
    return nonces;
  }

  private Optional<Long> nonceOf(RunPeer peer) {
    return Optional.ofNullable(heardNonces.getOrDefault(peer.name, Map.of()).get(peer.name));
  }

  /** Returns the proofs that a peer needs or passes on, each only once. */
  List<LivenessProof> takeProofsFor(RunPeer receiver) {
    Stream<String> own = passedOnBy(receiver).limit(1).map(any -> site.name());
    Stream<String> others =
        nonceOf(receiver).stream().flatMap(any -> peers.linked().stream()).map(peer -> peer.name);
    List<LivenessProof> fresh = new ArrayList<>();
    for (String signer : Stream.concat(own, others).toList()) {
      LivenessProof proof = proofs.get(signer);
      if (proof != null
          && !signer.equals(receiver.name)
          && !proof.nonces().equals(sent.put(List.of(receiver.name, signer), proof.nonces()))) {
        fresh.add(proof);
      }
    }
    return fresh;
  }
}
