package dev.starling.site;

import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteTraining;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.NodeSum;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.model.Evaluation;
import dev.starling.random.RandomStream;
import dev.starling.run.LearnerHost;
import dev.starling.run.NodeControl;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;

/**
 * Gives a {@link LearnerHost} the clock and the links of a site, for one incarnation of its
 * learner, under the controller that chooses the bits and the gossip rate. The learner's time is
 * the run's clock, so its timers stand still while the run waits. Used by one thread.
 */
final class SiteLearner implements LearnerEffects, AutoCloseable {
  private static final long NEVER = Long.MAX_VALUE;
  private static final double NS_PER_SECOND = 1e9;

  private final Site site;
  private final RunPeers peers;
  private final RunDescription run;
  private final SiteTraining training;
  private final RunAssembly assembly;
  private final Workspace workspace;
  private final LearnerHost host = new LearnerHost(this);
  private final Learner learner;
  private final SiteSlices slices;
  private final SitePushes pushes;

  /** Null in a run of pushes. */
  private final SiteExchange exchange;

  private final boolean releasesLosses;

  /** The start model if it competes; else null. */
  private final float[] start;

  private final NodeControl control;
  private final NodeMeasurements measured = new NodeMeasurements();
  private final SiteProgress before;
  private final long stepsBefore;
  private NodeChoice choice = NodeChoice.NONE;
  private Placement placement;
  private BitSet live = new BitSet();
  private long stepDueNs = NEVER;
  private long gossipDueNs = NEVER;
  private long validationDueNs;
  private SiteState.Validation validation = SiteState.Validation.NONE;
  private long meanUpdates;
  private long receivingNs;
  private long polledNs;
  private long reportedNs;
  private long gaugedNs;
  private long lagSamples;
  private double lagSum;

  /** In configured updates; NaN until a push has been sampled. */
  private double staleness = Double.NaN;

  /**
   * Creates a learner that continues from the saved model and progress.
   *
   * @param saved counts this incarnation already
   * @param adopts whether the learner waits for its peers' models, which replace the saved one
   */
  SiteLearner(Site site, AdmittedRun admitted, RunPeers peers, SavedRun saved, boolean adopts) {
    this.site = site;
    this.peers = peers;
    run = admitted.run();
    training = admitted.training();
    before = saved.progress();
    stepsBefore = training.steps();
    assembly =
        training.assembly(saved.theta().length > 0 ? saved.theta() : admitted.request().start());
    workspace = assembly.newWorkspace();
    learner = assembly.newLearner(peers.ownSlot(), saved.incarnations() - 1, workspace);
    host.take(learner);
    host.validateOn(assembly, workspace);
    releasesLosses = admitted.releasesLosses();
    start = releasesLosses && admitted.validatesStart() ? admitted.request().start() : null;
    slices = new SiteSlices(site, peers, assembly.origins(), measured);
    pushes = new SitePushes(site, run.id(), peers, host, slices, measured);
    exchange =
        run.gossip().control().exchanges()
            ? new SiteExchange(
                run.id(),
                peers,
                host,
                slices,
                measured,
                RandomStream.named(site.seeds().getAsLong(), "exchange", 0))
            : null;
    meanUpdates = before.meanUpdates();
    int sites = admitted.request().sites().size();
    control =
        new NodeControl(
            run.gossip().control(),
            run.gossip().stalenessTarget(),
            bits -> SitePushes.pushBytes(sites, workspace.parameters(), bits));
    polledNs = site.nanos().nanoTime();
    reportedNs = polledNs;
    gaugedNs = polledNs;
    long runNs = before.elapsedNs();
    validationDueNs = runNs + intervalNs();
    followLinks(runNs);
    if (saved.incarnations() == 1 && !adopts) {
      host.start(runNs);
      return;
    }
    // The updates of a fast site would move all sites toward a shared limit.
    boolean isShared = run.limits().areUpdatesShared();
    host.awaitModel(
        isShared ? Math.min(meanUpdates, before.updates()) : before.updates(), runNs, runNs);
    if (!adopts) {
      // Ends the wait at once, so that the learner keeps the saved model.
      host.step(runNs);
    }
  }

