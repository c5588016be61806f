package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteRequest;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.model.Criterion;
import dev.starling.policy.RefusedException;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import dev.starling.summary.EarlyStopping;
import dev.starling.summary.RunEnd;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One site's part in a run, from its start to its results. Used by one thread.
 *
 * <p>The run's clock advances only while enough sites can exchange models. A site whose clock has
 * fallen behind its peers' has been absent: it takes their model and their position, so that it
 * neither pulls them back nor delays the end. The leader ends the training once every expected site
 * is done, and the end spreads with the heartbeats. {@link MeanAgreement} does the rest.
 *
 * <p>Every exception is handled alike: the site stops counting toward the quorum, says why, and
 * tries again from its last state.
 */
final class SiteRun implements AutoCloseable {
  static final long HEARTBEAT_NS = 250_000_000;

  /** Leaves a late heartbeat more than half of {@link RunPeer#SILENT_NS}. */
  private static final long MAX_HEARTBEAT_NS = 750_000_000;

  private static final long HEARTBEAT_NS_PER_PEER = 50_000_000;
  private static final long SAVE_NS = 2_000_000_000;
  private static final long INVITE_NS = 1_000_000_000;
  private static final long RETRY_NS = 5_000_000_000L;

  private final Site site;
  private final SiteFaults faults;
  private final RunFiles.Header header;
  private final SiteRequest request;
  private final String ticketSha256;
  private final long splitSeed;
  private final int reading;
  private final RunFiles files;
  private final RunDescription run;
  private final ModelDescription model;
  private final RunPeers peers;
  private final RelayedLinks relayed;
  private final MeanAgreement agreement;
  private final EarlyStopping earlyStopping;

  /** Null unless the validation loss chooses the length of the run or its model. */
  private final PooledValidation pooled;

  /** Its model and its progress may be newer than the file's; all else is on disk. */
  private SavedRun saved;

  /** Null while the tables are not in memory. */
  private AdmittedRun admitted;

  /** Null unless the site trains, or has trained and now waits. */
  private SiteLearner learner;

  private SiteFault fault = SiteFault.NONE;
  private long retryAtNs;
  private int learnerFaults;
  private boolean isWorkerBusy;
  private boolean isStopRequested;
  private boolean isOver;
  private boolean hadQuorum;
  private long elapsedNs;
  private long waitedNs;
  private long polledNs;

  /** When the site last trained, or else entered the run or fixed its final model. */
  private long progressedNs;

  /** When the site last had a quorum. */
  private long quorumNs;

  private long savedNs;
  private long invitedNs;
  private long heartbeatNs;
  private SiteState announced = SiteState.UNKNOWN;

  /**
   * @param admitted empty after a restart, so that the site checks the run again
   */
  SiteRun(
      Site site,
      SiteFaults faults,
      RunFiles.Header header,
      SavedRun saved,
      Optional<AdmittedRun> admitted) {
    this.site = site;
    this.faults = faults;
    this.header = header;

    this.admitted = admitted.orElse(null);
    request = header.request();
    ticketSha256 = Digests.sha256(header.ticket());
    splitSeed = saved.splitSeed() == 0 ? site.seeds().getAsLong() : saved.splitSeed();
    reading = saved.reading();
    this.saved = saved.withSplitSeed(splitSeed);
    if (saved.votes().isEmpty() && !saved.vote().sites().isEmpty()) {
      // The files of Starling 0.4 hold a vote without its signature.
      this.saved = this.saved.withVotes(List.of(SignedVote.of(site, ticketSha256, saved.vote())));
    }
    files = new RunFiles(site.disk(), id());
    run = admitted.map(AdmittedRun::run).orElseGet(header::describe);
    model = header.describeModel(site.version());
    peers = new RunPeers(site, request, saved.sites());
    relayed = new RelayedLinks(site, ticketSha256, peers);
    agreement =
        new MeanAgreement(site, request, ticketSha256, model.parameters(), peers, saved.vote());
    earlyStopping = new EarlyStopping(run.limits());
    pooled =
        run.validatesBySteps()
            ? new PooledValidation(
                run,
                request.quorum(),
                request.start().length > 0 && run.limits().keepsBest(),
                saved.marks().stream().findFirst().orElse(PooledValidation.State.INITIAL),
                saved.snapshots())
            : null;
    elapsedNs = saved.progress().elapsedNs();
    waitedNs = saved.progress().waitedNs();
    polledNs = site.nanos().nanoTime();
    progressedNs = polledNs;
    quorumNs = polledNs;
    heartbeatNs = polledNs - HEARTBEAT_NS;
    invitedNs = polledNs;
    request.sites().stream()
        .filter(other -> peers.admits(other.name()))
        .forEach(other -> site.network().connect(other.address()));
  }

