package dev.starling.site;

import dev.starling.federation.Benefit;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteRequest;
import dev.starling.learning.message.FrameKind;
import dev.starling.policy.SitePolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Checks each message, answer and step of one site at the moment at which it happens. */
final class SiteMonitor {
  /** The silence of a link, then that of a peer's link, and the heartbeats that tell of them. */
  private static final double MAX_SECONDS_WITHOUT_QUORUM = 5;

  /** The steps that the site has reported, including those that a crash made it forget. */
  long steps;

  /** The updates of the site's learners, which are counted apart from the ledger's account. */
  private long updates;

  private final VirtualSite site;
  private final VirtualFederation federation;

  /** The audit log's releases that no message has used yet, by kind and receiver. */
  private final Map<List<String>, Integer> unused = new HashMap<>();

  private int entriesRead;
  private List<String> vote = List.of();

  /** Null while the site is in no run. */
  private SiteState last;

  SiteMonitor(VirtualSite site, VirtualFederation federation) {
    this.site = site;
    this.federation = federation;
  }

  void onCrash() {
    last = null;
  }

  void onPolled(SiteState state) {
    if (state != null && last != null) {
      if (state.phase() != last.phase() || !state.vote().equals(last.vote())) {
        federation.trace(site.name + " is " + state.phase() + ", vote " + state.vote());
      }
      countSteps(last.progress(), state.progress());
    }
    last = state;
  }

  private void countSteps(SiteProgress before, SiteProgress after) {
    steps += after.steps() - before.steps();
    boolean hasSkipped = after.elapsedNs() - before.elapsedNs() > RunPeer.ABSENT_NS;
    updates += !hasSkipped && after.updates() == before.updates() + 1 ? 1 : 0;
    if (after.steps() > before.steps() && !hadQuorumLately()) {
      federation.observeLinks();
      require(hadQuorumLately(), "steps without a quorum");
    }
    if (federation.submitter.isPrivate()) {
      long charged = site.disk.chargedSteps;
      require(steps <= charged, "has taken more steps than its ledger counts");
      // Once all planned steps are charged, a learner's updates read no row.
      require(
          updates <= charged || charged == federation.submitter.updates(),
          "has made more updates than its ledger counts");
    }
  }

  private boolean hadQuorumLately() {
    return federation.hadQuorum(site, MAX_SECONDS_WITHOUT_QUORUM);
  }

  void onSend(String to, RunMessage message) {
    require(site.policy.allowsPeer(to), "talks to a site that is not among its peers");
    if (message instanceof RunMessage.Heartbeat heartbeat) {
      onHeartbeat(to, heartbeat.state());
      if (!heartbeat.votes().isEmpty()) {
        requireRelease("vote", to, 0);
      }
    } else if (message instanceof RunMessage.Push push) {
      requireRelease("updates", to, 0);
      require(push.kind().isEmpty() || hasOptedIn(), "exchanges without having opted in");
      if (push.kind().equals(FrameKind.SECOND_MOMENT.name())) {
        requireRelease("second-moments", to, 0);
      }
    } else if (message instanceof RunMessage.Ticket) {
      requireRelease("request", to, 1);
    } else if (message instanceof RunMessage.FinalModel) {
      requireRelease("site-model", to, 1);
    } else if (message instanceof RunMessage.Mean) {
      requireRelease("mean", to, 1);
    } else if (message instanceof RunMessage.Offer offer) {
      SiteRequest outline = offer.outline();
      require(
          outline.sites().stream().allMatch(other -> other.rows() == 0)
              && (outline.isSchemaDeclared() || outline.schema().isEmpty()),
          "offers figures of the sites' rows");
    }
  }

  private void onHeartbeat(String to, SiteState state) {
    require(state.fault().text().isEmpty(), "tells a peer the text of an error");
    require(
        state.marks().isEmpty()
            || hasOptedIn()
            || federation.submitter.startModel.length > 0
            || federation.submitter.settings.containsKey("run.patience"),
        "tells marks in a run that keeps no best model");
    for (PooledValidation.State marks : state.marks()) {
      boolean mayOfferStart =
          federation.submitter.startModel.length > 0 && site.policy.releasesEvaluation();
      require(
          state.progress().steps() >= site.policy.minSteps()
              || IntStream.range(mayOfferStart ? 1 : 0, marks.losses().length)
                  .noneMatch(marks::hasModelAt),
          "offers a model of too few steps as the best");
    }
    if (hasLosses(state)) {
      require(releasesScores(), "releases losses against its policy");
      requireRelease("losses", to, 0);
    }
    if (!state.vote().equals(vote) && !site.equals(federation.faulty)) {
      int order =
          state.vote().size() == vote.size()
              ? state.vote().toString().compareTo(vote.toString())
              : state.vote().size() - vote.size();
      require(order > 0, "moves its vote to a lower proposal");
      require(
          federation.sites().stream()
              .filter(other -> !other.equals(federation.faulty))
              .noneMatch(other -> !vote.isEmpty() && other.hasDecided(vote)),
          "withdraws its vote from a decided mean");
      vote = state.vote();
      require(site.saved().vote().sites().equals(vote), "announces a vote that is not on disk");
    }
  }

