package dev.starling.site;

import dev.starling.federation.SiteRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Agrees with the peers on the final mean of a run. Used by one thread.
 *
 * <p>The leader collects the final models of the sites that follow it, and proposes their mean.
 * Each site of that mean votes for it, unless it has voted before; a vote is on disk before it is
 * announced. Any voter passes the proposal on, so the loss of the leader delays the decision at
 * most. A mean of m sites is decided with max(q, m/2 + q/4) votes, where q is the run's least
 * number of sites, and every site that hears of the decision adopts it.
 *
 * <p>Two leaders in quick succession can split the votes. Proposals are therefore ordered, and a
 * site moves its vote to a higher one once so many sites have voted for higher ones that its own
 * can never be decided. No vote moves down, so no vote for a mean that can be decided ever moves.
 *
 * <p>Two sides of a split network may each decide. The danger in that is a submitter who subtracts
 * one mean from the other. But the two means have no voter in common, so at least 2·(v₁ + v₂) − m₁
 * − m₂ ≥ q sites are in one of them only. No majority is needed, so any q sites can finish a run.
 *
 * <p>The vote cannot finish while too many of a proposal's sites are missing. The run then waits as
 * it does in any other outage.
 */
final class MeanAgreement {
  /** The longest that a leader waits for the model of a site that it hears. */
  static final long COLLECTING_NS = 60_000_000_000L;

  /** The order of proposals, by their sites; no vote at all is the lowest. */
  private static final Comparator<List<String>> ORDER =
      Comparator.<List<String>>comparingInt(List::size).thenComparing(List::toString);

  private final Site site;
  private final String runId;
  private final int quorum;
  private final int parameters;
  private final RunPeers peers;
  private final Map<String, RunMessage.FinalModel> models = new HashMap<>();

  // Each of the next three is null until there is one.
  private FinalMix proposal;
  private FinalMix decided;
  private RunPeer askedForMean;

  private boolean isLeading;
  private long leadingSinceNs;

  MeanAgreement(Site site, SiteRequest request, int parameters, RunPeers peers) {
    this.site = site;
    this.parameters = parameters;
    this.peers = peers;
    runId = request.runId();
    quorum = request.quorum();
  }

  /** Returns the votes that decide a mean of so many sites. */
  static int requiredVotes(int sites, int quorum) {
    return Math.max(quorum, (int) Math.ceil(sites / 2.0 + quorum / 4.0));
  }

  void onFinalModel(RunPeer from, RunMessage.FinalModel model) {
    models.put(from.name, model);
  }

  void onMean(RunMessage.Mean mean) {
    FinalMix mix = mean.mix();
    boolean isValid =
        mix.theta().length == 0
            ? !mix.withheld().isEmpty()
            : FinalMix.isUsable(mix.theta(), parameters)
                && (!mix.isReleased() || Set.copyOf(mix.sites()).size() >= quorum);
    if (isValid && mean.isDecided() && decided == null) {
      decided = mix;
    } else if (isValid && mix.isReleased() && mix.sites().contains(site.name())) {
      proposal = mix;
    }
  }

  /** Returns the run's result, if this site has heard of one or has counted enough votes. */
  Optional<FinalMix> decision(FinalMix ownVote) {
    List<String> sites = ownVote.sites();
    if (decided == null && !sites.isEmpty()) {
      long votes =
          (sites.contains(site.name()) ? 1 : 0)
              + peers.all().stream()
                  .filter(peer -> sites.contains(peer.name) && peer.state().vote().equals(sites))
                  .count();
      decided = votes >= requiredVotes(sites.size(), quorum) ? ownVote : null;
    }
    return Optional.ofNullable(decided);
  }

  /** Returns whether a peer that this site hears has the decided mean. */
  boolean isDecidedElsewhere() {
    return peers.all().stream().anyMatch(peer -> peer.isHeard() && peer.state().hasMean());
  }

