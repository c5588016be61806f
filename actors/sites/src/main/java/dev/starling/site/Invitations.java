package dev.starling.site;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.RefusedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Lets an idle site join a run to which a peer invites it. The site asks for the run's outline
 * first, and for the ticket only if its policy allows the outline. Used by one thread.
 *
 * <p>A ticket does not expire, so a peer could replay that of a run which ended long ago. The site
 * therefore joins only a run to which two of its sites invite it at the same time, or to which it
 * has itself consented within the run's wait. Neither test compares the clocks of two machines.
 *
 * <p>All sites of the run must accept the new site as a peer, and it must accept every site that
 * may join.
 */
final class Invitations {
  /** The time without an answer after which the site asks again. */
  private static final long RETRY_NS = 5_000_000_000L;

  /** A site of a run repeats its invitation every second. */
  private static final long INVITATION_VALID_NS = 5_000_000_000L;

  private static final int MAX_DECLINED = 1000;

  private final Site site;
  private final SiteAnswers answers;
  private final BiFunction<String, Throwable, Answer> failures;

  /** Runs that the site cannot join, and to whose invitations it pays no more attention. */
  private final Set<String> declined = new HashSet<>();

  /** By peer, its latest invitation. */
  private final Map<String, Invitation> latest = new HashMap<>();

  private record Invitation(String runId, long receivedNs) {}

  private String unconfirmedRun = "";
  private String askedSite = "";
  private long askedNs;

  /**
   * @param failures records an exception under a run's id
   */
  Invitations(Site site, SiteAnswers answers, BiFunction<String, Throwable, Answer> failures) {
    this.site = site;
    this.answers = answers;
    this.failures = failures;
  }

  void onInvitation(String from, String runId) {
    long nowNs = site.nanos().nanoTime();
    latest.values().removeIf(invitation -> nowNs - invitation.receivedNs >= INVITATION_VALID_NS);
    latest.put(from, new Invitation(runId, nowNs));
    if (!declined.contains(runId)
        && (askedSite.isEmpty() || nowNs - askedNs >= RETRY_NS)
        && isInProgress(runId, any -> true, SiteRequest.MAX_WAIT_SECONDS)) {
      askedSite = from;
      askedNs = nowNs;
      site.network().send(from, new RunMessage.Ask(runId, RunMessage.Item.OFFER));
    }
  }

  /** Returns whether the site has more than one peer's word that a run is in progress. */
  boolean isInProgress(SiteRequest request) {
    return isInProgress(request.runId(), request::admits, request.waitSeconds());
  }

  private boolean isInProgress(String runId, Predicate<String> isOfRun, int waitSeconds) {
    long nowNs = site.nanos().nanoTime();
    List<String> inviters =
        latest.entrySet().stream()
            .filter(each -> each.getValue().runId.equals(runId))
            .filter(each -> nowNs - each.getValue().receivedNs < INVITATION_VALID_NS)
            .map(Map.Entry::getKey)
            .filter(isOfRun)
            .toList();
    if (inviters.size() >= 2
        || site.audit().hasAcceptedWithin(runId, Duration.ofSeconds(waitSeconds))) {
      return true;
    }
    if (!runId.equals(unconfirmedRun)) {
      unconfirmedRun = runId;
      site.log()
          .info(
              "invited to run {} by {}; the site joins once two of the run's sites invite it",
              RefusedException.quote(runId),
              inviters);
    }
    return false;
  }

  /** Notes bytes from a peer, which may be those of the ticket. */
  void onTraffic(String from) {
    if (from.equals(askedSite)) {
      askedNs = site.nanos().nanoTime();
      // The peer's invitations are queued behind the ticket.
      latest.computeIfPresent(from, (any, old) -> new Invitation(old.runId, askedNs));
    }
  }

  void onOffer(String from, RunMessage.Offer offer) {
    if (!from.equals(askedSite) || !isInProgress(offer.outline())) {
      return;
    }
    site.worker()
        .run(
            () -> {
              answers.requireOffer(offer.submitter(), offer.outline());
              return new RunMessage.Ask(offer.runId(), RunMessage.Item.TICKET);
            },
            ask -> site.network().send(from, ask),
            thrown -> onAnswer(offer.runId(), failures.apply(offer.runId(), thrown)));
  }

  /** Returns whether the site has asked that peer for a ticket. */
  boolean expectsTicketFrom(String from) {
    return from.equals(askedSite);
  }

  /**
   * Takes note of the site's own answer to an outline or a ticket. Only a full disk may pass by
   * itself.
   */
  void onAnswer(String runId, Answer answer) {
    if (answer instanceof Answer.Failure failure && !failure.fault().hasKind(SiteFault.DISK)) {
      if (declined.size() >= MAX_DECLINED) {
        declined.clear();
      }
      declined.add(runId);
    }
  }
}
