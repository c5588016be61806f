package dev.starling.algorithm.registry;

import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.COMPRESSION;
import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.MOMENTUM_BY_DEFAULT;
import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.OWN_STEPS;
import static dev.starling.algorithm.registry.AlgorithmSpec.Capability.ROBUST_MIXING;
import static dev.starling.algorithm.registry.AlgorithmSpec.MeanPreservation.NO;
import static dev.starling.algorithm.registry.AlgorithmSpec.MeanPreservation.ON_AVERAGE;
import static dev.starling.algorithm.registry.AlgorithmSpec.MeanPreservation.YES;
import static dev.starling.algorithm.registry.AlgorithmSpec.asynchronous;
import static dev.starling.algorithm.registry.AlgorithmSpec.synchronous;

import dev.starling.algorithm.AdaGossip;
import dev.starling.algorithm.AdaptivePga;
import dev.starling.algorithm.ChocoSgd;
import dev.starling.algorithm.CombineThenAdapt;
import dev.starling.algorithm.DiLoCo;
import dev.starling.algorithm.Dsgd;
import dev.starling.algorithm.EpidemicLearning;
import dev.starling.algorithm.ExactDiffusion;
import dev.starling.algorithm.GossipPga;
import dev.starling.algorithm.GradientTracking;
import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.ImplicitGossip;
import dev.starling.algorithm.LocalSgd;
import dev.starling.algorithm.QuasiGlobalMomentum;
import dev.starling.algorithm.ScaledLocalSgd;
import dev.starling.algorithm.SparseAveraging;
import dev.starling.algorithm.Teleportation;
import dev.starling.algorithm.TeleportationSearch;
import dev.starling.algorithm.VrlSgd;
import dev.starling.algorithm.async.AgeAware;
import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.BufferedGossip;
import dev.starling.algorithm.async.DivShare;
import dev.starling.algorithm.async.Draco;
import dev.starling.algorithm.async.FreshGradient;
import dev.starling.algorithm.async.GossipLearning;
import dev.starling.algorithm.async.NoLoCo;
import dev.starling.algorithm.async.PairAveraging;
import dev.starling.algorithm.async.PushSum;
import dev.starling.algorithm.async.Stardust;
import dev.starling.algorithm.async.Swift;
import dev.starling.algorithm.async.WaitFreeEpidemic;
import java.util.List;
import java.util.stream.Stream;

/**
 * Declares the research algorithms. A new one needs its class and one entry here. In the traffic
 * formulas n is the number of learners, H is {@code sync-period}, and fanout is the number of peers
 * that {@code fanout-fraction} selects.
 */
final class ResearchAlgorithms {
  private ResearchAlgorithms() {}

  static List<AlgorithmSpec> all() {
    return Stream.concat(asynchronousOnes().stream(), synchronousOnes().stream()).toList();
  }