  /**
   * Asks one peer at a time for the decided mean, or for a proposal that awaits this site's vote.
   */
  void fetchMean(boolean hasFinalModel, FinalMix ownVote, long nowNs) {
    if (decided != null || (askedForMean != null && askedForMean.isAnswering())) {
      return;
    }
    boolean wantsProposal = hasFinalModel && mayMove(ownVote) && !hasHigherProposal(ownVote);
    List<RunPeer> holders =
        peers.all().stream()
            .filter(RunPeer::isHeard)
            .filter(
                peer ->
                    peer.state().hasMean()
                        || (wantsProposal
                            && peer.isLinked()
                            && peer.state().vote().contains(site.name())
                            && isHigher(peer.state().vote(), ownVote)))
            .toList();
    // The holders take turns, since one of them may be unable to answer.
    askedForMean =
        holders.isEmpty()
            ? null
            : holders.get((holders.indexOf(askedForMean) + 1) % holders.size());
    if (askedForMean != null) {
      ask(askedForMean, RunMessage.Item.MEAN, nowNs);
    }
  }

  /** Returns whether the site has not voted, or has voted for a mean that can never be decided. */
  private boolean mayMove(FinalMix ownVote) {
    List<String> sites = ownVote.sites();
    long lost =
        peers.all().stream()
            .filter(peer -> sites.contains(peer.name) && isHigher(peer.state().vote(), ownVote))
            .count();
    return sites.size() - lost < requiredVotes(sites.size(), quorum);
  }

  private boolean hasHigherProposal(FinalMix ownVote) {
    return proposal != null && isHigher(proposal.sites(), ownVote);
  }

  private static boolean isHigher(List<String> sites, FinalMix ownVote) {
    return ORDER.compare(sites, ownVote.sites()) > 0;
  }

  /** Returns the mean for which this site should vote now, if any. Requires a final model. */
  Optional<FinalMix> nextVote(FinalMix ownVote, Supplier<RunMessage.FinalModel> own, long nowNs) {
    if (proposal != null
        || !ownVote.sites().isEmpty()
        || !peers.leader(false).equals(site.name())) {
      isLeading = false;
      return Optional.ofNullable(proposal)
          .filter(any -> mayMove(ownVote) && hasHigherProposal(ownVote));
    }
    leadingSinceNs = isLeading ? leadingSinceNs : nowNs;
    isLeading = true;
    SortedMap<String, RunMessage.FinalModel> collected = new TreeMap<>();
    boolean mustWait = isDecidedElsewhere();
    for (RunPeer peer : peers.all()) {
      mustWait |= collect(peer, collected, nowNs);
    }
    if (mustWait || collected.size() + 1 < quorum) {
      return Optional.empty();
    }
    collected.put(site.name(), own.get());
    FinalMix mix = FinalMix.of(collected, parameters, quorum);
    if (mix.isReleased()) {
      // If this site's own model is not in the mean, its vote only announces the proposal.
      return Optional.of(mix);
    }
    // A mean that is withheld needs no vote. But an absent site may bring the model that is
    // lacking.
    if (peers.all().stream()
        .allMatch(peer -> collected.containsKey(peer.name) || peer.hasGivenUp())) {
      decided = mix;
    }
    return Optional.empty();
  }

  /**
   * Adds a follower's model to {@code collected}, and returns whether the leader must wait for the
   * peer.
   */
  private boolean collect(RunPeer peer, Map<String, RunMessage.FinalModel> collected, long nowNs) {
    SiteState state = peer.state();
    long ledNs = nowNs - leadingSinceNs;
    boolean follows =
        peer.isLinked()
            && state.phase() == SiteState.Phase.MIXING
            && state.vote().isEmpty()
            && state.leader().equals(site.name());
    if (follows && models.containsKey(peer.name)) {
      collected.put(peer.name, models.get(peer.name));
      return false;
    }
    if (follows && !peer.isAnswering()) {
      ask(peer, RunMessage.Item.FINAL_MODEL, nowNs);
    }
    // A peer that does not follow may be about to, or its own vote may be about to succeed.
    boolean isComing = follows || (peer.isLinked() && state.vote().contains(site.name()));
    return isComing ? ledNs < COLLECTING_NS : peer.isExpected(nowNs) && ledNs < RunPeer.ABSENT_NS;
  }

  private void ask(RunPeer peer, RunMessage.Item item, long nowNs) {
    peer.onAsked(nowNs);
    site.network().send(peer.name, new RunMessage.Ask(runId, item));
  }
}
