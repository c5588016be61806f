package dev.starling.sim.experiment;

import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The scales, limits and labels that an experiment file states for its plots. Immutable.
 *
 * @param isXLogarithmic empty if the data decide
 * @param isYLogarithmic empty if the data decide
 * @param stated by the name of what an axis shows: a metric, a key, or a name of the learning
 *     curves
 */
public record PlotAxes(
    Optional<Boolean> isXLogarithmic, Optional<Boolean> isYLogarithmic, Map<String, Axis> stated) {
  /** Leaves all scales and labels to the plot. */
  public static final PlotAxes NONE = new PlotAxes(Optional.empty(), Optional.empty(), Map.of());

  /** The name of the y axis of the learning curves. */
  public static final String CURVES = "curves";

  private static final String BLOCK = "axes";
  private static final String LOGARITHMIC = "logarithmic";

  public PlotAxes {
    stated = Map.copyOf(stated);
  }

  /** One axis. An end without a limit fits the data. */
  public record Axis(String label, OptionalDouble min, OptionalDouble max) {
    /** Returns an axis without limits. */
    public static Axis fitted(String label) {
      return new Axis(label, OptionalDouble.empty(), OptionalDouble.empty());
    }

    /** Returns whether a value lies within the limits. */
    public boolean shows(double value) {
      return value >= min.orElse(value) && value <= max.orElse(value);
    }

    /** Returns whether the limits allow a logarithmic scale. */
    public boolean isPositive() {
      return min.orElse(1) > 0 && max.orElse(1) > 0;
    }
  }

  /** Returns the axis of this name, with {@code label} unless the file states another. */
  public Axis of(String name, String label) {
    Axis axis = stated.getOrDefault(name, Axis.fitted(""));
    return axis.label().isBlank() ? new Axis(label, axis.min(), axis.max()) : axis;
  }

  /** Returns the name of an x axis of the learning curves. */
  public static String nameOf(TrialCurve.Axis axis) {
    return CURVES + "-" + axis.key();
  }

  /**
   * Reads the keys {@code horizontal}, {@code vertical} and {@code axes}.
   *
   * @param across the names of what the x axes show
   * @param up the metrics
   */
  static PlotAxes read(ExperimentText file, List<String> across, List<String> up) {
    Optional<Boolean> isXLogarithmic = isLogarithmic(file, "horizontal");
    Optional<Boolean> isYLogarithmic = isLogarithmic(file, "vertical");
    List<String> names = new ArrayList<>(across);
    names.addAll(up);
    names.add(CURVES);
    Stream.of(TrialCurve.Axis.values()).map(PlotAxes::nameOf).forEach(names::add);
    Map<String, ConfigValue> values =
        ExperimentText.leaves(file.object(file.optional(BLOCK), BLOCK), "");
    file.requireKnown(
        values,
        names.stream()
            .flatMap(name -> Stream.of(".min", ".max", ".label").map(name::concat))
            .toList(),
        BLOCK + ".");
    Map<String, Axis> stated = new HashMap<>();
    for (String name : names) {
      boolean needsPositive =
          (across.contains(name) && isXLogarithmic.orElse(false))
              || (up.contains(name) && isYLogarithmic.orElse(false));
      OptionalDouble min = limit(file, values, name + ".min", needsPositive);
      OptionalDouble max = limit(file, values, name + ".max", needsPositive);
      if (min.isPresent() && max.isPresent() && min.getAsDouble() >= max.getAsDouble()) {
        throw file.refused(
            values.get(name + ".max"), BLOCK + "." + name + ".max", "must be above min");
      }
      ConfigValue label = values.get(name + ".label");
      stated.put(name, new Axis(label == null ? "" : ExperimentText.text(label), min, max));
    }
    return new PlotAxes(isXLogarithmic, isYLogarithmic, stated);
  }

  private static Optional<Boolean> isLogarithmic(ExperimentText file, String key) {
    return Optional.of(file.choice(key, "", List.of("linear", LOGARITHMIC)))
        .filter(scale -> !scale.isEmpty())
        .map(LOGARITHMIC::equals);
  }

  private static OptionalDouble limit(
      ExperimentText file, Map<String, ConfigValue> values, String key, boolean needsPositive) {
    ConfigValue value = values.get(key);
    if (value == null) {
      return OptionalDouble.empty();
    }
    double limit = NumberUtils.toDouble(ExperimentText.text(value), Double.NaN);
    if (!Double.isFinite(limit) || (needsPositive && limit <= 0)) {
      throw file.refused(
          value,
          BLOCK + "." + key,
          needsPositive ? "must be a number above 0 on a logarithmic axis" : "must be a number");
    }
    return OptionalDouble.of(limit);
  }
}
