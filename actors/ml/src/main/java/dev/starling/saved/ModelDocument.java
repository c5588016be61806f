package dev.starling.saved;

import static dev.starling.data.schema.SchemaEntries.present;
import static dev.starling.data.schema.SchemaEntries.whole;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NumberedColumns;
import dev.starling.data.drift.ColumnProfile;
import dev.starling.data.schema.SchemaEntries.ColumnEntry;
import dev.starling.data.schema.SchemaEntries.TargetEntry;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.EmbeddingFit;
import dev.starling.model.Layer;
import dev.starling.model.ModelTraits;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The JSON binding of {@code model.json}. The names and order of the components define the file
 * format. A model with embeddings lists its layers as {@code network}, so that a script for MLPs
 * fails instead of misreading it.
 */
record ModelDocument(
    int format,
    String starling,
    String model,
    int parameters,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<LayerEntry> layers,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<EmbeddingEntry> embeddings,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<LayerEntry> network,
    @JsonInclude(JsonInclude.Include.NON_NULL) String definition,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<ColumnEntry> features,
    @JsonInclude(JsonInclude.Include.NON_NULL) NumberedEntry numbered,
    TargetEntry target,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> units,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, ColumnMapping> mapping,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ColumnProfile> profile) {

  /** More numbered features than this would take over 10 MB with an entry each. */
  private static final int MAX_LISTED_FEATURES = 100_000;

  /** Returns whether the document has {@code numbered} in place of {@code features}. */
  static boolean isNumbered(DataSchema data) {
    return data.columns() instanceof NumberedColumns && data.features() > MAX_LISTED_FEATURES;
  }

  static ModelDocument of(int format, ModelDescription model) {
    List<FeatureColumn> columns = model.data().columns();
    boolean isNumbered = isNumbered(model.data());
    boolean embeds = !model.embeddings().isEmpty();
    List<LayerEntry> layers = model.layers().stream().map(LayerEntry::of).toList();
    return new ModelDocument(
        format,
        model.starling(),
        model.model(),
        model.parameters(),
        embeds ? null : layers,
        embeds ? model.embeddings().stream().map(EmbeddingEntry::of).toList() : null,
        embeds ? layers : null,
        model.definition().isEmpty() ? null : model.definition(),
        isNumbered ? null : columns.stream().map(ColumnEntry::of).toList(),
        isNumbered ? NumberedEntry.of((NumberedColumns) columns) : null,
        TargetEntry.of(model.data().target()),
        model.data().units(),
        model.data().mapping(),
        model.profile());
  }

  /**
   * Converts this document to a description.
   *
   * @throws IllegalArgumentException naming the missing or invalid key
   */
  ModelDescription description() {
    if (mapping != null) {
      mapping.values().forEach(column -> present("mapping", column));
    }
    boolean embeds = ModelTraits.of(present("model", model)).embedsColumns();
    ModelDescription description =
        new ModelDescription(
            present("starling", starling),
            model,
            parameters,
            embeds
                ? whole("embeddings", embeddings).stream().map(EmbeddingEntry::embedding).toList()
                : List.of(),
            (embeds ? whole("network", network) : whole("layers", layers))
                .stream().map(LayerEntry::layer).toList(),
            definition == null ? "" : definition,
            new DataSchema(
                numbered == null
                    ? whole("features", features).stream().map(ColumnEntry::column).toList()
                    : numbered.columns(),
                present("target", target).target(),
                units == null ? Map.of() : units,
                mapping == null ? Map.of() : mapping),
            profile == null ? List.of() : whole("profile", profile));
    if (embeds && !EmbeddingFit.matches(description.embeddings(), description.data())) {
      throw new IllegalArgumentException("damaged: 'embeddings' does not match 'features'");
    }
    return description;
  }

  /** A categorical column has {@code rows}, and a number has the other three. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record EmbeddingEntry(
      int feature, int width, Float median, Float spread, float[] knots, int[] rows) {
    static EmbeddingEntry of(ColumnEmbedding column) {
      return column instanceof ColumnEmbedding.Numeric number
          ? new EmbeddingEntry(
              column.feature(),
              column.width(),
              number.median(),
              number.spread(),
              number.knots(),
              null)
          : new EmbeddingEntry(
              column.feature(),
              column.width(),
              null,
              null,
              null,
              ((ColumnEmbedding.Categorical) column).rows());
    }

    ColumnEmbedding embedding() {
      return rows != null
          ? new ColumnEmbedding.Categorical(feature, width, rows)
          : new ColumnEmbedding.Numeric(
              feature,
              width,
              present("knots", knots),
              present("median", median),
              present("spread", spread));
    }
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
          .forEach((index, divisor) -> {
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
}