  String id() {
    return request.runId();
  }

  RunFiles.Header header() {
    return header;
  }

  /** Returns whether the results are written and the audit log has closed the run. */
  boolean isOver() {
    return isOver;
  }

  /** Ends the training, as soon as the site can record that. */
  void stop() {
    isStopRequested = true;
  }

  /** Does what is due, and returns the time at which more is. */
  long poll() {
    long nowNs = site.nanos().nanoTime();
    advanceClock(nowNs);
    long dueNs = nowNs + HEARTBEAT_NS;
    if (saved.end() == SavedRun.End.NONE) {
      agreement.fetchMean(saved.hasFinalModel(), nowNs);
    }
    if (!isWorkerBusy && !isOver && (fault.isNone() || nowNs - retryAtNs >= 0)) {
      try {
        dueNs = nowNs + Math.min(HEARTBEAT_NS, act(nowNs));
      } catch (RuntimeException | OutOfMemoryError thrown) {
        onFault(thrown);
      }
    }
    announce(nowNs);
    return Math.min(dueNs, heartbeatNs + heartbeatIntervalNs());
  }

  /** Many sites send fewer heartbeats, unless they seek a quorum or relay proofs, which expire. */
  private long heartbeatIntervalNs() {
    long intervalNs = Math.min(MAX_HEARTBEAT_NS, peers.all().size() * HEARTBEAT_NS_PER_PEER);
    return intervalNs > HEARTBEAT_NS && hadQuorum && !relayed.isInUse() ? intervalNs : HEARTBEAT_NS;
  }

  private void advanceClock(long nowNs) {
    long passedNs = nowNs - polledNs;
    polledNs = nowNs;
    if (hadQuorum && learner != null) {
      // A process that was frozen for longer has not trained meanwhile.
      elapsedNs += Math.min(passedNs, RunPeer.SILENT_NS);
    } else if (!hadQuorum && saved.end() == SavedRun.End.NONE) {
      waitedNs += passedNs;
    }
    peers.update(nowNs);
    hadQuorum = peers.hasQuorum(relayed.update(nowNs));
    quorumNs = hadQuorum || agreement.awaitsDecision() ? nowNs : quorumNs;
  }

  /** Takes the next step of the run, and returns the nanoseconds until another is due. */
  private long act(long nowNs) {
    if (!fault.isNone()) {
      // Shows that the disk works again before the site counts for its peers.
      save(saved);
    }
    if (saved.end() == SavedRun.End.NONE) {
      endIfDue(nowNs);
    }
    if (saved.end() != SavedRun.End.NONE) {
      writeResults();
    } else if (admitted == null) {
      load();
    } else {
      fault = SiteFault.NONE;
      return saved.hasFinalModel() ? agree(nowNs) : train(nowNs);
    }
    return HEARTBEAT_NS;
  }

