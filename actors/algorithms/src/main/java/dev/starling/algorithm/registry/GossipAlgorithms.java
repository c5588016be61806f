package dev.starling.algorithm.registry;

import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.COMPRESSION;
import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.PAIRWISE_EXCHANGE;
import static dev.starling.algorithm.registry.AlgorithmSpec.MeanPreservation.ON_AVERAGE;
import static dev.starling.algorithm.registry.AlgorithmSpec.MeanPreservation.YES;
import static dev.starling.algorithm.registry.AlgorithmSpec.gossip;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Anchor;
import dev.starling.algorithm.DriftLimit;
import dev.starling.algorithm.PrimalAveraging;
import java.util.List;

/** Declares the algorithms that the learner runs itself; n is the number of learners. */
final class GossipAlgorithms {
  private GossipAlgorithms() {}

  static List<AlgorithmSpec> all() {
    return List.of(
        gossip("gossip", "pushes the model to a random peer, which mixes it in")
            .from("Mitra and Ulukus, arXiv 2404.19749")
            .sends("log n", ON_AVERAGE)
            .with(COMPRESSION),
        gossip(
                AlgorithmSettings.ANCHORED_GOSSIP,
                "gossip that takes its gradients near a moving average of the received models")
            .ownRule("gossip, with an anchor and pending steps")
            .sends("log n", ON_AVERAGE)
            .with(COMPRESSION)
            .withSettings(
                Anchor.ANCHOR_RATE,
                Anchor.MAX_LAG,
                Anchor.LOCAL_WEIGHT,
                Anchor.WARMUP,
                DriftLimit.MAX_DRIFT),
        gossip(
                AlgorithmSettings.PRIMAL_GOSSIP,
                "gossip for IID data, in which the steps of all learners add up")
            .ownRule("gossip, with primal averaging")
            .sends("log n", ON_AVERAGE)
            .with(COMPRESSION)
            .withSettings(PrimalAveraging.HORIZON, PrimalAveraging.MAX_GAIN),
        gossip("exchange", "two random learners average their models")
            .from("randomized pairwise gossip, Boyd et al. 2006")
            .deviates(
                "Single learners make exchanges. Both sides apply a move instead of taking the mean, so training continues meanwhile.")
            .sends("3 log n", YES)
            .with(PAIRWISE_EXCHANGE));
  }
}
