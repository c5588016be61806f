package dev.starling.model;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A score of models, and the direction in which it improves: the loss, the accuracy or a metric.
 */
public record Criterion(String name, Direction direction) {
  public static final Criterion LOSS = new Criterion("loss", Direction.MIN);
  public static final Criterion ACCURACY = new Criterion("accuracy", Direction.MAX);

  /** Whether a score is best at its maximum or at its minimum. */
  public enum Direction {
    MAX,
    MIN,
    /** The score is only reported, and decides nothing. */
    UNSTATED
  }

  /**
   * Returns the score of a model by which a run can decide.
   *
   * @param model the name of a model of any kind
   * @throws IllegalArgumentException with a phrase that follows a key, if there is no such score
   */
  public static Criterion find(String name, String model) {
    List<Criterion> known =
        Stream.concat(Stream.of(LOSS, ACCURACY), TorchSpec.metricsOf(model).stream()).toList();
    Criterion found =
        known.stream()
            .filter(each -> each.name.equals(name))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "must name a score of the model: "
                        + known.stream().map(Criterion::name).collect(Collectors.joining(", "))));
    if (!found.hasDirection()) {
      throw new IllegalArgumentException(
          "needs to know whether a higher %1$s is better: name the metric %1$s:max or %1$s:min"
              .formatted(name));
    }
    return found;
  }

  public boolean hasDirection() {
    return direction != Direction.UNSTATED;
  }

  /** Returns a number that is lower for a better value. Applied twice, it gives the value again. */
  public double cost(double value) {
    return direction == Direction.MAX ? -value : value;
  }

  /** Returns the {@link #cost} of an evaluation; NaN if it lacks this score. */
  public double cost(Evaluation evaluation) {
    return cost(evaluation.score(name));
  }

  /** Returns the worse end of a range of values. */
  public double worse(double min, double max) {
    return direction == Direction.MAX ? min : max;
  }
}