  private void endIfDue(long nowNs) {
    Optional<VoteCount.Decision> decision = agreement.decision();
    if (decision.isPresent()) {
      List<SignedVote> votes = new ArrayList<>(saved.votesOf(site.name()));
      votes.addAll(decision.get().votes());
      end(SavedRun.End.FINISHED, decision.get().mean(), votes);
      return;
    }
    long waitNs = TimeUnit.SECONDS.toNanos(request.waitSeconds());
    boolean isAlone = nowNs - quorumNs >= RunPeer.ABSENT_NS;
    String tooFew = "fewer than " + request.quorum() + " sites could exchange models";
    String withheld = agreement.withheldElsewhere();
    if (!withheld.isEmpty() && !hadQuorum && !agreement.awaitsDecision() && peers.isHopeless()) {
      giveUp(withheld);
    } else if (isAlone && isStopRequested) {
      giveUp("the run was stopped while " + tooFew);
    } else if (isAlone && peers.isHopeless()) {
      giveUp(tooFew + ", and the others have stopped waiting");
    } else if (nowNs - progressedNs >= waitNs + (hadQuorum ? 2 * MeanAgreement.COLLECTING_NS : 0)) {
      String reason =
          !fault.isNone() ? fault.text() : hadQuorum ? "the sites did not agree on a mean" : tooFew;
      giveUp("after a wait of %d s: %s".formatted(request.waitSeconds(), reason));
    }
  }

  private void giveUp(String cause) {
    List<String> claims = agreement.unverifiedClaims();
    String reason =
        claims.isEmpty()
            ? cause
            : cause
                + "; too few votes could be verified for the mean from "
                + String.join(", ", claims);
    site.log().warn("run {}: the site keeps the model that it has: {}", id(), reason);
    closeLearner();
    FinalMix vote = saved.vote();
    float[] own = hasUsableModel() ? saved.theta() : new float[0];
    end(
        SavedRun.End.ABANDONED,
        vote.sites().isEmpty()
            ? new FinalMix(own, own.length == 0 ? List.of() : List.of(site.name()), reason, false)
            : new FinalMix(vote.theta(), vote.sites(), reason, false),
        saved.votes());
  }

  private void end(SavedRun.End end, FinalMix result, List<SignedVote> votes) {
    closeLearner();
    save(saved.with().end(end).result(result).votes(votes).build());
  }

  private void writeResults() {
    SavedRun last = saved;
    Optional<AdmittedRun> known = Optional.ofNullable(admitted);
    runOnWorker(
        () ->
            RunEnding.write(site, faults, header, model, last, () -> known.orElseGet(this::admit)),
        localOnly -> {
          isOver = true;
          PersonalStep.start(site, files, localOnly);
        });
  }

  private void load() {
    runOnWorker(
        this::admit,
        loaded -> {
          admitted = loaded;
          quorumNs = site.nanos().nanoTime();
        });
  }

  /** Runs on the worker's thread. */
  private AdmittedRun admit() {
    return AdmittedRun.of(site, header.submitter(), request, splitSeed, reading);
  }

  private <T> void runOnWorker(Supplier<T> work, Consumer<T> onResult) {
    isWorkerBusy = true;
    site.worker()
        .run(
            work,
            result -> {
              isWorkerBusy = false;
              fault = SiteFault.NONE;
              onResult.accept(result);
            },
            thrown -> {
              isWorkerBusy = false;
              onFault(thrown);
            });
  }

  private long train(long nowNs) {
    Optional<String> endCause = endCauseFromOutside();
    if (endCause.isPresent()) {
      fixFinalModel(endCause.get(), nowNs);
      return 0;
    }
    if (!hadQuorum) {
      return HEARTBEAT_NS;
    }
    Optional<SiteProgress> ahead = peers.aheadOf(elapsedNs);
    if (learner == null || ahead.isPresent()) {
      startLearner(ahead);
      if (pooled != null) {
        validate();
      }
    }
    long dueNs = learner.poll(elapsedNs);
    progressedNs = nowNs;
    if (pooled != null) {
      validate();
    }
    endCause = endCauseAsLeader(nowNs);
    if (endCause.isPresent()) {
      fixFinalModel(endCause.get(), nowNs);
      return 0;
    }
    if (nowNs - savedNs >= SAVE_NS) {
      save(saved);
    }
    return Math.max(0, dueNs - elapsedNs);
  }

