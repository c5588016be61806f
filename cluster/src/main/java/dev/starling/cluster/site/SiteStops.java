package dev.starling.cluster.site;

import dev.starling.cluster.admission.Signed;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.tls.Role;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides on signed requests to stop a site or its run. The signed payload names the site or the
 * run, so that a request that one site has received cannot be used against another. Thread-safe.
 */
final class SiteStops {
  private static final Logger LOG = LoggerFactory.getLogger(SiteStops.class);

  private final Site site;
  private final String name;
  private final Function<String, Optional<String>> submitterOf;
  private final Runnable leave;
  private volatile String stoppedRun = "";

  /**
   * @param name the site's name
   * @param submitterOf by run id; empty if the site does not take part in that run
   * @param leave makes the node leave its cluster
   */
  SiteStops(
      Site site, String name, Function<String, Optional<String>> submitterOf, Runnable leave) {
    this.site = site;
    this.name = name;
    this.submitterOf = submitterOf;
    this.leave = leave;
  }

  /** Returns the purpose with which a request is signed. */
  static String purpose(boolean isOfSite) {
    return isOfSite ? "stop-site" : "stop-run";
  }

  /** Answers a request, and obeys it if its signer may ask for it. Blocks. */
  void answer(SiteMessage.Stop stop) {
    String runId = "";
    String who = "";
    try {
      Signed request = site.credentials().verify(purpose(stop.isOfSite()), stop.signed());
      who = request.name();
      String target = new String(request.payload(), StandardCharsets.UTF_8);
      if (stop.isOfSite()) {
        requireOwn(request, target);
      } else {
        requireSubmitter(request, target);
        runId = target;
      }
      site.gate().admitOnce("stopped", runId, request);
    } catch (RefusedException refusal) {
      LOG.warn("{}", refusal.getMessage());
      site.audit().refused(runId, who, refusal);
      stop.replyTo().tell(new SiteMessage.Reply(refusal.getMessage(), false, new byte[0]));
      return;
    }
    LOG.info("{} stops {}", who, stop.isOfSite() ? "this site" : "run " + runId);
    if (!stop.isOfSite()) {
      stoppedRun = runId;
    }
    stop.replyTo().tell(new SiteMessage.Reply("", false, new byte[0]));
    if (stop.isOfSite()) {
      leave.run();
    }
  }

  private void requireOwn(Signed request, String target) {
    site.gate().requireOwn(request);
    if (!target.equals(name)) {
      throw new RefusedException(Rule.STOP, "the request is for another site");
    }
  }

  private void requireSubmitter(Signed request, String runId) {
    String submitter =
        submitterOf
            .apply(runId)
            .orElseThrow(
                () -> new RefusedException(Rule.STOP, "this site does not take part in the run"));
    if (!request.hasRole(Role.SUBMITTER) || !request.name().equals(submitter)) {
      throw new RefusedException(
          Rule.STOP, "a run is stopped only with the certificate of its submitter, " + submitter);
    }
  }

  /** Returns whether the run's submitter has stopped the run, or the site has no part in it. */
  boolean mayEnd(String runId) {
    return runId.equals(stoppedRun) || submitterOf.apply(runId).isEmpty();
  }
}