  /**
   * Does what is due: at most one step, so that the site stays responsive.
   *
   * @param runNs the run's clock
   * @return the run time at which something is due next
   */
  long poll(long runNs) {
    followLinks(runNs);
    followProgress();
    long startNs = site.nanos().nanoTime();
    if (pushes.isSending()) {
      measured.add(NodeSum.BLOCKED_NS, Math.min(startNs - polledNs, RunPeer.SILENT_NS));
    }
    long updates = 0;
    if (isTimeUp(runNs)) {
      stepDueNs = NEVER;
    } else if (stepDueNs <= runNs) {
      stepDueNs = NEVER;
      updates = host.step(runNs);
    }
    long steppedNs = site.nanos().nanoTime();
    if (gossipDueNs <= runNs) {
      gossipDueNs = NEVER;
      host.onGossipTick(runNs);
    }
    if (pushes.isSending()) {
      pushes.advance().ifPresent(outcome -> host.onPushSent(outcome, runNs));
    }
    long exchangeDueNs = exchange == null ? NEVER : exchange.poll(runNs);
    long endNs = site.nanos().nanoTime();
    long passedNs = Math.min(endNs - polledNs, RunPeer.SILENT_NS);
    long gossipNs = endNs - steppedNs + receivingNs;
    receivingNs = 0;
    // Under a paced clock, gossip takes nothing from the training while the thread has time to
    // spare.
    long stepNs = run.clock().isPaced() ? passedNs - gossipNs : steppedNs - startNs;
    measured.addWork(updates, stepNs, gossipNs, passedNs);
    polledNs = endNs;
    if (endNs - reportedNs >= NodeControl.REPORT_NS) {
      reportedNs = endNs;
      gaugeStaleness(endNs);
      control.report(measured, runNs);
      followController(runNs);
    }
    return Math.min(exchangeDueNs, Math.min(stepDueNs, gossipDueNs));
  }

  /** Brings the mean updates up to the highest estimate, so that all sites follow one schedule. */
  private void followProgress() {
    meanUpdates = Math.max(meanUpdates, (long) learner.meanUpdates());
    if (run.limits().areUpdatesShared()) {
      for (RunPeer peer : peers.linked()) {
        long told = Math.min(peer.state().progress().meanUpdates(), run.limits().updates());
        meanUpdates = Math.max(meanUpdates, told);
      }
      learner.raiseMeanUpdates(meanUpdates);
    }
  }

  long meanUpdates() {
    return meanUpdates;
  }

  /** Validates at the marks, and returns whether the site has passed one. */
  boolean follow(PooledValidation pooled, long runNs) {
    host.onAnneal(pooled.state().anneal(), runNs);
    return pooled.advance(meanUpdates, learner.state() == LearnerState.FINISHED, this::measure);
  }

  private Optional<PooledValidation.Measurement> measure() {
    // A snapshot may become the final model, so it needs the policy's steps itself.
    boolean isStart = meanUpdates == 0 && Arrays.equals(start, theta());
    if (!learner.state().isActive()
        || (!isStart && progress().steps() < site.policy().minSteps())) {
      return Optional.empty();
    }
    return Optional.of(
        releasesLosses
            ? new PooledValidation.Measurement(
                theta(), training.validationRows(), host.validationLoss())
            : new PooledValidation.Measurement(theta(), 0, 0));
  }

  private void gaugeStaleness(long nowNs) {
    lagSamples += measured.remote().count();
    lagSum += measured.remote().count() * measured.remote().staleness();
    if (lagSamples > 0 && nowNs - gaugedNs >= NS_PER_SECOND) {
      staleness = lagSum / lagSamples;
      gaugedNs = nowNs;
      lagSamples = 0;
      lagSum = 0;
    }
  }

  SiteGauges gauges() {
    return new SiteGauges(
        validation,
        staleness / choice.plan().updateLength(),
        staleness * run.steps().perUpdate(),
        choice.predicted(),
        learner.counters().framesRefused());
  }