  private static List<AlgorithmSpec> asynchronousOnes() {
    return List.of(
        asynchronous(
                "ad-psgd",
                "two neighbours average their models while they keep training",
                PairAveraging::new)
            .alsoKnownAs("adpsgd")
            .from("Lian et al. 2018, as in facebookresearch/stochastic_gradient_push")
            .deviates(
                "There are no locks and no bipartite graph. Cumulative sums repair message loss.")
            .sends("2", YES)
            .needs(GraphRequirement.BOUNDED_DEGREE),
        asynchronous(
                "push-sum",
                "sends fractions of the model and of a push-sum weight; works on directed graphs",
                PushSum::new)
            .alsoKnownAs("sgp")
            .from("Assran et al. 2019, as in facebookresearch/stochastic_gradient_push")
            .deviates(
                "There is no lockstep. A learner keeps a weight of at least 1/4, and sends cumulative sums.")
            .sends("fanout", YES)
            .needs(GraphRequirement.BOUNDED_DEGREE)
            .withSettings(AsyncAlgorithm.FANOUT_FRACTION),
        asynchronous(
                "fresh-gradient",
                "begins each update by mixing with the neighbours' newest models",
                FreshGradient::new)
            .ownRule("the abstract of ADSGD, arXiv 2505.10322")
            .sends("fanout", NO)
            .needs(GraphRequirement.BOUNDED_SYMMETRIC)
            .with(COMPRESSION, ROBUST_MIXING)
            .withSettings(AsyncAlgorithm.FANOUT_FRACTION),
        asynchronous(
                "stardust",
                "fresh-gradient with momentum, and shorter steps where neighbours disagree",
                Stardust::new)
            .ownRule("a machine-written summary of a method that was never published")
            .sends("fanout", NO)
            .needs(GraphRequirement.BOUNDED_SYMMETRIC)
            .with(COMPRESSION, ROBUST_MIXING)
            .withSettings(
                Stardust.PIPELINE_DEPTH,
                Stardust.DAMPING,
                Stardust.MOMENTUM,
                AsyncAlgorithm.FANOUT_FRACTION),
        asynchronous(
                "wait-free-epidemic",
                "averages its model with those received since the last update",
                WaitFreeEpidemic::new)
            .from("Epidemic Learning, arXiv 2310.01972, without its rounds")
            .deviates("There are no rounds.")
            .sends("fanout", ON_AVERAGE)
            .with(COMPRESSION)
            .withSettings(AsyncAlgorithm.FANOUT_FRACTION.withDefault(0.25)),
        asynchronous(
                "age-aware",
                "epidemic learning with weights that decay with a model's age",
                AgeAware::new)
            .from("DFL-AA, arXiv 2606.10774")
            .deviates("Age is in updates, not seconds. Models arrive whole or not at all.")
            .sends("fanout", ON_AVERAGE)
            .with(COMPRESSION)
            .withSettings(AgeAware.AGE_SCALE, AsyncAlgorithm.FANOUT_FRACTION.withDefault(0.25)),
        asynchronous(
                "buffered",
                "buffers received models, and mixes several at once",
                BufferedGossip::new)
            .ownRule("the idea of FedBuff, which has a server")
            .sends("fanout", ON_AVERAGE)
            .with(COMPRESSION)
            .withSettings(
                BufferedGossip.BUFFER_SIZE, AsyncAlgorithm.FANOUT_FRACTION.withDefault(0.25)),
        asynchronous(
                "gossip-learning",
                "merges the newest received model, weighted by the update counts of both",
                GossipLearning::new)
            .from("the simulators DASKLearn and makgyver/gossipy")
            .sends("1", NO)
            .with(COMPRESSION),
        asynchronous(
                "swift",
                "mixes periodically with the newest models that neighbours have sent",
                Swift::new)
            .from("SWIFT, as in umd-huang-lab/SWIFT")
            .deviates("The graph defines the weights. A received model is used once.")
            .sends("fanout", ON_AVERAGE)
            .needs(GraphRequirement.BOUNDED_SYMMETRIC)
            .with(COMPRESSION, ROBUST_MIXING)
            .withSettings(Swift.SYNC_PERIOD, AsyncAlgorithm.FANOUT_FRACTION)
            .mixesEvery(Swift.SYNC_PERIOD),
        asynchronous(
                "divshare", "sends the model in fragments, each to other neighbours", DivShare::new)
            .from("DivShare, arXiv 2410.12918")
            .deviates("A fragment is a contiguous range.")
            .sends("fanout", ON_AVERAGE)
            .withSettings(DivShare.FRAGMENTS, AsyncAlgorithm.FANOUT_FRACTION.withDefault(0.25)),
        asynchronous(
                "noloco",
                "periodic outer step with momentum towards the mean of two learners",
                NoLoCo::new)
            .from("NoLoCo, as in gensyn-ai/noloco")
            .deviates(
                "Slow weights are not sent. Steps that are made during an outer step are kept.")
            .sends("1 / H", NO)
            .needs(GraphRequirement.COMPLETE)
            .withSettings(NoLoCo.SYNC_PERIOD, NoLoCo.OUTER_LR, NoLoCo.OUTER_MOMENTUM)
            .mixesEvery(NoLoCo.SYNC_PERIOD)
            .checkedBy(NoLoCo::requireStable),
        asynchronous(
                "draco",
                "sends updates in place of models; periodically one learner sends its model",
                Draco::new)
            .ownRule("the abstract of DRACO, IEEE OJCOMS 2025")
            .sends("fanout", NO)
            .withSettings(Draco.BROADCAST_PERIOD, AsyncAlgorithm.FANOUT_FRACTION.withDefault(0.5)));
  }