  private void validate() {
    if (learner.follow(pooled, elapsedNs)) {
      // A loss tells the peers that the site can give its model of that mark, also after a crash.
      save(saved);
    }
    boolean wasAnnealing = pooled.state().anneal().isPresent();
    if (pooled.hasOpenMarks() && peers.leader(false).equals(site.name())) {
      List<RunPeer> training =
          peers.linked().stream()
              .filter(peer -> peer.state().phase() == SiteState.Phase.TRAINING)
              .toList();
      pooled.pool(marksOf(peers.all()), marksOf(training), learner.meanUpdates());
    }
    Anneal anneal = pooled.state().anneal();
    if (anneal.isPresent() && !wasAnnealing) {
      site.log()
          .info(
              "run {}: the validation loss has levelled off; annealing until update {}",
              id(),
              anneal.untilUpdates());
    }
  }

  private static List<PooledValidation.State> marksOf(Collection<RunPeer> sites) {
    return sites.stream().flatMap(peer -> peer.state().marks().stream().limit(1)).toList();
  }

  private Optional<String> endCauseFromOutside() {
    return peers.linked().stream()
        .map(peer -> peer.state().endCause())
        .filter(cause -> !cause.isEmpty())
        .findFirst()
        .or(() -> Optional.of(RunEnd.STOPPED.label()).filter(any -> isStopRequested));
  }

  private Optional<String> endCauseAsLeader(long nowNs) {
    boolean isValidated = learner.validateIfDue(elapsedNs);
    if (!peers.leader(false).equals(site.name())) {
      return Optional.empty();
    }
    if (learner.isDone(elapsedNs)
        && peers.all().stream()
            .allMatch(peer -> peer.state().isDone() || !peer.isExpected(nowNs))) {
      return Optional.of((learner.isTimeUp(elapsedNs) ? RunEnd.SECONDS : RunEnd.UPDATES).label());
    }
    if (!isValidated) {
      return Optional.empty();
    }
    List<SiteState.Validation> parts = new ArrayList<>(List.of(learner.validation()));
    peers.linked().forEach(peer -> parts.add(peer.state().validation()));
    SiteState.Validation scores = SiteState.Validation.pooled(parts);
    boolean targetsLoss = run.limits().until().criterion().equals(Criterion.LOSS);
    return earlyStopping
        .after(targetsLoss ? scores.loss() : scores.accuracy(), scores.loss())
        .map(RunEnd::label);
  }

  /**
   * @param ahead the progress of a peer whose model and position the learner takes; empty to go on
   *     from the site's own
   */
  private void startLearner(Optional<SiteProgress> ahead) {
    closeLearner();
    auditTraining();
    SavedRun next = RunEnding.noteData(site, id(), saved, admitted.dataHash());
    long updates = Math.max(next.progress().updates(), ahead.map(SiteProgress::updates).orElse(0L));
    save(next.withIncarnations(next.incarnations() + 1));
    elapsedNs = ahead.map(SiteProgress::elapsedNs).orElse(elapsedNs);
    SavedRun start = saved.withProgress(progress().withUpdates(updates));
    learner = new SiteLearner(site, admitted, peers, start, ahead.isPresent());
    site.log()
        .info(
            "run {}: clocks start on {} rows for {}{}",
            id(),
            admitted.rows(),
            header.submitter(),
            ahead.isPresent() ? ", from the peers' model at update " + updates : "");
  }

  /** Returns the sites that may take part besides this one; may hold "*". */
  private List<String> receivers() {
    return Stream.concat(request.siteNames().stream(), request.joiners().stream())
        .distinct()
        .filter(name -> !name.equals(site.name()))
        .toList();
  }

  private void auditTraining() {
    List<String> receivers = receivers();
    PrivacySettings privacy = run.privacy();
    site.audit()
        .released(
            id(),
            "updates",
            receivers,
            privacy.isEnabled()
                ? Map.of("epsilon", privacy.epsilon(), "delta", privacy.delta())
                : Map.of());
    if (run.gossip().control().exchanges()
        && run.steps().optimizer().rule() == OptimizerSettings.Rule.ADAM) {
      site.audit().released(id(), "second-moments", receivers, Map.of());
    }
    if (admitted.releasesLosses()) {
      List<String> all = Stream.concat(Stream.of(header.submitter()), receivers.stream()).toList();
      site.audit().released(id(), "losses", all, Map.of());
    }
  }

