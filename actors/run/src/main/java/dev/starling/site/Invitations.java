package dev.starling.site;

import dev.starling.federation.SiteFault;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Lets an idle site join a run to which a peer invites it. The site asks for the run's outline
 * first, and for the ticket only if its policy allows the outline. Used by one thread.
 */
final class Invitations {
  /** The time without an answer after which the site asks again. */
  private static final long RETRY_NS = 5_000_000_000L;

  private static final int MAX_DECLINED = 1000;

  private final Site site;
  private final SiteAnswers answers;
  private final BiFunction<String, Throwable, Answer> failures;

  /** Runs that the site cannot join, and to whose invitations it pays no more attention. */
  private final Set<String> declined = new HashSet<>();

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
    if (!declined.contains(runId) && (askedSite.isEmpty() || nowNs - askedNs >= RETRY_NS)) {
      askedSite = from;
      askedNs = nowNs;
      site.network().send(from, new RunMessage.Ask(runId, RunMessage.Item.OFFER));
    }
  }

  /** Notes bytes from a peer, which may be those of the ticket. */
  void onTraffic(String from) {
    askedNs = from.equals(askedSite) ? site.nanos().nanoTime() : askedNs;
  }

  void onOffer(String from, RunMessage.Offer offer) {
    if (!from.equals(askedSite)) {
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
