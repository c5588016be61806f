package dev.starling.site;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * The whole behaviour of one site: questions and messages go in, and the effects come out through
 * the ports of its {@link Site}. The host must call {@link #poll} after every other call, and at
 * the time that {@code poll} has returned. Used by one thread.
 */
public final class SiteProtocol implements AutoCloseable {
  private static final long IDLE_NS = 60_000_000_000L;

  private final Site site;
  private final SiteFaults faults;
  private final SiteAnswers answers;
  private final Invitations invitations;
  private final EndedRuns ended;

  /** Null while the site is in no run. */
  private SiteRun run;

  private boolean isStopped;

  /** Starts a site, which goes on with the run that it was in when it last stopped. */
  public SiteProtocol(Site site) {
    this.site = site;
    faults = new SiteFaults(site);
    answers = new SiteAnswers(site);
    invitations = new Invitations(site, answers, (runId, thrown) -> failure(runId, "", thrown));
    ended = new EndedRuns(site);
    Optional<RunFiles> latest = RunFiles.latest(site.disk());
    if (latest.filter(files -> site.audit().hasEnded(files.runId())).isPresent()) {
      PersonalStep.start(site, latest.get(), Optional.empty());
    } else {
      latest.ifPresent(this::resume);
    }
  }

  private void resume(RunFiles files) {
    String runId = files.runId();
    try {
      run =
          new SiteRun(
              site,
              faults,
              files.header().orElseThrow(),
              files.state().orElseThrow(),
              Optional.empty());
      site.log().info("run {}: the site was in this run when it stopped, and goes on", runId);
    } catch (NoSuchElementException | IllegalArgumentException damaged) {
      // The site may have voted, so it must not enter the run anew.
      site.log()
          .error(
              "run {}: cannot go on: {}",
              runId,
              damaged instanceof UnusableFileException
                  ? damaged.getMessage()
                  : "runs/" + runId + " is damaged: " + damaged);
      site.audit().ended(runId, "failed");
    }
  }

  /** Returns whether the site is in a run. */
  public boolean isBusy() {
    return run != null;
  }

  /** Returns the measurements of the site's learner, which no question gets. */
  public SiteGauges gauges() {
    return run == null ? SiteGauges.NONE : run.gauges();
  }

  /** Returns whether the site's owner has asked it to shut down. */
  public boolean isStopped() {
    return isStopped;
  }

  /** Does what is due, and returns the time of {@link Site#nanos} at which more is. */
  public long poll() {
    if (run != null && run.isOver()) {
      run.close();
      run = null;
    }
    return run == null ? site.nanos().nanoTime() + IDLE_NS : run.poll();
  }

  /** Notes that a part of a long message has come from a site. */
  public void onTraffic(String from) {
    if (run == null) {
      invitations.onTraffic(from);
    } else {
      run.onTraffic(from);
    }
  }

  /** Handles a message from the authenticated site {@code from}. */
  public void onMessage(String from, RunMessage message) {
    String runId = message.runId();
    if (!site.policy().allowsPeer(from)) {
      return;
    }
    if (isCurrent(runId)) {
      run.onMessage(from, message);
    } else if (site.audit().hasEnded(runId)) {
      try {
        ended.onMessage(from, message);
      } catch (RuntimeException fault) {
        site.log().warn("run {}: cannot answer site {}: {}", runId, from, fault.getMessage());
      }
    } else if (run == null) {
      onMessageWhileIdle(from, message);
    }
  }

  private boolean isCurrent(String runId) {
    return run != null && run.id().equals(runId);
  }

  private void onMessageWhileIdle(String from, RunMessage message) {
    if (message instanceof RunMessage.Invitation) {
      invitations.onInvitation(from, message.runId());
    } else if (message instanceof RunMessage.Offer offer) {
      invitations.onOffer(from, offer);
    } else if (message instanceof RunMessage.Ticket ticket && invitations.expectsTicketFrom(from)) {
      Consumer<Answer> reply = answer -> invitations.onAnswer(ticket.runId(), answer);
      open(from, ticket.ticket(), reply)
          .filter(header -> invitations.isInProgress(header.request()))
          .ifPresent(header -> start(from, header, reply));
    }
  }

  /**
   * Handles a question.
   *
   * @param reply called once, now or later, on the protocol's thread
   */
  public void onQuestion(Caller caller, Question question, Consumer<Answer> reply) {
    String runId = runIdOf(question);
    Consumer<Throwable> onFault = thrown -> reply.accept(failure(runId, caller.name(), thrown));
    try {
      switch (question) {
        case Question.GetStatus _ ->
            reply.accept(
                run == null
                    ? new Answer.Status("", Double.NaN, Map.of(), List.of(), List.of())
                    : run.status());
        case Question.StopSite stop -> {
          stopSite(caller, stop.name());
          reply.accept(new Answer.Done());
        }
        case Question.StopRun _ -> {
          stopRun(caller, runId);
          reply.accept(new Answer.Done());
        }
        default -> onSubmitter(caller, question, reply, onFault);
      }
    } catch (RuntimeException thrown) {
      onFault.accept(thrown);
    }
  }

  private static String runIdOf(Question question) {
    if (question instanceof Question.WithRequest asked) {
      return asked.request().runId();
    }
    if (question instanceof Question.GetOutcome asked) {
      return asked.runId();
    }
    return question instanceof Question.StopRun stop ? stop.runId() : "";
  }

  private void onSubmitter(
      Caller caller, Question question, Consumer<Answer> reply, Consumer<Throwable> onFault) {
    String who = caller.name();
    if (!caller.isSubmitter()) {
      throw new RefusedException(
          PolicyRule.SUBMITTERS,
          caller.isSite()
              ? "the certificate of " + who + " is a site's, and a run needs a submitter's"
              : "the certificate carries no name and role: make one with 'starling certificate request'");
    }
    SiteRules.requireSubmitter(site.policy(), who);
    if (question instanceof Question.WithRequest asked) {
      if (!(asked instanceof Question.Evaluate || asked instanceof Question.GetStatistics)) {
        requireIdle();
      }
      site.worker().run(() -> answers.answer(who, asked), reply, onFault);
    } else if (question instanceof Question.Start start) {
      open(who, start.ticket(), reply).ifPresent(header -> startAsSubmitter(who, header, reply));
    } else if (isCurrent(runIdOf(question))) {
      requireSubmitterOf(run.header(), who);
      reply.accept(run.running());
    } else {
      site.worker().run(() -> storedOutcome(who, runIdOf(question)), reply, onFault);
    }
  }

  private void requireIdle() {
    if (run != null) {
      throw new RefusedException(
          PolicyRule.BUSY, "run " + run.id() + " is in progress: stop it or wait for it to finish");
    }
  }

  private static void requireSubmitterOf(RunFiles.Header header, String who) {
    if (!header.submitter().equals(who)) {
      throw new RefusedException(
          PolicyRule.SUBMITTERS, "only the run's submitter gets its results");
    }
  }

  /** Runs on the worker's thread. */
  private Answer storedOutcome(String who, String runId) {
    RunFiles files = new RunFiles(site.disk(), runId);
    Optional<RunFiles.Header> header = files.header().filter(any -> site.audit().hasEnded(runId));
    header.ifPresent(found -> requireSubmitterOf(found, who));
    return header
        .flatMap(found -> files.state().filter(saved -> saved.end() != SavedRun.End.NONE))
        .map(saved -> answers.outcome(header.get(), saved))
        .orElse(
            new Answer.Failure(
                new SiteFault(SiteFault.UNKNOWN_RUN, "the site has no results of this run")));
  }

  /** Returns the run of a ticket; empty after a reply that says why the ticket is invalid. */
  private Optional<RunFiles.Header> open(String from, byte[] ticket, Consumer<Answer> reply) {
    try {
      TicketVerifier.Verified verified = site.tickets().verify(ticket);
      return Optional.of(
          new RunFiles.Header(
              verified.submitter(), SiteCodec.read(verified.payload(), SiteRequest.class), ticket));
    } catch (RuntimeException thrown) {
      reply.accept(failure("", from, thrown));
      return Optional.empty();
    }
  }

  private void startAsSubmitter(String who, RunFiles.Header header, Consumer<Answer> reply) {
    if (!header.submitter().equals(who)) {
      throw new RefusedException(
          PolicyRule.SUBMITTERS, "only the submitter who has signed a request starts its run");
    }
    start(who, header, reply);
  }

  /**
   * Enters a run.
   *
   * @param from the submitter, or the peer that has passed the ticket on
   */
  private void start(String from, RunFiles.Header header, Consumer<Answer> reply) {
    Consumer<Throwable> onFault =
        thrown -> reply.accept(failure(header.request().runId(), from, thrown));
    Consumer<AdmittedRun> onAdmitted =
        admitted -> {
          try {
            enter(header, admitted);
            reply.accept(new Answer.Done());
          } catch (RuntimeException thrown) {
            onFault.accept(thrown);
          }
        };
    try {
      if (hasEntered(header)) {
        reply.accept(new Answer.Done());
      } else {
        requireIdle();
        site.worker()
            .run(() -> answers.admit(header.submitter(), header.request()), onAdmitted, onFault);
      }
    } catch (RuntimeException thrown) {
      onFault.accept(thrown);
    }
  }

  /**
   * The submitter repeats a ticket after a lost answer, and a peer may have passed it on before.
   */
  private boolean hasEntered(RunFiles.Header header) {
    String runId = header.request().runId();
    Optional<RunFiles.Header> entered =
        isCurrent(runId)
            ? Optional.of(run.header())
            : new RunFiles(site.disk(), runId).header().filter(any -> site.audit().hasEnded(runId));
    return entered.filter(found -> Arrays.equals(found.ticket(), header.ticket())).isPresent();
  }

  private void enter(RunFiles.Header header, AdmittedRun admitted) {
    if (hasEntered(header)) {
      return;
    }
    requireIdle();
    String runId = header.request().runId();
    site.audit().requireNotEnded(runId);
    SavedRun initial =
        SavedRun.initial(site.name(), answers.firstDataHash(admitted), admitted.warnings())
            .withSplitSeed(admitted.splitSeed())
            .withFindings(admitted.findings().all());
    new RunFiles(site.disk(), runId).create(header, initial);
    run = new SiteRun(site, faults, header, initial, Optional.of(admitted));
  }

  private void stopRun(Caller caller, String runId) {
    if (!isCurrent(runId)) {
      throw new RefusedException(PolicyRule.STOP, "this site does not take part in the run");
    }
    String submitter = run.header().submitter();
    if (!caller.isSubmitter() || !caller.name().equals(submitter)) {
      throw new RefusedException(
          PolicyRule.STOP,
          "a run is stopped only with the certificate of its submitter, " + submitter);
    }
    run.stop();
    recordStop(runId, caller);
  }

  private void stopSite(Caller caller, String name) {
    if (!caller.equals(Caller.LOCAL) && !caller.equals(Caller.site(site.name()))) {
      throw new RefusedException(
          PolicyRule.STOP, "a site is stopped only with its own certificate");
    }
    if (!name.equals(site.name())) {
      throw new RefusedException(PolicyRule.STOP, "the request is for another site");
    }
    recordStop("", caller);
    isStopped = true;
  }

  private void recordStop(String runId, Caller caller) {
    site.log().info("{} stops {}", caller.name(), runId.isEmpty() ? "this site" : "run " + runId);
    String requestId = Long.toHexString(site.seeds().getAsLong());
    site.audit().requested("stopped", runId, requestId, caller.name());
  }

  private Answer failure(String runId, String who, Throwable thrown) {
    if (thrown instanceof Approvals.PendingException pending) {
      if (pending.isNew) {
        site.log()
            .warn(
                "request {} awaits the owner's decision: run 'starling approve' with this site's directory",
                runId);
      }
      return new Answer.AwaitingApproval();
    }
    return new Answer.Failure(faults.of(runId, who, thrown));
  }

  /** Saves the site's progress in its run, and frees its learner. */
  @Override
  public void close() {
    CloseHelper.close(run);
  }
}
