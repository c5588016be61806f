package dev.starling.site;

import dev.starling.federation.Participation;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The other sites of a run, and what follows from their links. Used by one thread. */
final class RunPeers {
  private final Site site;
  private final SiteRequest request;
  private final SortedMap<String, RunPeer> byName = new TreeMap<>();
  private final int ownSlot;
  private int nextSlot;
  private List<RunPeer> linked = List.of();

  /**
   * @param known the site's records from before a restart
   */
  RunPeers(Site site, SiteRequest request, List<Participation> known) {
    this.site = site;
    this.request = request;
    List<String> founders = request.siteNames();
    nextSlot = founders.size();
    ownSlot = founders.contains(site.name()) ? founders.indexOf(site.name()) : nextSlot++;
    known.forEach(this::add);
    founders.forEach(this::admit);
  }

  private void add(Participation known) {
    int slot = request.siteNames().indexOf(known.site());
    if (admits(known.site()) && (slot >= 0 || hasRoom())) {
      byName.put(
          known.site(), new RunPeer(slot >= 0 ? slot : nextSlot++, known, site.nanos().nanoTime()));
    }
  }

  /** Returns whether both the request and the site's policy allow another site in the run. */
  boolean admits(String name) {
    return !name.equals(site.name()) && request.admits(name) && site.policy().allowsPeer(name);
  }

  boolean hasRoom() {
    return nextSlot < slots();
  }

  /** Returns the peer of that name, which is added if it may join; empty if it may not. */
  Optional<RunPeer> admit(String name) {
    if (!byName.containsKey(name)) {
      add(new Participation(name, SiteProgress.NONE, List.of(), site.epoch().time()));
    }
    return find(name);
  }

  Optional<RunPeer> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns the peer whose learner has that id, which must exist. */
  RunPeer at(int slot) {
    return all().stream().filter(peer -> peer.slot == slot).findFirst().orElseThrow();
  }

  /** Returns all peers, in alphabetical order. */
  Collection<RunPeer> all() {
    return byName.values();
  }

  /** Returns the peers that were {@link RunPeer#isLinked} at the last {@link #update}. */
  List<RunPeer> linked() {
    return linked;
  }

  int ownSlot() {
    return ownSlot;
  }

  /** Returns the number of learner ids. */
  int slots() {
    return request.sites().size() + SiteRequest.SPARE_SLOTS;
  }

  void update(long nowNs) {
    long nowMs = site.epoch().time();
    all().forEach(peer -> peer.update(nowNs, nowMs));
    linked = all().stream().filter(RunPeer::isLinked).toList();
  }

  /**
   * Returns whether this site or a linked peer has links to enough sites to take the final mean.
   * That site and its peers then all train, so no site spends budget on a model that cannot be
   * released, and a single broken link between two sites stops nobody.
   *
   * @param proven sites that have shown that they take part; see {@link RelayedLinks}
   */
  boolean hasQuorum(Set<String> proven) {
    if (!dependsOnRelay()) {
      return isEnough(linked.size());
    }
    Set<String> verified = new HashSet<>(proven);
    linked.forEach(peer -> verified.add(peer.name));
    return isEnough(verified.size());
  }

  /** Returns whether this site has too few links, and a linked peer says that it has enough. */
  boolean dependsOnRelay() {
    return !isEnough(linked.size())
        && linked.stream().anyMatch(peer -> isEnough(peer.state().links()));
  }

  private boolean isEnough(int links) {
    return links + 1 >= request.quorum();
  }

  /**
   * Returns the first in alphabetical order of this site and its linked peers that could take the
   * final mean; empty if none could. The first of all such sites is the leader of each of its
   * peers.
   *
   * @param hasVoted whether this site has voted, and so cannot propose another mean
   */
  String leader(boolean hasVoted) {
    Stream<String> own =
        isEnough(linked.size()) && !hasVoted ? Stream.of(site.name()) : Stream.empty();
    Stream<String> others =
        linked.stream()
            .filter(peer -> isEnough(peer.state().links()) && peer.state().vote().isEmpty())
            .map(peer -> peer.name);
    return Stream.concat(own, others).min(Comparator.naturalOrder()).orElse("");
  }

  /** Returns whether so many peers have given up that the run cannot have enough sites again. */
  boolean isHopeless() {
    return !isEnough((int) all().stream().filter(peer -> !peer.hasGivenUp()).count());
  }

  /**
   * Returns the progress of the linked peer whose run clock is furthest, if this site has missed a
   * part of the run.
   */
  Optional<SiteProgress> aheadOf(long elapsedNs) {
    return linked.stream()
        .map(peer -> peer.state().progress())
        .filter(progress -> progress.elapsedNs() - elapsedNs > RunPeer.ABSENT_NS)
        .max(Comparator.comparingLong(SiteProgress::elapsedNs));
  }

  /** Returns the records of all sites, this one included, in alphabetical order. */
  List<Participation> participations(SiteProgress own) {
    long nowMs = site.epoch().time();
    return Stream.concat(
            Stream.of(new Participation(site.name(), own, List.of(), nowMs)),
            all().stream().map(peer -> peer.participation(nowMs)))
        .sorted(Comparator.comparing(Participation::site))
        .toList();
  }
}
