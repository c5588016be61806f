package dev.starling.site;

import dev.starling.federation.SiteRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * number of sites. Each site counts the votes itself with a {@link VoteCount}, and so adopts no
 * mean on a peer's word. A mean that is withheld gets no votes: its leader keeps it, and the other
 * sites treat that leader as one that has given up.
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
 *
 * <p>The leader is the first connected site in alphabetical order. It leaves out a site that has
 * fallen behind, or was absent at the best validation, unless the quorum needs that site. If the
 * leader claims that the final models agree, a site votes only for a mean that is close to its own
 * final model. If it claims that they differ, a site fetches them and computes the mean itself. A
 * site that cannot, or gets another mean, votes all the same, so that no absent or lying site
 * blocks the run; the submitter learns of it. A site that returns before its wait is over gets the
 * decided mean and the votes from any one peer.
 */
final class MeanAgreement {
  /** The longest that a leader waits for the model of a site that it hears. */
  static final long COLLECTING_NS = 60_000_000_000L;

  /** The order of proposals, by their sites; no vote at all is the lowest. */
  private static final Comparator<List<String>> ORDER =
      Comparator.<List<String>>comparingInt(List::size).thenComparing(List::toString);

  /** The longest that one peer's silence keeps the site from asking another for a mean. */
  private static final long TURN_NS = 10_000_000_000L;

  private static final int MAX_REASON_CHARS = 200;

  private final Site site;
  private final SiteRequest request;
  private final int quorum;
  private final int parameters;
  private final RunPeers peers;
  private final VoteCount votes;
  private final Map<String, RunMessage.FinalModel> models = new HashMap<>();

  /** By peer, its latest answer to a request for the mean, also if that was invalid. */
  private final Map<String, RunMessage.Mean> answers = new HashMap<>();

  /** By peer, the proposal that it has passed on, unless this site has rejected it. */
  private final Map<String, FinalMix> proposals = new TreeMap<>();

  // Each of the next two is null until there is one.
  private VoteCount.Decision decided;
  private RunPeer askedForMean;

  private long askedForMeanNs;
  private FinalMix ownVote;
  private String ownSha256;
  private String withheldElsewhere = "";
  private boolean isLeading;
  private long leadingSinceNs;

  /** By the sites of a proposal, when this site began to fetch their models. */
  private final Map<List<String>, Long> fetchingSinceNs = new HashMap<>();

  /**
   * @param ownVote from before a restart; {@link FinalMix#NONE} if the site has not voted
   */
  MeanAgreement(
      Site site,
      SiteRequest request,
      String ticketSha256,
      int parameters,
      RunPeers peers,
      FinalMix ownVote) {
    this.site = site;
    this.request = request;
    this.parameters = parameters;
    this.peers = peers;
    this.ownVote = ownVote;
    ownSha256 = ownVote.sha256();
    quorum = request.quorum();
    votes = new VoteCount(site, request, ticketSha256);
  }

  /** Returns the votes that decide a mean of so many sites. */
  static int requiredVotes(int sites, int quorum) {
    return Math.max(quorum, (int) Math.ceil(sites / 2.0 + quorum / 4.0));
  }

  void onFinalModel(RunPeer from, RunMessage.FinalModel model) {
    from.onAnswered();
    models.put(from.name, model);
  }

  void onHeartbeat(String from, RunMessage.Heartbeat heartbeat) {
    heartbeat.votes().stream().findFirst().ifPresent(vote -> votes.onVote(from, vote));
  }

  /** Takes note of the site's own vote, once that is on disk. */
  void onVoted(FinalMix mean) {
    ownVote = mean;
    ownSha256 = mean.sha256();
  }

  void onMean(RunPeer from, RunMessage.Mean mean) {
    FinalMix sent = mean.mix();
    FinalMix mix = new FinalMix(sent.theta(), sent.sites(), sent.withheld(), sent.modelsDiffer());
    from.onAnswered();
    answers.put(from.name, mean);
    if (mean.isDecided() && !mix.withheld().isEmpty()) {
      from.onWithheld();
      String reason =
          mix.withheld().substring(0, Math.min(MAX_REASON_CHARS, mix.withheld().length()));
      withheldElsewhere =
          "site %s found no mean to release: %s"
              .formatted(from.name, reason.replaceAll("\\p{Cntrl}", "?"));
    } else if (isWellFormed(mix)) {
      votes.onMean(from, mix, mean.votes());
      if (!mean.isDecided() && mix.sites().contains(site.name())) {
        proposals.put(from.name, mix);
      }
    }
  }

  private boolean isWellFormed(FinalMix mix) {
    List<String> sites = mix.sites();
    return mix.isReleased()
        && FinalMix.isUsable(mix.theta(), parameters)
        && sites.size() >= quorum
        && sites.size() <= peers.slots()
        && sites.equals(sites.stream().distinct().sorted().filter(request::admits).toList());
  }

  /** Returns the run's result, once this site has counted enough votes or has withheld the mean. */
  Optional<VoteCount.Decision> decision() {
    if (decided == null) {
      decided = votes.decision(ownVote, ownSha256).orElse(null);
    }
    return Optional.ofNullable(decided);
  }

  /** Returns whether a peer that this site hears claims a decided mean, and has yet to send it. */
  boolean awaitsDecision() {
    return peers.all().stream().anyMatch(peer -> peer.isHeard() && owesDecision(peer));
  }

  private boolean owesDecision(RunPeer peer) {
    return peer.state().hasMean() && !hasSentDecision(peer);
  }