  private void fixFinalModel(String endCause, long nowNs) {
    boolean isCurrent =
        learner != null && !learner.isAdopting() && peers.aheadOf(elapsedNs).isEmpty();
    closeLearner();
    SavedRun ended = saved.with().endCause(endCause).isCurrent(isCurrent).build();
    if (pooled != null) {
      Optional<float[]> best = pooled.bestModel();
      ended =
          ended
              .with()
              .theta(best.orElse(saved.theta()))
              .isCurrent(pooled.hasBestMark() ? best.isPresent() : isCurrent)
              .curve(pooled.curve(marksOf(peers.all())).stream().toList())
              .build();
    }
    save(ended);
    progressedNs = nowNs;
  }

  private long agree(long nowNs) {
    agreement.nextVote(this::finalModel, nowNs).ifPresent(this::vote);
    return agreement.decision().isPresent() ? 0 : HEARTBEAT_NS;
  }

  private void vote(FinalMix mix) {
    site.audit().released(id(), "vote", receivers(), Map.of());
    save(saved.with().vote(mix).votes(List.of(SignedVote.of(site, ticketSha256, mix))).build());
    agreement.onVoted(mix);
  }

  private RunMessage.FinalModel finalModel() {
    return new RunMessage.FinalModel(
        id(),
        hasUsableModel() ? saved.theta() : new float[0],
        saved.progress().steps() >= site.policy().minSteps(),
        saved.isCurrent());
  }

  private boolean hasUsableModel() {
    return saved.progress().steps() > 0 && FinalMix.isUsable(saved.theta(), model.parameters());
  }

  /** Writes a state together with the latest model and counters, and then makes it the site's. */
  private void save(SavedRun next) {
    SavedRun whole = withLatest(next);
    files.save(whole);
    saved = whole;
    savedNs = site.nanos().nanoTime();
  }

  private SavedRun withLatest(SavedRun state) {
    if (saved.end() != SavedRun.End.NONE) {
      return state;
    }
    SavedRun latest =
        state.with().progress(progress()).sites(peers.participations(progress())).build();
    if (pooled != null) {
      latest =
          latest
              .with()
              .marks(List.of(pooled.state()))
              .snapshots(state.hasFinalModel() ? List.of() : pooled.snapshots())
              .build();
    }
    return learner == null
        ? latest
        : latest.withTheta(learner.hasDiverged() ? new float[0] : learner.theta());
  }

  private SiteProgress progress() {
    SiteProgress counts = learner == null ? saved.progress() : learner.progress();
    return counts.with().elapsedNs(elapsedNs).waitedNs(waitedNs).build();
  }

  private void closeLearner() {
    if (learner != null) {
      saved = withLatest(saved);
      learner.close();
      learner = null;
    }
  }

  private void onFault(Throwable thrown) {
    // A learner that fails again and again must not keep its peers from giving up.
    learnerFaults += learner == null || thrown instanceof UncheckedIOException ? 0 : 1;
    closeLearner();
    fault = faults.of(id(), header.submitter(), thrown);
    retryAtNs = site.nanos().nanoTime() + (RETRY_NS << Math.min(learnerFaults, Short.SIZE));
    if (thrown instanceof RefusedException && saved.end() == SavedRun.End.NONE) {
      try {
        giveUp("after a restart: " + thrown.getMessage());
        retryAtNs = site.nanos().nanoTime();
      } catch (UncheckedIOException unwritable) {
        fault = faults.of(id(), header.submitter(), unwritable);
      }
    }
  }

