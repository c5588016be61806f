package dev.starling.data.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.starling.data.AsinhTransform;
import dev.starling.data.DateOrder;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.TimeFeatures;
import java.util.List;

/**
 * The JSON binding of {@code features} and {@code target}, in {@code model.json} and in schema
 * files. The names and order of the components define the format.
 */
public final class SchemaEntries {
  private SchemaEntries() {}

  /**
   * A numeric column has no {@code words} (categories); a categorical column has no {@code filling}
   * (imputed value).
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ColumnEntry(
      String name,
      List<String> words,
      Boolean pooled,
      Boolean ignoresCase,
      TimeEntry time,
      Double filling,
      List<ScaleEntry> scales) {
    public static ColumnEntry of(FeatureColumn column) {
      return new ColumnEntry(
          column.name(),
          column.isCategorical() ? column.categories() : null,
          column.isPooled() ? Boolean.TRUE : null,
          column.ignoresCase() ? Boolean.TRUE : null,
          column.isTime() ? TimeEntry.of(column.time()) : null,
          column.isCategorical() ? null : column.imputedValue(),
          column.scales().stream().map(ScaleEntry::of).toList());
    }

    public FeatureColumn column() {
      return new FeatureColumn(
          present("name", name),
          words == null ? List.of() : whole("words", words),
          words == null ? present("filling", filling) : 0,
          whole("scales", scales).stream().map(ScaleEntry::scale).toList(),
          pooled != null && pooled,
          time == null ? null : time.features(),
          ignoresCase != null && ignoresCase);
    }
  }

  /** The periods are in seconds. */
  public record TimeEntry(String order, List<Double> periods) {
    static TimeEntry of(TimeFeatures time) {
      return new TimeEntry(time.order().text(), time.periodsSeconds());
    }

    TimeFeatures features() {
      return new TimeFeatures(DateOrder.parse(present("order", order)), whole("periods", periods));
    }
  }

  /** See {@link AsinhTransform}. */
  public record AsinhEntry(double median, double spread) {}

  /** (x − mean) / deviation; 0 where the deviation is 0. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ScaleEntry(AsinhEntry asinh, double mean, double deviation) {
    static ScaleEntry of(Scale scale) {
      return new ScaleEntry(
          scale.isLinear() ? null : new AsinhEntry(scale.asinh().median(), scale.asinh().spread()),
          scale.mean(),
          scale.deviation());
    }

    Scale scale() {
      return new Scale(
          mean,
          deviation,
          asinh == null ? null : new AsinhTransform(asinh.median(), asinh.spread()));
    }
  }

  /** Holds either the class labels or the scale of a regression target. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record TargetEntry(String name, List<String> classes, Double mean, Double deviation) {
    public static TargetEntry of(Target target) {
      return target.isNumber()
          ? new TargetEntry(target.name(), null, target.scale().mean(), target.scale().deviation())
          : new TargetEntry(target.name(), target.classes(), null, null);
    }

    public Target target() {
      return classes == null
          ? Target.ofNumber(
              present("name", name),
              new Scale(present("mean", mean), present("deviation", deviation)))
          : Target.ofClasses(present("name", name), whole("classes", classes));
    }
  }

  /** Returns {@code entries}, or throws if the list or an entry is null. */
  public static <T> List<T> whole(String key, List<T> entries) {
    present(key, entries).forEach(entry -> present(key, entry));
    return entries;
  }

  /** Returns {@code value}, or throws an {@link IllegalArgumentException} if it is null. */
  public static <T> T present(String key, T value) {
    if (value == null) {
      throw new IllegalArgumentException("damaged: '" + key + "' is missing or has a null entry");
    }
    return value;
  }
}
