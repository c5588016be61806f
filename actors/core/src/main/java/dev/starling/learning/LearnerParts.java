package dev.starling.learning;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Anchor;
import dev.starling.algorithm.Averaging;
import dev.starling.algorithm.DriftLimit;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.PrimalAveraging;
import dev.starling.gossiprate.CapacityController;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.mixing.FirstModels;
import dev.starling.learning.mixing.GossipClock;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.mixing.ReturnSilence;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * The components of a learner, with their wiring and serialization: θ and its version vector, the
 * update and gossip processes with their clocks, the live peers, and the protocol. Owned by the
 * learner; used by one thread.
 */
record LearnerParts(
    ParameterVector theta,
    TensorSpans tensors,
    VersionVector versions,
    LearnerCounters counters,
    UpdateRateEstimator rates,
    ModelCheck check,
    UpdateProcess updates,
    UpdateTimer timer,
    GossipProcess gossip,
    LivePeers peers,
    FirstModels firstModels,
    ReturnSilence silence,
    GossipProtocol protocol,
    Averaging averaging,
    IncomingMoves moves,
    AdamOptimizer sharedAdam,
    DivergenceGuard guard,
    GossipMethod method) {

  /**
   * Creates the components of a new learner. {@link Learner}'s constructors describe the
   * parameters.
   *
   * @throws IllegalArgumentException if {@code id} is not in {@code topology}
   */
  static LearnerParts assemble(
      int id,
      LearnerSettings settings,
      LocalTask task,
      Topology topology,
      long seed,
      int incarnation,
      SharedParts shared) {
    if (id < 0 || id >= topology.size()) {
      throw new IllegalArgumentException(
          "learner " + id + " of a topology of " + topology.size() + " learners");
    }
    VersionSettings tracked = settings.versions();
    Origins origins = Origins.of(topology.size(), tracked.fullUpTo(), tracked.tracked(), seed);
    VersionVector versions = new VersionVector(origins, id, Version.of(incarnation, 0));
    LearnerCounters counters = new LearnerCounters();
    UpdateRateEstimator rates = new UpdateRateEstimator();
    DivergenceGuard guard =
        task.tensors().isKnown()
            ? new DivergenceGuard(settings.divergence(), task.tensors())
            : shared.guard(settings.divergence());
    Streams streams = new Streams(seed, (long) incarnation << Integer.SIZE | id);
    LivePeers peers =
        new LivePeers(id, topology, task.replicas(topology.size()), streams.named("peers"));
    int readers = settings.gossip().readersPerEvent();
    GossipProcess gossip =
        new GossipProcess(
            new GossipClock(streams.named("gossip-clock")),
            CapacityController.of(settings.capacity(), topology, origins, readers),
            rates,
            peers,
            counters,
            streams.named("gossip-window"),
            topology.isComplete(),
            readers);

    Optimizer local =
        task.createOptimizer(settings.optimizer(), settings.updates().stepsPerUpdate());
    Averaging averaging = averagingOf(settings, task, local.momentum(), topology, shared);
    GossipMethod method =
        shared.method(
            new GossipMethod.Setup(
                settings,
                task,
                local,
                averaging,
                topology,
                peers,
                versions,
                shared.pushBlocks(),
                seed,
                incarnation));
    ParameterVector theta =
        initialised(task, RandomStream.named(seed, "init", settings.commonInit() ? 0 : id));
    averaging.resetTo(theta);
    StalenessBound bound =
        new StalenessBound(settings, topology, method.mixingPeriod(), versions, peers);
    UpdateTimer timer =
        new UpdateTimer(
            new UpdateClock(settings.updates().pace(), streams.named("update-clock")),
            bound,
            counters);
    UpdateProcess updates =
        new UpdateProcess(
            settings,
            timer,
            new LocalTraining(
                task,
                settings.optimizer(),
                settings.updates(),
                method.optimizer(),
                new ObjectiveScale(
                    settings.objective(),
                    task.samples(),
                    bound.isMeasurable(),
                    method.correctsForSpeed() ? new UpdateRateEstimator() : rates,
                    counters),
                guard,
                streams.named("data-order"),
                averaging),
            guard,
            versions,
            peers,
            rates,
            counters);
    ModelCheck check = new ModelCheck(theta, guard);
    FirstModels firstModels = new FirstModels(settings.gossip());
    ReturnSilence silence = new ReturnSilence();
    MixedModel model =
        new MixedModel(
            theta,
            versions,
            settings.mixing(),
            firstModels,
            silence,
            guard,
            check,
            rates,
            gossip,
            counters,
            averaging);
    GossipProtocol protocol = method.protocol().apply(model);
    return new LearnerParts(
        theta,
        task.tensors(),
        versions,
        counters,
        rates,
        check,
        updates,
        timer,
        gossip,
        peers,
        firstModels,
        silence,
        task.extend(protocol, model),
        averaging,
        new IncomingMoves(model, updates, task.runningVariances()),
        averaging.tracksPeers() && method.optimizer() instanceof AdamOptimizer adam ? adam : null,
        guard,
        method);
  }

  void save(StateWriter out, long nowNs) {
    LearnerStateFormat.putHeader(out, versions.owner(), theta.length());
    versions.save(out);
    out.putParameters(theta);
    updates.save(out, nowNs);
    gossip.save(out, nowNs);
    rates.save(out, nowNs);
    peers.save(out);
    protocol.save(out);
    counters.save(out);
    averaging.save(out);
    if (Device.hasLost(theta)) {
      // Its NaNs must not replace an earlier checkpoint.
      throw new IllegalStateException("the model has ended with the worker that held it");
    }
  }

  /**
   * Restores a saved state, with all times shifted to now.
   *
   * @throws IllegalArgumentException if the state does not belong to this learner
   */
  void restore(StateReader saved, long nowNs) {
    LearnerStateFormat.requireHeader(saved, versions.owner(), theta.length());
    versions.restore(saved);
    saved.getParameters(theta);
    updates.restore(saved, nowNs);
    gossip.restore(saved, nowNs);
    rates.restore(saved, nowNs);
    peers.restore(saved);
    protocol.restore(saved);
    counters.restore(saved);
    averaging.restore(saved);
  }

  /** Returns hashes of the seeded random draws so far. */
  SeededDraws draws() {
    boolean isFirstLife = Version.incarnation(versions.own()) == 0;
    return SeededDraws.of(
        versions.owner(),
        isFirstLife,
        updates.partitionHash(),
        updates.firstBatches(),
        peers.first());
  }

  /** Frees θ and all other native memory. */
  void close() {
    protocol.close();
    moves.close();
    updates.close();
    averaging.close();
    theta.close();
  }

  private static Averaging averagingOf(
      LearnerSettings settings,
      LocalTask task,
      double momentum,
      Topology topology,
      SharedParts shared) {
    AlgorithmSettings algorithm = settings.gossip().algorithm().orElse(AlgorithmSettings.GOSSIP);
    if (algorithm.isPrimal()) {
      return PrimalAveraging.of(algorithm, task.parameters(), momentum, task.runningStatistics());
    }
    if (!algorithm.isAnchored()) {
      return Averaging.NONE;
    }
    return new Anchor(
        algorithm,
        topology.size(),
        momentum,
        new DriftLimit(algorithm, settings.updates().stepsPerUpdate(), settings.plainRateFactor()),
        task.runningStatistics(),
        shared.borrowScratch(task.parameters()),
        shared::giveBack);
  }

  private static ParameterVector initialised(LocalTask task, RandomStream random) {
    ParameterVector fresh = ParameterVector.allocate(task.parameters());
    try {
      task.initialise(fresh, random);
      return fresh;
    } catch (RuntimeException | Error fault) {
      fresh.close();
      throw fault;
    }
  }

  /** The random streams of one incarnation of a learner. */
  private record Streams(long seed, long id) {
    RandomStream named(String use) {
      return RandomStream.named(seed, use, id);
    }
  }
}
