package dev.starling.saved;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.starling.data.AsinhTransform;
import dev.starling.data.DataSchema;
import dev.starling.data.DateOrder;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.TimeFeatures;
import dev.starling.model.Layer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The JSON binding of {@code model.json}. The names and order of the components define the file
 * format.
 */
record ModelDocument(
    int format,
    String starling,
    String model,
    int parameters,
    List<LayerEntry> layers,
    @JsonInclude(JsonInclude.Include.NON_NULL) String definition,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<ColumnEntry> features,
    @JsonInclude(JsonInclude.Include.NON_NULL) NumberedEntry numbered,
    TargetEntry target) {

  /** More numbered features than this would take over 10 MB with an entry each. */
  private static final int MAX_LISTED_FEATURES = 100_000;

  /** Returns whether the document has {@code numbered} in place of {@code features}. */
  static boolean isNumbered(DataSchema data) {
    return data.columns() instanceof NumberedColumns && data.features() > MAX_LISTED_FEATURES;
  }

  static ModelDocument of(int format, ModelDescription model) {
    List<FeatureColumn> columns = model.data().columns();
    boolean isNumbered = isNumbered(model.data());
    return new ModelDocument(
        format,
        model.starling(),
        model.model(),
        model.parameters(),
        model.layers().stream().map(LayerEntry::of).toList(),
        model.definition().isEmpty() ? null : model.definition(),
        isNumbered ? null : columns.stream().map(ColumnEntry::of).toList(),
        isNumbered ? NumberedEntry.of((NumberedColumns) columns) : null,
        TargetEntry.of(model.data().target()));
  }

  /**
   * Converts this document to a description.
   *
   * @throws IllegalArgumentException naming the missing or invalid key
   */
  ModelDescription description() {
    return new ModelDescription(
        present("starling", starling),
        present("model", model),
        parameters,
        whole("layers", layers).stream().map(LayerEntry::layer).toList(),
        definition == null ? "" : definition,
        new DataSchema(
            numbered == null
                ? whole("features", features).stream().map(ColumnEntry::column).toList()
                : numbered.columns(),
            present("target", target).target()));
  }

  /** θ[weights…] is W, inputs × outputs and row-major; θ[biases…] is b. */
  record LayerEntry(int inputs, int outputs, String activation, int weights, int biases) {
    static LayerEntry of(Layer layer) {
      return new LayerEntry(
          layer.inputs(),
          layer.outputs(),
          layer.end().name().toLowerCase(Locale.ROOT),
          layer.weights(),
          layer.biases());
    }

    Layer layer() {
      return new Layer(inputs, outputs, end(), weights, biases);
    }

    private Layer.End end() {
      String name = present("activation", activation).toUpperCase(Locale.ROOT);
      try {
        return Layer.End.valueOf(name);
      } catch (IllegalArgumentException unknown) {
        throw new IllegalArgumentException("unknown activation '" + activation + "'", unknown);
      }
    }
  }

  /**
   * A numeric column has no {@code words} (categories); a categorical column has no {@code filling}
   * (imputed value).
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ColumnEntry(
      String name,
      List<String> words,
      Boolean pooled,
      TimeEntry time,
      Double filling,
      List<ScaleEntry> scales) {
    static ColumnEntry of(FeatureColumn column) {
      return new ColumnEntry(
          column.name(),
          column.isCategorical() ? column.categories() : null,
          column.isPooled() ? Boolean.TRUE : null,
          column.isTime() ? TimeEntry.of(column.time()) : null,
          column.isCategorical() ? null : column.imputedValue(),
          column.scales().stream().map(ScaleEntry::of).toList());
    }

    FeatureColumn column() {
      return new FeatureColumn(
          present("name", name),
          words == null ? List.of() : whole("words", words),
          words == null ? present("filling", filling) : 0,
          whole("scales", scales).stream().map(ScaleEntry::scale).toList(),
          pooled != null && pooled,
          time == null ? null : time.features());
    }
  }

  /** The features of a wide LIBSVM file, with those divisors, by LIBSVM index, that are not 1. */
  record NumberedEntry(int first, int count, Map<Integer, Double> divisors) {
    static NumberedEntry of(NumberedColumns columns) {
      Map<Integer, Double> divisors = new LinkedHashMap<>();
      for (int i = 0; i < columns.size(); i++) {
        if (columns.divisor(i) != 1) {
          divisors.put(columns.first() + i, columns.divisor(i));
        }
      }
      return new NumberedEntry(columns.first(), columns.size(), divisors);
    }

    NumberedColumns columns() {
      if (count < 1 || first < 0 || first > 1) {
        throw new IllegalArgumentException(
            "damaged: 'numbered' needs a 'first' of 0 or 1 and a 'count' of at least 1");
      }
      double[] all = new double[count];
      Arrays.fill(all, 1);
      present("divisors", divisors)
          .forEach(
              (index, divisor) -> {
                boolean isValid = present("divisors", divisor) > 0 && Double.isFinite(divisor);
                if (index < first || index - first >= count || !isValid) {
                  throw new IllegalArgumentException(
                      "damaged: 'divisors' has %s for feature %d".formatted(divisor, index));
                }
                all[index - first] = divisor;
              });
      return NumberedColumns.of(first, count).dividedBy(all);
    }
  }

  /** The periods are in seconds. */
  record TimeEntry(String order, List<Double> periods) {
    static TimeEntry of(TimeFeatures time) {
      return new TimeEntry(time.order().text(), time.periodsSeconds());
    }

    TimeFeatures features() {
      return new TimeFeatures(DateOrder.parse(present("order", order)), whole("periods", periods));
    }
  }

  record AsinhEntry(double median, double spread) {}

  /** (x − mean) / deviation; 0 where the deviation is 0. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ScaleEntry(AsinhEntry asinh, double mean, double deviation) {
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
  record TargetEntry(String name, List<String> classes, Double mean, Double deviation) {
    static TargetEntry of(Target target) {
      return target.isNumber()
          ? new TargetEntry(target.name(), null, target.scale().mean(), target.scale().deviation())
          : new TargetEntry(target.name(), target.classes(), null, null);
    }

    Target target() {
      return classes == null
          ? Target.ofNumber(
              present("name", name),
              new Scale(present("mean", mean), present("deviation", deviation)))
          : Target.ofClasses(present("name", name), whole("classes", classes));
    }
  }

  private static <T> List<T> whole(String key, List<T> entries) {
    present(key, entries).forEach(entry -> present(key, entry));
    return entries;
  }

  private static <T> T present(String key, T value) {
    if (value == null) {
      throw new IllegalArgumentException("damaged: '" + key + "' is missing or has a null entry");
    }
    return value;
  }
}