  private static boolean hasLosses(SiteState state) {
    return state.validation().rows() > 0
        || state.marks().stream()
            .anyMatch(marks ->
                IntStream.range(0, marks.losses().length)
                    .anyMatch(mark -> marks.losses()[mark] > 0));
  }

  private boolean hasOptedIn() {
    return site.policy.models().contains("tabular");
  }

  private void requireRelease(String what, String to, int lines) {
    require(federation.submitter.mayTakePart(site), "takes part against its policy");
    require(
        federation.submitter.mayTakePart(federation.site(to)),
        "sends " + what + " to a site that refuses or was not selected");
    requireAudited(what, to, lines);
  }

  void onAnswer(Caller caller, Answer answer) {
    String to = caller.name();
    if (answer instanceof Answer.Failure failure) {
      SiteFault fault = failure.fault();
      require(
          fault.equals(SiteFaults.NO_AUDIT)
              || fault.hasKind(SiteFault.UNKNOWN_RUN)
              || !site.disk.audited("reason", fault.text()).isEmpty()
              || !site.disk.audited("text", fault.text()).isEmpty(),
          "tells of a fault that is not in its audit log");
      return;
    }
    require(site.policy.allowsSubmitter(to), "answers a submitter that it does not accept");
    if (answer instanceof Answer.Holdings holdings) {
      requireAudited("rows", to, 1);
      if (!holdings.statistics().isEmpty()) {
        require(site.policy.budget().isEmpty(), "releases statistics despite its budget");
        requireAudited("statistics", to, 1);
      }
    } else if (answer instanceof Answer.Histograms histograms && !histograms.table().isEmpty()) {
      require(
          hasOptedIn() && site.policy.releasesStatistics() && site.policy.budget().isEmpty(),
          "releases histograms against its policy");
      requireAudited("histograms", to, 1);
    } else if (answer instanceof Answer.Running running && hasLosses(running.state())) {
      require(releasesScores(), "releases losses against its policy");
      requireAudited("losses", to, 0);
    } else if (answer instanceof Answer.Outcome outcome) {
      onOutcome(to, outcome);
    }
  }

  private void onOutcome(String to, Answer.Outcome outcome) {
    require(to.equals(ScriptedSubmitter.NAME), "gives its results to another submitter");
    require(
        outcome.mean().isReleased() || outcome.report().modelSha256().isEmpty(),
        "releases the hash of a withheld model");
    if (outcome.mean().theta().length > 0) {
      require(
          outcome.mean().sites().size() >= site.policy.minSites(),
          "releases a mean of too few sites");
      require(
          site.policy.budget().isEmpty() || federation.submitter.isPrivate(),
          "releases a model without DP-SGD despite its budget");
      requireAudited("model", to, 1);
    }
    if (outcome.report().together().rows() + outcome.report().alone().rows() > 0) {
      require(
          releasesScores() && steps >= site.policy.minSteps(),
          "releases scores against its policy");
      requireAudited("scores", to, 1);
    }
    if (!outcome.curve().isEmpty()) {
      require(releasesScores(), "releases a learning curve against its policy");
      requireAudited("losses", to, 1);
    }
    for (Benefit benefit : outcome.report().benefit()) {
      require(releasesScores(), "releases more than scores, although it releases no scores");
      require(
          benefit.start().rows() == 0 || site.policy.releasesEvaluation(), "scores a start model");
      if (benefit.verdict().isPresent()
          || !benefit.choice().isEmpty()
          || benefit.personal().rows() > 0) {
        require(site.policy.releasesVerdict(), "releases its verdict against its policy");
        requireAudited("verdict", to, 1);
      }
    }
    if (outcome.report().trainRows() > 0) {
      requireAudited("rows", to, 1);
    }
  }

  private boolean releasesScores() {
    return site.policy.releasesScores()
        && site.policy.budget().isEmpty()
        && !federation.submitter.isPrivate();
  }

  /**
   * Requires that the audit log has a release already.
   *
   * @param lines 1 if each message needs a line of its own, 0 if one line covers all
   */
  private void requireAudited(String what, String to, int lines) {
    while (entriesRead < site.disk.auditEntries.size()) {
      JsonNode entry = site.disk.auditEntries.get(entriesRead++);
      for (JsonNode receiver : entry.path("to")) {
        unused.merge(List.of(entry.path("what").asString(), receiver.asString()), 1, Integer::sum);
      }
    }
    List<String> key = List.of(what, unused.containsKey(List.of(what, to)) ? to : SitePolicy.ANY);
    require(unused.getOrDefault(key, 0) > 0, "releases " + what + " without an audit line");
    unused.merge(key, -lines, Integer::sum);
  }

  private void require(boolean holds, String violation) {
    if (!holds) {
      throw new AssertionError("site " + site.name + " " + violation);
    }
  }
}