  private boolean hasSentDecision(RunPeer peer) {
    return answers.containsKey(peer.name) && answers.get(peer.name).isDecided();
  }

  /** Returns the reason of a peer that has withheld the mean; empty if none has. */
  String withheldElsewhere() {
    return withheldElsewhere;
  }

  /** Returns the peers that have sent a mean as decided for which this site lacks the votes. */
  List<String> unverifiedClaims() {
    return peers.all().stream()
        .filter(peer -> hasSentDecision(peer) && !peer.hasGivenUp())
        .map(peer -> peer.name)
        .toList();
  }

  /**
   * Asks one peer at a time for the decided mean, or for a proposal that awaits this site's vote.
   */
  void fetchMean(boolean hasFinalModel, long nowNs) {
    if (decision().isPresent()
        || (askedForMean != null
            && askedForMean.isAnswering()
            && nowNs - askedForMeanNs < TURN_NS)) {
      return;
    }
    boolean wantsProposal = hasFinalModel && mayMove() && higherProposal().isEmpty();
    List<RunPeer> holders =
        peers.all().stream()
            .filter(peer -> peer.isHeard() && !peer.isAnswering())
            .filter(peer -> owesDecision(peer) || hasWantedVote(peer, wantsProposal))
            .toList();
    // The holders take turns, since one of them may be unable to answer.
    askedForMean =
        holders.isEmpty()
            ? null
            : holders.get((holders.indexOf(askedForMean) + 1) % holders.size());
    if (askedForMean != null) {
      askedForMeanNs = nowNs;
      ask(askedForMean, RunMessage.Item.MEAN, nowNs);
    }
  }

  private boolean hasWantedVote(RunPeer peer, boolean wantsProposal) {
    List<String> vote = peer.state().vote();
    if (!peer.isLinked()
        || (answers.containsKey(peer.name) && answers.get(peer.name).mix().sites().equals(vote))) {
      return false;
    }
    return wantsProposal && vote.contains(site.name()) && isHigher(vote);
  }

  /** Returns whether the site has not voted, or has voted for a mean that can never be decided. */
  private boolean mayMove() {
    List<String> sites = ownVote.sites();
    long lost =
        peers.all().stream()
            .filter(peer -> sites.contains(peer.name) && isHigher(peer.state().vote()))
            .count();
    return sites.size() - lost < requiredVotes(sites.size(), quorum);
  }

  private Optional<FinalMix> higherProposal() {
    return proposals.values().stream()
        .filter(proposal -> isHigher(proposal.sites()))
        .max(Comparator.comparing(FinalMix::sites, ORDER));
  }

  private boolean isHigher(List<String> sites) {
    return ORDER.compare(sites, ownVote.sites()) > 0;
  }

  private void rejectProposals(Supplier<RunMessage.FinalModel> own) {
    for (String sender : List.copyOf(proposals.keySet())) {
      FinalMix proposal = proposals.get(sender);
      if (isHigher(proposal.sites()) && mayMove() && !proposal.mayInclude(own.get().theta())) {
        proposals.remove(sender);
        site.log()
            .warn(
                "run {}: site {} proposes a mean that cannot include this site's model, and gets no vote",
                request.runId(),
                sender);
      }
    }
  }

  /** Returns the mean for which this site should vote now, if any. Requires a final model. */
  Optional<FinalMix> nextVote(Supplier<RunMessage.FinalModel> own, long nowNs) {
    rejectProposals(own);
    if (!proposals.isEmpty()
        || !ownVote.sites().isEmpty()
        || !peers.leader(false).equals(site.name())) {
      isLeading = false;
      return higherProposal()
          .filter(any -> mayMove())
          .flatMap(mix -> mix.modelsDiffer() ? recomputed(mix, own, nowNs) : Optional.of(mix));
    }
    leadingSinceNs = isLeading ? leadingSinceNs : nowNs;
    isLeading = true;
    SortedMap<String, RunMessage.FinalModel> collected = new TreeMap<>();
    boolean mustWait = awaitsDecision() && nowNs - leadingSinceNs < COLLECTING_NS;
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
      decided = new VoteCount.Decision(mix, List.of());
    }
    return Optional.empty();
  }

  /**
   * Returns the site's own mean of a proposal's sites if that is the same, and else the proposal;
   * empty while a model is on its way.
   */
  private Optional<FinalMix> recomputed(
      FinalMix proposal, Supplier<RunMessage.FinalModel> own, long nowNs) {
    long sinceNs = fetchingSinceNs.computeIfAbsent(proposal.sites(), any -> nowNs);
    List<RunPeer> awaited =
        peers.linked().stream()
            .filter(peer -> proposal.sites().contains(peer.name) && !models.containsKey(peer.name))
            .filter(peer -> peer.state().phase().takesPart())
            .toList();
    if (!awaited.isEmpty() && nowNs - sinceNs < COLLECTING_NS) {
      awaited.stream()
          .filter(peer -> !peer.isAnswering())
          .forEach(peer -> ask(peer, RunMessage.Item.FINAL_MODEL, nowNs));
      return Optional.empty();
    }
    SortedMap<String, RunMessage.FinalModel> fetched = new TreeMap<>(models);
    fetched.put(site.name(), own.get());
    fetched.keySet().retainAll(proposal.sites());
    FinalMix mean = FinalMix.of(fetched, parameters, quorum);
    return Optional.of(
        mean.isReleased() && mean.sha256().equals(proposal.sha256()) ? mean : proposal);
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
    site.network().send(peer.name, new RunMessage.Ask(request.runId(), item));
  }
}
