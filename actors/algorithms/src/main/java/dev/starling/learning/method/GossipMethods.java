package dev.starling.learning.method;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.CompressedPush;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.LearnerContext;
import dev.starling.learning.GossipMethod;
import dev.starling.learning.async.AsyncProtocol;
import dev.starling.learning.async.CompressedPushProtocol;
import dev.starling.learning.async.CustomPushProtocol;
import dev.starling.learning.push.SecondMomentGossip;
import dev.starling.learning.round.RoundsProtocol;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/** Creates the {@link GossipMethod} of any algorithm, whether built in or a user's class. */
public final class GossipMethods {
  private GossipMethods() {}

  /** Creates the method that the learner's settings name. */
  public static GossipMethod create(GossipMethod.Setup setup) {
    return switch (setup.settings().gossip().protocol()) {
      case PUSH, EXCHANGE -> GossipMethod.of(setup);
      case COMPRESSED_PUSH -> compressedPush(setup);
      case CUSTOM_PUSH -> customPush(setup);
      case ASYNCHRONOUS -> asynchronous(setup);
      case ROUNDS -> rounds(setup);
    };
  }

  private static GossipMethod compressedPush(GossipMethod.Setup setup) {
    CompressedPush push = new CompressedPush(algorithmSetup(setup), setup.averaging());
    return new GossipMethod(
        push,
        model ->
            SecondMomentGossip.around(
                new CompressedPushProtocol(
                    setup.settings(), push, setup.peers(), model, setup.incarnation()),
                setup.averaging(),
                setup.local(),
                model,
                SecondMomentGossip.COMPRESSED_PERIOD));
  }

  private static GossipMethod customPush(GossipMethod.Setup setup) {
    AsyncAlgorithm algorithm = AlgorithmRegistry.asynchronous(algorithmSetup(setup));
    return new GossipMethod(
        algorithm,
        model ->
            new CustomPushProtocol(
                setup.settings(), algorithm, setup.peers(), model, setup.incarnation()),
        false,
        1,
        clockOf(algorithm));
  }

  private static GossipMethod asynchronous(GossipMethod.Setup setup) {
    AsyncAlgorithm algorithm = AlgorithmRegistry.asynchronous(algorithmSetup(setup));
    AlgorithmSettings values = algorithmOf(setup);
    return new GossipMethod(
        algorithm,
        model ->
            new AsyncProtocol(
                setup.settings(), algorithm, setup.peers(), model, setup.incarnation()),
        algorithm.correctsForSpeed(),
        AlgorithmRegistry.get(values.name()).mixingPeriod(values),
        clockOf(algorithm));
  }

  private static GossipMethod rounds(GossipMethod.Setup setup) {
    RoundAlgorithm algorithm = AlgorithmRegistry.synchronous(algorithmSetup(setup));
    return new GossipMethod(
        algorithm,
        model ->
            new RoundsProtocol(
                setup.settings().gossip(), algorithm, setup.topology(), setup.peers(), model),
        false,
        1,
        clockOf(algorithm));
  }

  private static AlgorithmSetup algorithmSetup(GossipMethod.Setup setup) {
    VersionVector versions = setup.versions();
    return new AlgorithmSetup(
        algorithmOf(setup),
        setup.local(),
        setup.task().parameters(),
        setup.seed(),
        versions.owner(),
        setup.incarnation(),
        setup.topology(),
        (learner, version) -> Version.behind(version, versions.of(learner)),
        setup.task());
  }

  private static AlgorithmSettings algorithmOf(GossipMethod.Setup setup) {
    return setup.settings().gossip().algorithm().orElseThrow();
  }

  /** Only a user's class reads the time. */
  private static GossipMethod.ProgressListener clockOf(Optimizer algorithm) {
    return LearnerContext.of(algorithm)
        .<GossipMethod.ProgressListener>map(context -> context::setProgress)
        .orElse(null);
  }
}
