package dev.starling.model;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The loss and accuracy of one θ on one data set.
 *
 * @param loss mean loss: cross-entropy in nats, half the squared error, or that of a custom task;
 *     NaN or infinite if θ has diverged
 * @param accuracy fraction of correctly classified samples, in [0, 1]; NaN for regression
 * @param samples number of samples evaluated
 * @param metrics those that the user has given the model
 */
public record Evaluation(double loss, double accuracy, int samples, List<MetricValue> metrics) {
  /** Stands for a model that was not evaluated. */
  public static final Evaluation NONE = new Evaluation(Double.NaN, Double.NaN, 0);

  public Evaluation {
    metrics = List.copyOf(metrics);
  }

  /** Creates an evaluation without metrics. */
  public Evaluation(double loss, double accuracy, int samples) {
    this(loss, accuracy, samples, List.of());
  }

  /** Returns the unweighted mean of at least one evaluation, with the samples of all. */
  public static Evaluation mean(List<Evaluation> all) {
    ToDoubleFunction<String> mean =
        name -> all.stream().mapToDouble(each -> each.score(name)).average().orElseThrow();
    return new Evaluation(
        mean.applyAsDouble(Criterion.LOSS.name()),
        mean.applyAsDouble(Criterion.ACCURACY.name()),
        all.stream().mapToInt(Evaluation::samples).sum(),
        all.getFirst().metrics.stream()
            .map(each -> new MetricValue(each.name(), mean.applyAsDouble(each.name())))
            .toList());
  }

  /** Returns the loss, the accuracy or a metric; NaN if there is none of that name. */
  public double score(String name) {
    return MetricValue.find(name, loss, accuracy, metrics);
  }

  /** Returns a copy with further metrics. */
  public Evaluation plus(List<MetricValue> more) {
    return new Evaluation(
        loss, accuracy, samples, Stream.concat(metrics.stream(), more.stream()).toList());
  }

  /** Returns whether the model has predicted NaN or an infinity, as even a finite θ can. */
  public boolean hasDiverged() {
    return samples > 0 && !Double.isFinite(loss);
  }
}
