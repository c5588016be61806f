package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Single-threaded SGD throughput of a learner, on data shaped like Fashion-MNIST. */
public final class SgdBenchmark implements Benchmark {
  private static final int CLASSES = 10;
  private static final int[] BATCHES = {32, 128};
  private static final int[] HIDDEN = {100, 0};

  @Override
  public String name() {
    return "sgd";
  }

  @Override
  public String title() {
    return "SGD of a learner, MLP 784-100-10 and softmax 784-10, one thread";
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    List<Comparison> comparisons = new ArrayList<>();
    for (int hidden : HIDDEN) {
      for (int batch : BATCHES) {
        comparisons.add(comparison(hidden, batch, pace));
      }
    }
    return comparisons;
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
    List<Contender> all = new ArrayList<>();
    all.add(new LearnerSteps(data, hidden, batch));
    all.add(new BareProducts(data.features(), hidden, CLASSES, batch));
    if (!pace.small()) {
      Optional<TorchSteps> torch = TorchSteps.start(data, String.valueOf(hidden), batch);
      torch.ifPresent(all::add);
      Dl4jSteps.start(data, hidden, batch).ifPresent(all::add);
    }
    return all;
  }
}