  private static List<AlgorithmSpec> synchronousOnes() {
    return List.of(
        synchronous("psgd", "averages all models after each update", LocalSgd::parallel)
            .alsoKnownAs("all-reduce")
            .from("parallel SGD")
            .deviates("Models are averaged, not gradients.")
            .sends("log n", YES),
        synchronous("local-sgd", "averages all models periodically", LocalSgd::of)
            .alsoKnownAs("fedavg")
            .from("Stich 2019; the overlap is that of arXiv 2605.20866")
            .deviates("There is no client sampling.")
            .sends("log n / H", YES)
            .withSettings(LocalSgd.SYNC_PERIOD, LocalSgd.OVERLAP)
            .checkedBy(values -> LocalSgd.overlap(values, values.getInt(LocalSgd.SYNC_PERIOD))),
        synchronous("vrl-sgd", "local-sgd with a correction of each learner's drift", VrlSgd::new)
            .from("Liang et al. 2019")
            .deviates("The correction bypasses the optimizer, and a membership change resets it.")
            .sends("log n / H", YES)
            .withSettings(LocalSgd.SYNC_PERIOD),
        synchronous(
                "sparta",
                "averages one fragment of all models after each update",
                SparseAveraging::new)
            .from("SPARTA, as in exo-explore/gym")
            .deviates("A fragment is a contiguous range.")
            .sends("log n / fragments", YES)
            .withSettings(SparseAveraging.FRAGMENTS),
        synchronous("savic", "local-sgd with adaptive, preconditioned steps", ScaledLocalSgd::new)
            .from("SAVIC, arXiv 2406.00846")
            .deviates("The preconditioner's floor is 0.1, because the paper's diverged.")
            .sends("2 log n / H", YES)
            .with(OWN_STEPS)
            .withSettings(LocalSgd.SYNC_PERIOD),
        synchronous("dsgd", "steps, then mixes with the neighbours (adapt then combine)", Dsgd::new)
            .from("Lian et al. 2017, with step and mixing swapped")
            .deviates("Communication does not overlap with computation.")
            .sends("degree", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC)
            .with(ROBUST_MIXING),
        synchronous(
                "dsgd-awc",
                "mixes with the neighbours, then adds its local step (adapt while combining)",
                CombineThenAdapt::new)
            .alsoKnownAs("d-psgd")
            .from("Lian et al. 2017")
            .deviates("Communication does not overlap with computation.")
            .sends("degree", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC),
        synchronous("dmsgd", "dsgd with local momentum", Dsgd::new)
            .from("the baseline of Lin et al. 2021")
            .sends("degree", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC)
            .with(ROBUST_MIXING, MOMENTUM_BY_DEFAULT),
        synchronous(
                "qg-dmsgd",
                "dsgd with quasi-global momentum, which follows the mixed model",
                QuasiGlobalMomentum::new)
            .from("Lin et al. 2021, as in epfml/quasi-global-momentum")
            .sends("degree", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC)
            .with(ROBUST_MIXING)
            .withSettings(QuasiGlobalMomentum.MOMENTUM, QuasiGlobalMomentum.HEAVY_BALL),
        synchronous(
                "gradient-tracking",
                "steps along an estimate of the mean gradient, which is mixed too",
                GradientTracking::new)
            .from("as in epfml/quasi-global-momentum")
            .deviates("Local steps accumulate gradients.")
            .sends("2 · degree", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC),
        synchronous(
                "exact-diffusion", "dsgd without its bias on non-IID data", ExactDiffusion::halved)
            .from("Yuan et al. 2019, as in BlueFog's examples")
            .sends("degree", YES)
            .needs(GraphRequirement.SYMMETRIC),
        synchronous(
                "d2",
                "exact-diffusion with full mixing weights, faster on graphs that allow it",
                ExactDiffusion::dSquared)
            .from("Tang et al. 2018, as in epfml/quasi-global-momentum")
            .deviates("The eigenvalues of the mixing weights must all exceed -1/3.")
            .sends("degree", YES)
            .needs(GraphRequirement.NO_LOW_EIGENVALUE),
        synchronous("choco", "dsgd that sends compressed differences", ChocoSgd::new)
            .alsoKnownAs("choco-sgd")
            .from("Koloskova, Stich and Jaggi 2019")
            .deviates("The consensus step is limited to what the compressor tolerates.")
            .sends("degree", YES)
            .needs(GraphRequirement.SYMMETRIC)
            .with(COMPRESSION)
            .compressesBy("qsgd:4")
            .withSettings(ChocoSgd.CONSENSUS_LR),
        synchronous(
                "adagossip",
                "choco with an adaptive consensus step for each parameter",
                AdaGossip::new)
            .from("AdaGossip, arXiv 2404.05919")
            .deviates("The consensus step is limited to what the compressor tolerates.")
            .sends("degree", NO)
            .needs(GraphRequirement.SYMMETRIC)
            .with(COMPRESSION)
            .compressesBy("qsgd:4")
            .withSettings(ChocoSgd.CONSENSUS_LR.withDefault(0.1)),
        synchronous("gossip-pga", "dsgd with periodic global averaging", GossipPga::new)
            .from("Chen et al., arXiv 2105.09080")
            .sends("degree + log n / H", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC)
            .withSettings(LocalSgd.SYNC_PERIOD),
        synchronous(
                "gossip-aga",
                "gossip-pga whose period grows from sync-period as the loss falls",
                AdaptivePga::new)
            .from("Chen et al., arXiv 2105.09080")
            .deviates("The adaptive period grows at most 16-fold.")
            .sends("degree + log n / H", YES)
            .needs(GraphRequirement.DOUBLY_STOCHASTIC)
            .withSettings(LocalSgd.SYNC_PERIOD),
        synchronous(
                "diloco",
                "periodic outer step with Nesterov momentum along the mean update",
                DiLoCo::whole)
            .from("DiLoCo, as in PrimeIntellect-ai/OpenDiloco")
            .deviates("A membership change resets the outer momentum.")
            .sends("log n / H", NO)
            .withSettings(
                LocalSgd.SYNC_PERIOD.withDefault(50),
                DiLoCo.OUTER_LR,
                DiLoCo.OUTER_MOMENTUM,
                LocalSgd.OVERLAP,
                DiLoCo.LOCAL_WEIGHT)
            .checkedBy(values -> DiLoCo.overlap(values, 1)),
        synchronous(
                "streaming-diloco",
                "diloco on one fragment of the model at a time",
                DiLoCo::streaming)
            .from("Streaming DiLoCo, as in pytorch/torchft")
            .deviates("A membership change resets the outer momentum.")
            .sends("log n / H", NO)
            .withSettings(
                LocalSgd.SYNC_PERIOD.withDefault(50),
                DiLoCo.OUTER_LR,
                DiLoCo.OUTER_MOMENTUM,
                LocalSgd.OVERLAP,
                DiLoCo.LOCAL_WEIGHT,
                DiLoCo.FRAGMENT_FRACTION)
            .checkedBy(values -> DiLoCo.overlap(values, DiLoCo.fragments(values))),
        synchronous(
                "fedpbc",
                "averages a random subset of the learners in each round",
                ImplicitGossip::new)
            .from("FedPBC, as in mingxiang12/FedPBC")
            .deviates("There is no server.")
            .sends("participation² · n", YES)
            .withSettings(ImplicitGossip.PARTICIPATION, ImplicitGossip.MIN_PARTICIPATION),
        synchronous(
                "teleportation",
                "trains few models, which move to other learners in each round",
                Teleportation::new)
            .from("Teleportation, arXiv 2501.15259, as in DASKLearn")
            .deviates("A round has one hop, not two. Momentum stays with the learner.")
            .sends("3 · active-fraction", ON_AVERAGE)
            .withSettings(Teleportation.ACTIVE_FRACTION),
        synchronous(
                "teleportation-search",
                "teleportation that first searches for the best number of models",
                TeleportationSearch::new)
            .from("a talk on Teleportation, arXiv 2501.15259")
            .deviates("A round has one hop, not two. Momentum stays with the learner.")
            .sends("3 · models / n", ON_AVERAGE)
            .withSettings(TeleportationSearch.SEARCH_ROUNDS),
        synchronous(
                "epidemic",
                "sends to random learners, and averages its model with those received",
                EpidemicLearning::new)
            .alsoKnownAs("epidemic-learning")
            .from("Epidemic Learning, arXiv 2310.01972, as in decentralizepy")
            .deviates("All learners derive the graph from the seed.")
            .sends("fanout", ON_AVERAGE)
            .with(ROBUST_MIXING)
            .withSettings(EpidemicLearning.FANOUT_FRACTION)
            .drawsGraph((learners, values) -> EpidemicLearning.drawGraph(learners, values, 0)));
  }
}
