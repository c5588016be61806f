package dev.starling.learning;

import dev.starling.algorithm.Averaging;
import dev.starling.algorithm.Optimizer;
import dev.starling.learning.exchange.ExchangeProtocol;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.push.PushBlocks;
import dev.starling.learning.push.PushProtocol;
import dev.starling.learning.push.SecondMomentGossip;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.topology.Topology;
import dev.starling.version.VersionVector;
import java.util.function.Function;

/**
 * A learner's optimizer, paired with the protocol that communicates for it. {@link #of} creates
 * push gossip and pairwise exchanges. Every other method enters a learner through the factory in
 * its {@link SharedParts}.
 *
 * @param protocol creates the protocol, once the learner's model exists
 * @param correctsForSpeed whether the algorithm needs no learning-rate correction for unequal
 *     learner speeds
 * @param mixingPeriod updates between two mixings of a learner that sends after its updates
 * @param progress called before each input; null if the algorithm does not read the time
 */
public record GossipMethod(
    Optimizer optimizer,
    Function<MixedModel, GossipProtocol> protocol,
    boolean correctsForSpeed,
    int mixingPeriod,
    ProgressListener progress) {

  /** Creates a method that follows the gossip clock, and does not read the time. */
  public GossipMethod(Optimizer optimizer, Function<MixedModel, GossipProtocol> protocol) {
    this(optimizer, protocol, false, 1, null);
  }

  /**
   * Creates push gossip or pairwise exchanges.
   *
   * @throws IllegalArgumentException if the settings name another protocol
   */
  public static GossipMethod of(Setup setup) {
    GossipSettings gossip = setup.settings().gossip();
    return switch (gossip.protocol()) {
      case PUSH ->
          new GossipMethod(
              setup.local(),
              model ->
                  SecondMomentGossip.around(
                      new PushProtocol(
                          setup.settings().slotCount(), setup.blocks(), model, setup.incarnation()),
                      setup.averaging(),
                      setup.local(),
                      model,
                      SecondMomentGossip.PERIOD));
      case EXCHANGE ->
          new GossipMethod(
              setup.local(), model -> new ExchangeProtocol(gossip, model, setup.incarnation()));
      case COMPRESSED_PUSH, CUSTOM_PUSH, ASYNCHRONOUS, ROUNDS ->
          throw new IllegalArgumentException(
              gossip.protocol() + " needs SharedParts with the factory GossipMethods::create");
    };
  }

  /**
   * The parts of a learner from which its method is made.
   *
   * @param local the configured optimizer; the method takes ownership
   * @param seed the run's seed
   */
  public record Setup(
      LearnerSettings settings,
      LocalTask task,
      Optimizer local,
      Averaging averaging,
      Topology topology,
      LivePeers peers,
      VersionVector versions,
      PushBlocks blocks,
      long seed,
      int incarnation) {}

  /** Receives what only the learner knows of its progress. */
  public interface ProgressListener {
    /**
     * @param elapsedNs time since the run began
     * @param earlierUpdates updates before this incarnation, which versions do not count
     */
    void onProgress(long elapsedNs, long earlierUpdates);
  }
}
