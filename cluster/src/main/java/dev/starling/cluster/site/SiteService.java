package dev.starling.cluster.site;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.admission.Signed;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.reporter.ErrorReports;
import dev.starling.cluster.reporter.SiteControl;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.data.DataException;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import dev.starling.policy.RunCheck;
import dev.starling.privacy.PrivacyBudget;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the calls to a site, and decides for its reporter. Every release is written to the audit
 * log before it leaves. Thread-safe; the work runs on Akka's blocking dispatcher.
 */
public final class SiteService implements SiteControl {
  private static final Logger LOG = LoggerFactory.getLogger(SiteService.class);
  private static final String UNKNOWN = "";

  private final Site site;
  private final String name;
  private final SiteCalls calls;
  private final SitePeers peers;
  private final SiteStops stops;
  private final ErrorReports errors;
  private final Executor blocking;

  /** The run id and the data hash of the last survey. */
  private volatile Map.Entry<String, String> surveyed = Map.entry("", "");

  /** The last run to which the site has consented; null before the first. */
  private volatile SiteRun proposed;

  /** The last run that the site has trained in; null before the first. */
  private volatile SiteRun started;

  /**
   * @param name the node's name
   * @param leave makes the node leave its cluster
   */
  public SiteService(Site site, String name, ActorSystem<?> system, Runnable leave) {
    this.site = site;
    this.name = name;
    calls = new SiteCalls(system, site.credentials());
    peers = new SitePeers(system, calls, site.gate());
    stops = new SiteStops(site, name, this::submitterOf, leave);
    errors = new ErrorReports(name, true, LOG);
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Returns the actor that receives the calls; spawn it as {@link SiteCalls#ACTOR}. */
  public Behavior<SiteMessage> actor() {
    return Behaviors.receive(SiteMessage.class)
        .onMessage(
            SiteMessage.Stop.class,
            stop -> {
              blocking.execute(() -> stops.answer(stop));
              return Behaviors.same();
            })
        .onMessage(
            SiteMessage.Call.class,
            call -> {
              blocking.execute(() -> call.replyTo().tell(reply(call)));
              return Behaviors.same();
            })
        .build();
  }

  private SiteMessage.Reply reply(SiteMessage.Call call) {
    String runId = "";
    String who = UNKNOWN;
    try {
      Signed caller =
          call.isFromPeer()
              ? site.gate().admitPeer(SiteCalls.QUESTION, call.signed())
              : site.gate().admitSubmitter(SiteCalls.QUESTION, call.signed());
      who = caller.name();
      SiteMessage.Question question = calls.decode(caller.payload(), SiteMessage.Question.class);
      runId = question.runId().replaceAll("[^\\w.-]", "?");
      SiteMessage content =
          call.isFromPeer()
              ? answerPeer(who, question)
              : answerSubmitter(caller, question, call.signed());
      return calls.reply(caller, new SiteMessage.Answer(question.runId(), name, content));
    } catch (RefusedException refusal) {
      return new SiteMessage.Reply(refuse(runId, who, refusal), false, new byte[0]);
    } catch (RuntimeException | OutOfMemoryError fault) {
      // The reference must differ from those of the reporter's errors in the same run.
      String line = errors.ofNode(runId + "/site", fault);
      site.audit().record("error", runId, Map.of("to", who, "text", line));
      return new SiteMessage.Reply(line, fault instanceof DataException, new byte[0]);
    }
  }

  private String refuse(String runId, String who, RefusedException refusal) {
    LOG.warn("run {}: {}", runId, refusal.getMessage());
    site.audit().refused(runId, who, refusal);
    return refusal.getMessage();
  }

  private SiteMessage answerSubmitter(Signed caller, SiteMessage.Question question, byte[] signed) {
    String who = caller.name();
    if (question instanceof SiteMessage.Survey survey) {
      admitOnce("surveyed", survey, caller);
      return survey(who, survey.request());
    }
    if (question instanceof SiteMessage.Proposal proposal) {
      admitOnce("proposed", proposal, caller);
      return propose(who, proposal.request(), signed);
    }
    if (question instanceof SiteMessage.GetOutcome) {
      return orUnavailable(known(started, question.runId()).flatMap(run -> outcome(who, run)));
    }
    throw new RefusedException(Rule.PEERS, "only a peer may ask for a site's model or ticket");
  }

  private void admitOnce(String event, SiteMessage.Question question, Signed caller) {
    RunCheck.requireRunId(question.runId());
    site.gate().admitOnce(event, question.runId(), caller);
  }

  private SiteMessage answerPeer(String who, SiteMessage.Question question) {
    String runId = question.runId();
    if (question instanceof SiteMessage.GetTicket) {
      Optional<SiteMessage.Ticket> ticket =
          known(started, runId).or(() -> known(proposed, runId)).flatMap(run -> run.ticketFor(who));
      ticket.ifPresent(given -> site.audit().released(runId, "frame-key", List.of(who), Map.of()));
      return orUnavailable(ticket);
    }
    if (question instanceof SiteMessage.GetFinalModel asked) {
      Optional<SiteMessage.FinalModel> model =
          known(started, runId).flatMap(run -> run.finalModelFor(who, asked.sites()));
      model.ifPresent(given -> site.audit().released(runId, "site-model", List.of(who), Map.of()));
      return orUnavailable(model);
    }
    throw new RefusedException(Rule.SUBMITTERS, "a site's certificate cannot submit a run");
  }

  private static Optional<SiteRun> known(SiteRun run, String runId) {
    return Optional.ofNullable(run).filter(each -> each.id().equals(runId));
  }

  private static SiteMessage orUnavailable(Optional<? extends SiteMessage> content) {
    return content.isPresent() ? content.get() : new SiteMessage.Unavailable();
  }

  private SiteMessage.Holdings survey(String submitter, SiteRequest request) {
    SiteRules rules = new SiteRules(site, request);
    String runId = request.runId();
    surveyed = Map.entry(runId, site.dataHash());
    int rows;
    String statistics = "";
    if (request.isSchemaDeclared()) {
      rows = site.tables().read(rules.schema(), site.policy().minCount()).train().size();
    } else {
      SiteStatistics counted = rules.statistics(site.tables());
      rows = Math.toIntExact(counted.rows());
      statistics = counted.toJson();
    }
    rules.requireRows(rows);
    Optional<PrivacyBudget> offer = rules.privacy().offer();
    SiteMessage.Holdings holdings =
        new SiteMessage.Holdings(
            rules.privacy().statedRows(rows),
            statistics,
            offer.map(PrivacyBudget::epsilon).orElse(0.0),
            offer.map(PrivacyBudget::delta).orElse(0.0),
            site.policy().peers());
    if (holdings.rows() > 0) {
      site.audit().released(runId, "rows", List.of(submitter), Map.of("rows", holdings.rows()));
    }
    if (!statistics.isEmpty()) {
      site.audit().released(runId, "statistics", List.of(submitter), Map.of("content", statistics));
    }
    return holdings;
  }

  private SiteMessage.Consent propose(String submitter, SiteRequest request, byte[] signed) {
    SiteRun run = new SiteRun(site, name, submitter, request, signed);
    if (request.siteNames().indexOf(name) == 0) {
      run.sealWith(RunSecret.draw());
    }
    SiteMessage.Consent consent = run.consent();
    Map.Entry<String, String> survey = surveyed;
    if (survey.getKey().equals(run.id())) {
      run.noteData(survey.getValue());
    }
    if (!consent.warnings().isEmpty()) {
      site.audit()
          .released(
              run.id(), "warnings", List.of(submitter), Map.of("content", consent.warnings()));
    }
    proposed = run;
    return consent;
  }

  private Optional<SiteMessage.Outcome> outcome(String who, SiteRun run) {
    if (!who.equals(run.submitter())) {
      throw new RefusedException(Rule.SUBMITTERS, "only the run's submitter gets its results");
    }
    Optional<SiteMessage.Outcome> outcome = run.outcome();
    outcome.ifPresent(
        given -> {
          if (given.theta().length > 0) {
            site.audit().released(run.id(), "model", List.of(who), Map.of("mixed", given.mixed()));
          }
          if (!given.warnings().isEmpty() || given.report().isDataChanged()) {
            Map<String, ?> details =
                Map.of("content", given.warnings(), "dataChanged", given.report().isDataChanged());
            site.audit().released(run.id(), "warnings", List.of(who), details);
          }
          if (given.report().together().rows() > 0) {
            site.audit().released(run.id(), "scores", List.of(who), Map.of());
          }
        });
    return outcome;
  }

  @Override
  public Optional<String> refusal(RunDescription run) {
    try {
      SiteRules.requireOfSites(run);

      return Optional.empty();
    } catch (RefusedException refusal) {
      return Optional.of(NodeName.before(name, refuse(run.id(), UNKNOWN, refusal)));
    }
  }

  private Optional<String> submitterOf(String runId) {
    return known(started, runId).or(() -> known(proposed, runId)).map(SiteRun::submitter);
  }

  @Override
  public boolean mayEnd(String runId) {
    return stops.mayEnd(runId);
  }

  @Override
  public void refuseToLeave() {
    refuse("", UNKNOWN, new RefusedException(Rule.STOP, "the request to leave is not signed"));
  }

  @Override
  public Admitted admit(RunDescription asked) {
    try {
      SiteRules.requireOfSites(asked);
      SiteRun run =
          known(proposed, asked.id())
              .filter(own -> own.ticket().isPresent())
              .orElseGet(() -> redeem(peers.ticket(asked.id())));
      if (!run.description().equals(asked)) {
        throw new RefusedException(Rule.SIGNATURE, "this is not the run that the submitter signed");
      }
      site.audit().requireNotEnded(run.id());
      Admitted admitted = run.start();
      Optional.ofNullable(started)
          .filter(last -> !last.id().equals(run.id()))
          .ifPresent(SiteRun::abandon);
      started = run;
      return admitted;
    } catch (RefusedException refusal) {
      site.audit().refused(asked.id(), UNKNOWN, refusal);
      throw refusal;
    }
  }

  /** Returns the run of a ticket. A site that was not asked before checks the proposal now. */
  private SiteRun redeem(SiteMessage.Ticket ticket) {
    Signed submitter = site.gate().admitSubmitter(SiteCalls.QUESTION, ticket.proposal());
    SiteRequest request = calls.decode(submitter.payload(), SiteMessage.Proposal.class).request();
    SiteRun run = proposed;
    if (run == null || !run.isOf(ticket)) {
      run = new SiteRun(site, name, submitter.name(), request, ticket.proposal());
      run.consent();
    }
    if (ticket.secret().isNone()) {
      throw new RefusedException(Rule.SEAL, "the ticket has no key for the frames");
    }
    run.sealWith(ticket.secret());
    return run;
  }

  @Override
  public void finish(ReporterMessage.Mix mix, float[] theta, double seconds) {
    known(started, mix.runId())
        .ifPresent(
            run -> run.end(mix.sites(), theta).ifPresent(own -> mix(run, mix, own, seconds)));
  }

  private void mix(
      SiteRun run, ReporterMessage.Mix mix, SiteMessage.FinalModel own, double seconds) {
    try {
      SortedMap<String, SiteMessage.FinalModel> models = peers.finalModels(mix);
      if (mix.sites().contains(peers.ownAddress())) {
        models.put(name, own);
      }
      run.finish(models, models.size() == mix.sites().size(), seconds);
    } catch (RuntimeException fault) {
      LOG.error("run {}: no results: {}", run.id(), fault.toString());
      run.fail(fault);
    }
  }
}