  private void followLinks(long runNs) {
    BitSet linked = new BitSet();
    linked.set(peers.ownSlot());
    peers.linked().forEach(peer -> linked.set(peer.slot));
    if (linked.equals(live)) {
      return;
    }
    live = linked;
    host.onPeersChanged(live, runNs);
    int[] machineOf = new int[peers.slots()];
    Arrays.setAll(machineOf, slot -> live.get(slot) ? slot : Placement.NOWHERE);
    long[] threadOf = LongStream.range(0, machineOf.length).toArray();
    placement = new Placement(machineOf, threadOf);
    control.place(placement, peers.ownSlot(), 1, 1);
    followController(runNs);
  }

  @SuppressWarnings("ReferenceEquality") // Each decision is a new object.
  private void followController(long runNs) {
    if (control.choice() != choice) {
      choice = control.choice();
      host.onPlan(choice.plan(), runNs);
    }
    if (exchange != null) {
      exchange.follow(placement, choice, runNs);
    }
  }

  void onPush(RunPeer source, RunMessage.Push push, long runNs) {
    if (push.kind().isEmpty()) {
      pushes.receive(source, push, runNs);
    } else if (exchange != null) {
      long startNs = site.nanos().nanoTime();
      exchange.receive(source, push, runNs);
      receivingNs += site.nanos().nanoTime() - startNs;
    }
  }

  /** Scores the model on the validation rows if that is due, and returns whether it was. */
  boolean validateIfDue(long runNs) {
    if (runNs < validationDueNs) {
      return false;
    }
    validationDueNs = runNs + intervalNs();
    if (releasesLosses && learner.state().isActive()) {
      Evaluation scores = workspace.evaluate(learner.model(), assembly.curvePart());
      // The count must not show how many outliers validation leaves out.
      int rows = Math.min(training.validationRows(), RunAssembly.MAX_CURVE_SAMPLES);
      validation = new SiteState.Validation(rows, scores.loss(), scores.accuracy());
    }
    return true;
  }

  private long intervalNs() {
    return (long) (run.measuring().evaluationSeconds() * NS_PER_SECOND);
  }

  SiteState.Validation validation() {
    return validation;
  }

  boolean isTimeUp(long runNs) {
    return run.limits().seconds() > 0 && runNs >= run.limits().seconds() * NS_PER_SECOND;
  }

  /** Returns whether the learner will take no further step, unless a peer's model revives it. */
  boolean isDone(long runNs) {
    return isTimeUp(runNs) || learner.state() == LearnerState.FINISHED || hasDiverged();
  }

  boolean hasDiverged() {
    return learner.state() == LearnerState.QUARANTINED;
  }

  /** Returns whether the learner still waits for its peers' models. */
  boolean isAdopting() {
    return learner.state() == LearnerState.AWAITING_MODEL;
  }

  float[] theta() {
    return learner.model().toArray();
  }

  /** Returns the site's progress, with the times of the saved one. */
  SiteProgress progress() {
    int bits = exchange == null ? pushes.bits() : choice.bits();
    return before
        .with()
        .updates(learner.updatesMade())
        .steps(before.steps() + training.steps() - stepsBefore)
        .pushesSent(before.pushesSent() + learner.counters().get(LearnerCounter.PUSHES_SENT))
        .pushesMixed(before.pushesMixed() + learner.counters().get(LearnerCounter.PUSHES_MIXED))
        .bytesSent(before.bytesSent() + slices.bytesSent())
        .bits(bits == 0 ? before.bits() : bits)
        .meanUpdates(run.limits().areUpdatesShared() ? meanUpdates : 0)
        .build();
  }

  @Override
  public void push(int peer) {
    pushes.begin(peer, choice);
  }

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {
    if (kind == Wake.STEP) {
      stepDueNs = deadlineNs;
    } else {
      gossipDueNs = deadlineNs;
    }
  }

  @Override
  public void record(Measure measure, double value) {
    // A site reports counts only: the loss of a mini-batch depends on its rows.
  }

  @Override
  public void quarantined(String reason) {
    site.log().warn("run {}: {}", run.id(), reason);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(exchange, pushes, slices, host, workspace);
  }
}
