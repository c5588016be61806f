package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;

/** Single-threaded SGD throughput of a learner whose model is LeNet. */
public final class LeNetBenchmark extends Benchmark {
  private static final int CLASSES = 10;
  private static final int BATCH = 32;
  private static final StepCase STEP = new StepCase("lenet", BATCH, false);

  public LeNetBenchmark() {
    super("lenet", "SGD of a learner, LeNet on images of 28 × 28, one thread");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    return List.of(
        new Comparison(
            "batch " + BATCH,
            "samples/s",
            () -> contenders(pace),
            "the convolutions, and unfolding the images for them"));
  }

  private static List<Contender> contenders(Pace pace) {
    DataSet data = GeneratedData.of(pace.size(6_000, 300), pace.size(784, 16), CLASSES);
    List<Contender> all = new ArrayList<>(List.of(new LearnerSteps(data, STEP)));
    if (!pace.small()) {
      StepBaselines.torch(data, STEP).ifPresent(all::add);
    }
    return all;
  }
}