  /** Returns the state that the site tells its peers and the submitter. */
  SiteState state() {
    return new SiteState(
        phase(),
        learner == null ? saved.hasFinalModel() : learner.isDone(elapsedNs),
        peers.linked().size(),
        peers.leader(!saved.vote().sites().isEmpty()),
        saved.vote().sites(),
        saved.end() == SavedRun.End.FINISHED,
        saved.endCause(),
        progress(),
        learner == null ? SiteState.Validation.NONE : learner.validation(),
        fault,
        learner == null
            ? saved.progress().steps() > 0 && saved.theta().length == 0
            : learner.hasDiverged(),
        marks());
  }

  private List<PooledValidation.State> marks() {
    // After a restart, the site releases nothing before its policy has admitted the run again.
    if (pooled == null || admitted == null) {
      return List.of();
    }
    return List.of(admitted.releasesLosses() ? pooled.state() : pooled.withholdLosses());
  }

  SiteGauges gauges() {
    return learner == null ? SiteGauges.NONE : learner.gauges();
  }

  private SiteState.Phase phase() {
    if (!fault.isNone()) {
      return SiteState.Phase.FAULT;
    }
    if (saved.end() != SavedRun.End.NONE) {
      return SiteState.Phase.REPORTING;
    }
    if (admitted == null) {
      return SiteState.Phase.STARTING;
    }
    if (saved.hasFinalModel()) {
      return SiteState.Phase.MIXING;
    }
    return hadQuorum ? SiteState.Phase.TRAINING : SiteState.Phase.WAITING;
  }

  Answer.Running running() {
    return new Answer.Running(state(), request.waitSeconds(), peers.participations(progress()));
  }

  /**
   * Returns the status, which any certificate may ask for, so it has no score and no error text.
   */
  Answer.Status status() {
    Map<String, SiteState> states = new TreeMap<>(Map.of(site.name(), state()));
    peers.all().stream()
        .filter(RunPeer::isHeard)
        .forEach(peer -> states.put(peer.name, peer.state()));
    states.replaceAll((name, state) ->
        state
            .with()
            .validation(SiteState.Validation.NONE)
            .marks(List.of())
            .fault(new SiteFault(state.fault().kind(), ""))
            .build());
    return new Answer.Status(id(), run.gossip().stalenessTarget(), states, List.of(), List.of());
  }

  private void announce(long nowNs) {
    SiteState state = state();
    if (state.phase() == SiteState.Phase.WAITING && announced.phase() == SiteState.Phase.TRAINING) {
      site.log()
          .warn(
              "run {}: too few sites can exchange models; waiting for up to {} s",
              id(),
              request.waitSeconds());
    } else if (state.phase() == SiteState.Phase.TRAINING
        && announced.phase() == SiteState.Phase.WAITING
        && elapsedNs > 0) {
      site.log().info("run {}: enough sites can exchange models again", id());
    }
    if (state.differsFrom(announced, request.quorum())
        || nowNs - heartbeatNs >= heartbeatIntervalNs()) {
      announced = state;
      heartbeatNs = nowNs;
      sendHeartbeats(state, nowNs);
    }
    if (nowNs - invitedNs >= INVITE_NS && state.phase().takesPart()) {
      invitedNs = nowNs;
      for (String name : site.network().connected()) {
        boolean isWanted =
            peers
                .find(name)
                .map(peer -> !peer.isHeard())
                .orElse(peers.hasRoom() && !saved.hasFinalModel());
        if (isWanted && peers.admits(name)) {
          site.network().send(name, new RunMessage.Invitation(id()));
        }
      }
    }
  }

  private void sendHeartbeats(SiteState state, long nowNs) {
    // An error's text is for the submitter only.
    SiteState told = state.withFault(new SiteFault(fault.kind(), ""));
    // After a restart, the site releases nothing before its policy has admitted the run again.
    List<SignedVote> votes = admitted == null ? List.of() : saved.votesOf(site.name());
    if (state.phase().takesPart()) {
      relayed.answerNonces();
    }
    Map<String, Long> nonces = relayed.nonces();
    for (RunPeer peer : peers.all()) {
      RunMessage.Heartbeat heartbeat = peer.heartbeat(id(), ticketSha256, told, nowNs);
      site.network()
          .send(
              peer.name,
              heartbeat
                  .with()
                  .votes(votes)
                  .nonces(nonces)
                  .proofs(relayed.takeProofsFor(peer))
                  .build());
    }
  }

