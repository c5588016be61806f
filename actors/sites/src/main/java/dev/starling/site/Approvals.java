package dev.starling.site;

import dev.starling.federation.SiteRequest;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.policy.RunCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.concurrent.EpochClock;

/**
 * The requests that wait for a site's owner, and the owner's decisions. They are files below
 * {@value #DIRECTORY}, which the site and {@code starling approve} share. Thread-safe.
 */
public final class Approvals {
  public static final String DIRECTORY = "approvals";
  public static final String REQUEST_SUFFIX = ".request.json";

  /** A request must start within this time of its approval. */
  public static final Duration VALIDITY = Duration.ofDays(1);

  private final SiteDisk disk;
  private final EpochClock clock;

  public Approvals(SiteDisk disk, EpochClock clock) {
    this.disk = disk;
    this.clock = clock;
  }

  /**
   * The part of a request that the submitter chose before any site answered. An approval holds for
   * these terms only.
   *
   * @param purpose {@code train}, {@code evaluate} or {@code statistics}
   * @param schema as JSON; empty unless it is declared
   * @param startSha256 of the start model, or of the model to evaluate
   * @param sites the sites that were asked, and those that may join later; fewer may take part
   */
  public record Terms(
      String submitter,
      String purpose,
      Map<String, String> settings,
      String schema,
      String startSha256,
      List<String> sites) {
    static Terms of(String submitter, String purpose, SiteRequest request) {
      return new Terms(
          submitter,
          purpose,
          request.settings(),
          request.isSchemaDeclared() ? request.schema() : "",
          request.startSha256(),
          Stream.concat(request.siteNames().stream(), request.joiners().stream())
              .distinct()
              .toList());
    }

    private boolean covers(Terms later) {
      return sites.containsAll(later.sites)
          && later.equals(
              new Terms(submitter, purpose, settings, schema, startSha256, later.sites));
    }
  }

  record Decision(boolean isApproved, long timeMs, Terms terms) {}

  /** Says that the owner has not decided yet. */
  static final class PendingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Whether the site has not seen the request before. */
    final boolean isNew;

    PendingException(boolean isNew) {
      super("the request awaits approval");
      this.isNew = isNew;
    }
  }

  /**
   * Returns if the owner has approved a request.
   *
   * @throws PendingException after leaving the request for the owner
   * @throws RefusedException if the owner has denied it, or approved other terms
   */
  void require(String runId, Terms terms) {
    Optional<Decision> decision = decision(runId);
    if (decision.isEmpty()) {
      boolean isNew = disk.read(requestFile(runId)).isEmpty();
      if (isNew) {
        RecordFiles.write(disk, requestFile(runId), terms);
      }
      throw new PendingException(isNew);
    }
    if (!decision.get().isApproved()) {
      throw new RefusedException(
          PolicyRule.REQUIRE_APPROVAL, "the site's owner has denied the request");
    }
    if (!decision.get().terms().covers(terms)) {
      throw new RefusedException(
          PolicyRule.REQUIRE_APPROVAL,
          "the request differs from the one that the owner has approved");
    }
    if (clock.time() - decision.get().timeMs() > VALIDITY.toMillis()) {
      throw new RefusedException(
          PolicyRule.REQUIRE_APPROVAL, "the approval is more than a day old");
    }
  }

  /** Returns a request on which the owner has not decided; empty if there is none with that id. */
  public Optional<Terms> pending(String runId) {
    RunCheck.requireRunId(runId);
    return RecordFiles.read(disk, requestFile(runId), Terms.class)
        .filter(any -> decision(runId).isEmpty());
  }

  /** Records the owner's decision on terms from {@link #pending}. */
  public void decide(String runId, Terms terms, boolean isApproved) {
    disk.audit()
        .record(
            isApproved ? "approved" : "denied",
            runId,
            Map.of("submitter", terms.submitter(), "purpose", terms.purpose()));
    RecordFiles.write(disk, decisionFile(runId), new Decision(isApproved, clock.time(), terms));
  }

  private Optional<Decision> decision(String runId) {
    return RecordFiles.read(disk, decisionFile(runId), Decision.class);
  }

  private static String requestFile(String runId) {
    return DIRECTORY + "/" + runId + REQUEST_SUFFIX;
  }

  private static String decisionFile(String runId) {
    return DIRECTORY + "/" + runId + ".decision.json";
  }
}
