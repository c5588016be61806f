package dev.starling.ops.bench.simulation;

import dev.starling.data.DataSet;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.Learner;
import dev.starling.learning.SharedParts;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.PartitionTask;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.params.ParameterVector;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.VirtualOptions;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Starling's learners in virtual time, each with a softmax model and its own samples. The figure is
 * their pushes per second over their gossip rate.
 */
final class VirtualLearners extends Contender {
  static final int BATCH = 16;

  private static final int PUSHES_PER_CALL = 20_000;
  private static final long SEED = 1;

  private final int learners;
  private final double pushRate;
  private final DataSet data;
  private final Model model;
  private final ParameterVector gradient;
  private final Batch batch;
  private final VirtualCluster cluster;
  private final long nsPerCall;
  private long calls;

  /**
   * @param updateRate r: single-step updates per second and learner
   * @param pushRate λ: pushes per second and learner
   */
  VirtualLearners(int learners, double updateRate, double pushRate, DataSet data) {
    super(label(learners));
    this.learners = learners;
    this.pushRate = pushRate;
    this.data = data;
    model = own(Models.parse("softmax").create(data.features(), data.classes(), BATCH));
    gradient = own(ParameterVector.allocate(model.parameters()));
    batch = own(Batch.allocate(BATCH, data.features()));
    nsPerCall = (long) (PUSHES_PER_CALL * Stopwatch.NS_PER_SECOND / (learners * pushRate));
    LearnerSettings settings =
        LearnerSettings.defaults()
            .withPace(UpdatePace.poisson(updateRate))
            .withCapacity(new CapacitySettings.Fixed(pushRate));
    Topology topology = Topologies.parse("complete", learners, SEED);
    SharedParts shared = new SharedParts();
    cluster =
        new VirtualCluster(
            learners,
            SEED,
            true,
            0,
            (id, incarnation) ->
                new Learner(id, settings, task(id), topology, SEED, incarnation, shared),
            VirtualOptions.DEFAULT);
    own(cluster).start();
  }

  static String label(int learners) {
    return String.format(Locale.ROOT, "n = %,d", learners);
  }

  private PartitionTask task(int learner) {
    int[] rows =
        IntStream.iterate(learner, row -> row < data.size(), row -> row + learners).toArray();
    return new PartitionTask(data, rows, model, gradient, batch, BATCH);
  }

  @Override
  public double measure(double seconds) {
    // Summing the counters of all learners is too slow for each call.
    long before = cluster.counters().get(LearnerCounter.PUSHES_MIXED);
    calls = 0;
    double callsPerSecond = Stopwatch.rate(seconds, this::advance);
    long pushes = cluster.counters().get(LearnerCounter.PUSHES_MIXED) - before;
    return callsPerSecond * pushes / calls / pushRate;
  }

  private double advance() {
    cluster.runUntil(cluster.nowNs() + nsPerCall);
    calls++;
    return 1;
  }
}
