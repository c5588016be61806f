package dev.starling.site;

import dev.starling.federation.SiteRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the votes for the means of a run that a site can verify. A vote counts if its voter has
 * signed it, whoever passes it on. A vote stays valid after its voter has moved on, because a voter
 * only leaves a mean that can never be decided. Used by one thread.
 */
final class VoteCount {
  private final Site site;
  private final SiteRequest request;
  private final String ticketSha256;

  /** By peer, the latest valid vote in its own heartbeats. */
  private final Map<String, SignedVote> announced = new TreeMap<>();

  /** By peer, the latest mean that it has sent. */
  private final Map<String, Received> received = new TreeMap<>();

  /**
   * @param votes the valid ones that came with the mean
   */
  private record Received(FinalMix mean, String sha256, List<SignedVote> votes) {}

  /**
   * A mean with enough votes.
   *
   * @param votes the signed votes of the other sites, which convince a third site
   */
  record Decision(FinalMix mean, List<SignedVote> votes) {}

  VoteCount(Site site, SiteRequest request, String ticketSha256) {
    this.site = site;
    this.request = request;
    this.ticketSha256 = ticketSha256;
  }

  /** Takes the vote in a peer's heartbeat. */
  void onVote(String from, SignedVote vote) {
    SignedVote known = announced.get(from);
    if (vote.site().equals(from)
        && (known == null || !known.meanSha256().equals(vote.meanSha256()))
        && vote.isAuthentic(site.signatures(), ticketSha256)) {
      announced.put(from, vote);
    }
  }

  /** Takes a mean that may be released, with the votes that come with it. */
  void onMean(RunPeer from, FinalMix mean, List<SignedVote> sent) {
    String sha256 = mean.sha256();
    List<SignedVote> votes =
        sent.stream()
            .filter(vote -> vote.meanSha256().equals(sha256) && mean.sites().contains(vote.site()))
            .limit(mean.sites().size())
            .filter(vote -> vote.isAuthentic(site.signatures(), ticketSha256))
            .toList();
    received.put(from.name, new Received(mean, sha256, votes));
  }

  /**
   * Returns a mean that has enough votes, among the site's own and those that peers have sent.
   *
   * @param ownSha256 the hash of {@code ownVote}
   */
  Optional<Decision> decision(FinalMix ownVote, String ownSha256) {
    return Stream.concat(
            Stream.of(count(ownVote, ownSha256, ownSha256)),
            received.values().stream().map(each -> count(each.mean, each.sha256, ownSha256)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<Decision> count(FinalMix mean, String sha256, String ownSha256) {
    Map<String, SignedVote> signed = new TreeMap<>();
    Stream.concat(
            announced.values().stream(),
            received.values().stream().flatMap(each -> each.votes.stream()))
        .filter(vote -> vote.meanSha256().equals(sha256) && mean.sites().contains(vote.site()))
        .forEach(vote -> signed.put(vote.site(), vote));
    Set<String> voters = new HashSet<>(signed.keySet());
    if (sha256.equals(ownSha256)) {
      voters.add(site.name());
    }
    voters.retainAll(mean.sites());
    signed.remove(site.name());
    return voters.size() >= MeanAgreement.requiredVotes(mean.sites().size(), request.quorum())
        ? Optional.of(new Decision(mean, List.copyOf(signed.values())))
        : Optional.empty();
  }
}
