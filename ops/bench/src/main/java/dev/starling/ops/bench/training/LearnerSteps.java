package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.PartitionTask;
import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topologies;
import java.util.stream.IntStream;

/** Starling's contender: a single learner with all the data, stepped in a tight loop. */
final class LearnerSteps extends LoopContender {
  private static final long SEED = 1;
  private static final int STEPS_PER_CALL = 20;

  private final int batchSize;
  private final Learner learner;
  private final LearnerEffects effects = new IgnoredEffects();
  private long nowNs;

  LearnerSteps(DataSet data, StepCase step) {
    super(STARLING);
    batchSize = step.batch();
    Model model = own(step.createModel(data));
    ParameterVector gradient = own(ParameterVector.allocate(model.parameters()));
    Batch batch = own(Batch.allocate(batchSize, data.features()));
    int[] rows = IntStream.range(0, data.size()).toArray();
    learner =
        new Learner(
            0,
            step.settings(),
            new PartitionTask(data, rows, model, gradient, batch, batchSize),
            Topologies.parse("complete", 1, SEED),
            SEED,
            0);
    own(learner).start(nowNs, effects);
  }

  @Override
  protected double runBatch() {
    for (int i = 0; i < STEPS_PER_CALL; i++) {
      learner.onStep(++nowNs, effects);
    }
    return (double) STEPS_PER_CALL * batchSize;
  }

  /** Ignores effects: a single learner requests only its next step, which the loop runs anyway. */
  private static final class IgnoredEffects implements LearnerEffects {
    @Override
    public void push(int peer) {
      throw new IllegalStateException("a single learner has no peer " + peer);
    }

    @Override
    public void send(PeerMessage message) {
      throw new IllegalStateException("a single learner has no peer to send to");
    }

    @Override
    public void wakeAt(Wake kind, long deadlineNs) {}

    @Override
    public void record(Measure measure, double value) {}

    @Override
    public void quarantined(String reason) {
      throw new IllegalStateException(reason);
    }
  }
}
