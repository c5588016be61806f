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
import java.util.stream.IntStream;

/** Starling's learners in virtual time, each with its own samples. */
final class VirtualLearners extends Contender {
  private static final int PUSHES_PER_CALL = 20_000;
  private static final long SEED = 1;

  private final Crowd crowd;
  private final DataSet data;
  private final Model model;
  private final ParameterVector gradient;
  private final Batch batch;
  private final VirtualCluster cluster;
  private final long nsPerCall;
  private long calls;

  /**
   * The simulated workload.
   *
   * @param model the model specification
   * @param batch mini-batch size
   * @param updateRate r: single-step updates per second and learner
   * @param pushRate λ: pushes per second and learner
   */
  record Crowd(int learners, String model, int batch, double updateRate, double pushRate) {}

  VirtualLearners(Crowd crowd, DataSet data) {
    super(STARLING);
    this.crowd = crowd;
    this.data = data;
    int learners = crowd.learners();
    model = own(Models.parse(crowd.model()).create(data.features(), data.classes(), crowd.batch()));
    gradient = own(ParameterVector.allocate(model.parameters()));
    batch = own(Batch.allocate(crowd.batch(), data.features()));
    nsPerCall = (long) (PUSHES_PER_CALL * Stopwatch.NS_PER_SECOND / (learners * crowd.pushRate()));
    LearnerSettings settings =
        LearnerSettings.defaults()
            .withPace(UpdatePace.poisson(crowd.updateRate()))
            .withCapacity(new CapacitySettings.Fixed(crowd.pushRate()));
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

  private PartitionTask task(int learner) {
    int[] rows =
        IntStream.iterate(learner, row -> row < data.size(), row -> row + crowd.learners())
            .toArray();
    return new PartitionTask(data, rows, model, gradient, batch, crowd.batch());
  }

  @Override
  public double measure(double seconds) {
    long before = cluster.counters().get(LearnerCounter.PUSHES_MIXED);
    calls = 0;
    double callsPerSecond = Stopwatch.rate(seconds, this::advance);
    return callsPerSecond * (cluster.counters().get(LearnerCounter.PUSHES_MIXED) - before) / calls;
  }

  /** Advances virtual time by {@code seconds} without measuring. */
  void runFor(double seconds) {
    cluster.runUntil(cluster.nowNs() + (long) (seconds * Stopwatch.NS_PER_SECOND));
  }

  private double advance() {
    cluster.runUntil(cluster.nowNs() + nsPerCall);
    calls++;
    return 1;
  }
}
