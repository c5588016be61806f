package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;

/**
 * Single-threaded throughput of a learner: SGD on data shaped like Fashion-MNIST, and AdamW on a
 * table.
 */
public final class SgdBenchmark extends Benchmark {
  private static final int CLASSES = 10;
  private static final int[] BATCHES = {32, 128};
  private static final int[] HIDDEN = {100, 0};
  private static final int TABLE_COLUMNS = 32;
  private static final int TABLE_CLASSES = 5;
  private static final List<StepCase> ON_TABLE =
      List.of(
          new StepCase("mlp:512,512", 32, true),
          new StepCase("mlp:128,128,128", 256, true),
          new StepCase("tabular:128,128,128", 256, true));

  public SgdBenchmark() {
    super("sgd", "Steps of a learner on one thread: SGD on 784 pixels, AdamW on 32 columns");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    List<Comparison> comparisons = new ArrayList<>();
    for (int hidden : HIDDEN) {
      for (int batch : BATCHES) {
        comparisons.add(comparison(hidden, batch, pace));
      }
    }
    ON_TABLE.forEach(step -> comparisons.add(onTable(step, pace)));
    return comparisons;
  }

  private static Comparison onTable(StepCase step, Pace pace) {
    return new Comparison(
        "AdamW, " + step.model() + ", batch " + step.batch(),
        "samples/s",
        () ->
            contenders(
                GeneratedData.table(pace.size(400_000, 300), TABLE_COLUMNS, TABLE_CLASSES),
                step,
                pace),
        "matrix multiplications in OpenBLAS, and the optimizer's pass over four vectors");
  }

  private static Comparison comparison(int hidden, int batch, Pace pace) {
    return new Comparison(
        (hidden == 0 ? "softmax" : "MLP, " + hidden + " hidden") + ", batch " + batch,
        "samples/s",
        () -> contenders(hidden, batch, pace),
        "matrix multiplications in OpenBLAS, and gathering the mini-batch");
  }

  private static List<Contender> contenders(int hidden, int batch, Pace pace) {
    DataSet data = GeneratedData.of(pace.size(60_000, 300), pace.size(784, 20), CLASSES);
    List<Contender> all =
        contenders(
            data, new StepCase(hidden == 0 ? "softmax" : "mlp:" + hidden, batch, false), pace);
    if (!pace.small()) {
      StepBaselines.dl4j(data, hidden, batch).ifPresent(all::add);
    }
    return all;
  }

  private static List<Contender> contenders(DataSet data, StepCase step, Pace pace) {
    List<Contender> all =
        new ArrayList<>(List.of(new LearnerSteps(data, step), new BareProducts(data, step)));
    if (!pace.small()) {
      StepBaselines.torch(data, step).ifPresent(all::add);
    }
    return all;
  }
}
