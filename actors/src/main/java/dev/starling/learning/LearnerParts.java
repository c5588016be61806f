package dev.starling.learning;

import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.clock.ClockAlgorithm;
import dev.starling.algorithm.clock.ClockAlgorithms;
import dev.starling.algorithm.clock.ClockSetup;
import dev.starling.algorithm.clock.PackedPush;
import dev.starling.gossiprate.CapacityController;
import dev.starling.learning.clock.ClockProtocol;
import dev.starling.learning.clock.PackedPushProtocol;
import dev.starling.learning.exchange.ExchangeProtocol;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.mixing.FirstModels;
import dev.starling.learning.mixing.GossipClock;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.parcel.LearnerCounters;
import dev.starling.learning.push.PushProtocol;
import dev.starling.learning.round.RoundsProtocol;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * What a learner is made of, put together and saved: θ and what it contains, the two processes with
 * their clocks, whom it can reach, and how it speaks to them. Owned by its learner; used by one
 * thread.
 */
record LearnerParts(
    ParameterVector theta,
    VersionVector versions,
    LearnerCounters counters,
    UpdateRateEstimator rates,
    ModelCheck check,
    UpdateProcess updates,
    GossipProcess gossip,
    LivePeers peers,
    FirstModels firstModels,
    GossipProtocol protocol) {

  /**
   * The parts of a learner that has done nothing yet; what they mean is told where it is made.
   *
   * @throws IllegalArgumentException when {@code id} is not of {@code topology}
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
    DivergenceGuard guard = shared.guard(settings.divergence());
    Streams streams = new Streams(seed, (long) incarnation << Integer.SIZE | id);
    LivePeers peers =
        new LivePeers(
            id,
            topology,
            task.passes().map(passes -> passes.place().likeStages(topology.size())),
            streams.named("peers"));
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
    Optimizer optimizer =
        switch (settings.gossip().protocol()) {
          case OWN_CLOCKS ->
              ClockAlgorithms.make(
                  clockSetup(settings, task.parameters(), seed, incarnation, topology, versions));
          case PACKED_PUSH ->
              new PackedPush(
                  clockSetup(settings, task.parameters(), seed, incarnation, topology, versions));
          case PUSH, EXCHANGE, ROUNDS -> Optimizers.of(settings, task.parameters(), seed);
        };
    ParameterVector theta =
        initialised(task, RandomStream.named(seed, "init", settings.commonInit() ? 0 : id));
    UpdateProcess updates =
        new UpdateProcess(
            settings.updates(),
            new UpdateClock(settings.updates().pace(), streams.named("update-clock")),
            new LocalTraining(
                task,
                settings.optimizer(),
                optimizer,
                new ObjectiveScale(
                    settings.objective(),
                    task.samples(),
                    settings.updates().lead() > 0,
                    isFairToSpeeds(optimizer) ? new UpdateRateEstimator() : rates,
                    counters),
                guard,
                streams.named("data-order")),
            guard,
            versions,
            peers,
            rates,
            counters);
    ModelCheck check = new ModelCheck(theta, guard);
    FirstModels firstModels = new FirstModels(settings.gossip());
    MixedModel model =
        new MixedModel(
            theta, versions, settings.mixing(), firstModels, guard, check, rates, gossip, counters);
    GossipProtocol protocol;
    if (optimizer instanceof RoundAlgorithm algorithm) {
      protocol = new RoundsProtocol(settings.gossip(), algorithm, topology, peers, model);
    } else if (optimizer instanceof PackedPush algorithm) {
      protocol = new PackedPushProtocol(settings, algorithm, peers, model, incarnation);
    } else if (optimizer instanceof ClockAlgorithm algorithm) {
      protocol = new ClockProtocol(settings, algorithm, peers, model, incarnation);
    } else if (settings.gossip().protocol() == GossipSettings.Protocol.EXCHANGE) {
      protocol = new ExchangeProtocol(settings.gossip(), model, incarnation);
    } else {
      protocol = new PushProtocol(settings.slotCount(), shared.pushBlocks(), model, incarnation);
    }
    GossipProtocol speech = protocol;
    return new LearnerParts(
        theta,
        versions,
        counters,
        rates,
        check,
        updates,
        gossip,
        peers,
        firstModels,
        task.passes()
            .<GossipProtocol>map(passes -> new StageProtocol(speech, passes, model))
            .orElse(speech));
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
  }

  /**
   * Restores what was saved, with all times shifted to now.
   *
   * @throws IllegalArgumentException when the state is not of this learner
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
  }

  /** What the seed has decided so far. */
  SeededDraws draws() {
    boolean isFirstLife = Version.incarnation(versions.own()) == 0;
    return SeededDraws.of(
        versions.owner(),
        isFirstLife,
        updates.partitionHash(),
        updates.firstBatches(),
        peers.first());
  }

  /** Frees θ and everything beside it. */
  void close() {
    protocol.close();
    updates.close();
    theta.close();
  }

  private static ClockSetup clockSetup(
      LearnerSettings settings,
      int parameters,
      long seed,
      int incarnation,
      Topology topology,
      VersionVector versions) {
    return new ClockSetup(
        settings.gossip().algorithm().orElseThrow(),
        Optimizers.of(settings.optimizer(), parameters),
        parameters,
        seed,
        versions.owner(),
        incarnation,
        topology,
        (learner, version) -> Version.behind(version, versions.of(learner)));
  }

  /** Whether no step has to make up for the speed of its learner. */
  private static boolean isFairToSpeeds(Optimizer optimizer) {
    return optimizer instanceof ClockAlgorithm algorithm && algorithm.isFairToSpeeds();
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
