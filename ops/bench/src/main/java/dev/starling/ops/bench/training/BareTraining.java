package dev.starling.ops.bench.training;

import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.PartitionTask;
import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;

/**
 * Upper bound for a node: steps the same learners in turn, each step followed by as many pushes as
 * the staleness law prescribes. A push validates θ, copies it once, validates the copy and mixes it
 * into another model. Has no clocks, transport, versions or actors.
 */
final class BareTraining extends LoopContender {

  private static final float STEP_SIZE = 0.01f;
  private static final float BOUND = Float.MAX_VALUE;

  private final double pushesPerStep;
  private final ParameterVector gradient;
  private final ParameterVector copy;
  private final ParameterView received = new ParameterView();
  private final List<ParameterVector> models = new ArrayList<>();
  private final List<PartitionTask> tasks = new ArrayList<>();
  private final RandomStream random = RandomStream.named(1, "bench", 0);
  private double due;

  BareTraining(RunDescription run, double pushesPerStep) {
    super(BARE);
    this.pushesPerStep = pushesPerStep;
    RunAssembly assembly = RunAssembly.open(run);
    var train = assembly.data().train();
    int rows = run.steps().batch();
    Model model = own(Models.parse(run.model()).create(train.features(), train.classes(), rows));
    gradient = own(ParameterVector.allocate(model.parameters()));
    Batch batch = own(Batch.allocate(rows, train.features()));
    copy = own(ParameterVector.allocate(model.parameters()));
    received.wrap(copy, 0, copy.length());
    for (int id = 0; id < run.learners(); id++) {
      tasks.add(
          new PartitionTask(train, assembly.partitions().rows(id), model, gradient, batch, rows));
      models.add(own(ParameterVector.allocate(model.parameters())));
      tasks.get(id).initialise(models.get(id), random);
    }
  }

  @Override
  protected double runBatch() {
    for (int id = 0; id < models.size(); id++) {
      ParameterVector theta = models.get(id);
      tasks.get(id).nextBatch(theta, random);
      Kernels.axpy(-STEP_SIZE, gradient, theta);
      for (due += pushesPerStep; due >= 1; due--) {
        push(theta, models.get((id + 1 + random.nextInt(models.size() - 1)) % models.size()));
      }
    }
    return models.size();
  }

  private void push(ParameterVector from, ParameterVector to) {
    if (Kernels.isSane(from, BOUND)) {
      copy.copyFrom(from);
      if (Kernels.isSane(received, BOUND)) {
        Kernels.mix(to, 0, received, 0.5f);
      }
    }
  }
}