  void onTraffic(String from) {
    peers.find(from).ifPresent(peer -> peer.onTraffic(site.nanos().nanoTime()));
  }

  /** Handles a message of this run. */
  void onMessage(String from, RunMessage message) {
    if (!peers.admits(from)) {
      return;
    }
    try {
      switch (message) {
        case RunMessage.Heartbeat heartbeat -> {
          if (heartbeat.ticketSha256().equals(ticketSha256)) {
            peers.admit(from).ifPresent(peer -> onHeartbeat(peer, heartbeat));
          }
        }
        // Two sites that have joined later learn of each other in this way.
        case RunMessage.Invitation _ -> peers.admit(from);
        case RunMessage.Ask ask -> answer(from, ask.item());
        default ->
            peers
                .find(from)
                .filter(RunPeer::hasBeenHeard)
                .ifPresent(peer -> onMessage(peer, message));
      }
    } catch (RuntimeException | OutOfMemoryError thrown) {
      onFault(thrown);
    }
  }

  private void onHeartbeat(RunPeer peer, RunMessage.Heartbeat heartbeat) {
    peer.onHeartbeat(heartbeat, site.nanos().nanoTime());
    if (pooled != null && !saved.hasFinalModel()) {
      marksOf(List.of(peer)).forEach(pooled::adopt);
    }
    relayed.onHeartbeat(peer.name, heartbeat);
    agreement.onHeartbeat(peer.name, heartbeat);
  }

  private void onMessage(RunPeer peer, RunMessage message) {
    long nowNs = site.nanos().nanoTime();
    peer.onTraffic(nowNs);
    if (message instanceof RunMessage.Push push) {
      if (peer.onPush(push)) {
        site.network()
            .send(peer.name, new RunMessage.Receipt(id(), push.sentNs(), push.sentBytes()));
      }
      if (learner != null) {
        learner.onPush(peer, push, elapsedNs);
      }
    } else if (message instanceof RunMessage.Receipt receipt) {
      peer.window.onReceipt(receipt.sentBytes(), nowNs - receipt.sentNs());
    } else if (message instanceof RunMessage.FinalModel model) {
      agreement.onFinalModel(peer, model);
    } else if (message instanceof RunMessage.Mean mean) {
      agreement.onMean(peer, mean);
    }
  }

  private void answer(String to, RunMessage.Item item) {
    // After a restart, the site releases nothing before its policy has admitted the run again.
    if (admitted == null || !fault.isNone()) {
      return;
    }
    boolean isPeer = peers.find(to).filter(RunPeer::hasBeenHeard).isPresent();
    boolean isDecided = saved.end() == SavedRun.End.FINISHED;
    FinalMix mean = isDecided ? saved.result() : saved.vote();
    switch (item) {
      case OFFER ->
          site.network()
              .send(to, new RunMessage.Offer(id(), header.submitter(), request.outline()));
      case TICKET -> release("request", to, new RunMessage.Ticket(id(), header.ticket()));
      case FINAL_MODEL -> {
        if (isPeer && saved.hasFinalModel()) {
          release("site-model", to, finalModel());
        }
      }
      case MEAN -> {
        if (isPeer && (isDecided || !mean.sites().isEmpty())) {
          release("mean", to, new RunMessage.Mean(id(), mean, isDecided, saved.votes()));
        }
      }
    }
  }

  private void release(String what, String to, RunMessage message) {
    site.audit().released(id(), what, List.of(to), Map.of());
    site.network().send(to, message);
  }

  /**
   * Saves the site's progress if it can, and frees the learner. The run goes on after a restart.
   */
  @Override
  public void close() {
    closeLearner();
    if (saved.end() == SavedRun.End.NONE) {
      try {
        save(saved);
      } catch (UncheckedIOException unwritable) {
        site.log().warn("run {}: {}", id(), unwritable.getMessage());
      }
    }
  }
}
