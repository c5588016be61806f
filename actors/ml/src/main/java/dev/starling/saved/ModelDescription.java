package dev.starling.saved;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.drift.ColumnProfile;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.Layer;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.model.TorchModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The metadata of a saved model: its architecture and preprocessing. All models of a run share one
 * description.
 *
 * @param starling the Starling version that wrote the description
 * @param model the model name, such as {@code mlp:64}
 * @param parameters length of θ
 * @param embeddings the embeddings, which precede the layers in θ; empty unless the model is {@code
 *     tabular}
 * @param layers the layers in their order in θ; empty if the layout is opaque
 * @param definition see {@link ModelSpec#definition()}; empty if {@code model} fully defines the
 *     architecture
 * @param data the encoding of input columns as features, and the meaning of the outputs
 * @param profile see {@link ColumnProfile#of}; empty if the run has recorded none
 */
public record ModelDescription(
    String starling,
    String model,
    int parameters,
    List<ColumnEmbedding> embeddings,
    List<Layer> layers,
    String definition,
    DataSchema data,
    List<ColumnProfile> profile) {
  private static final List<String> BINARY = List.of("0", "1");

  public ModelDescription {
    Objects.requireNonNull(starling, "starling");
    Objects.requireNonNull(model, "model");
    Objects.requireNonNull(definition, "definition");
    Objects.requireNonNull(data, "data");
    embeddings = List.copyOf(embeddings);
    layers = List.copyOf(layers);
    profile = List.copyOf(profile);
    if (!profile.isEmpty()
        && profile.size() != data.columns().size() + (data.target().isNumber() ? 1 : 0)) {
      throw new IllegalArgumentException("damaged: 'profile' does not match 'features'");
    }
  }

  /**
   * Returns the profile, or else the part of it that the embeddings hold: the rows of each
   * category. Empty if the model has neither.
   */
  public List<ColumnProfile> knownProfile() {
    if (!profile.isEmpty() || embeddings.isEmpty()) {
      return profile;
    }
    Map<Integer, int[]> rowsByFeature = new HashMap<>();
    for (ColumnEmbedding embedding : embeddings) {
      if (embedding instanceof ColumnEmbedding.Categorical categorical) {
        rowsByFeature.put(categorical.feature(), categorical.rows());
      }
    }
    List<ColumnProfile> known = new ArrayList<>();
    int feature = 0;
    for (FeatureColumn column : data.columns()) {
      int[] rows = rowsByFeature.get(feature);
      known.add(rows == null ? ColumnProfile.NONE : ColumnProfile.ofCategories(column, rows));
      feature += column.features();
    }
    return known;
  }

  public ModelDescription withProfile(List<ColumnProfile> columns) {
    return new ModelDescription(
        starling, model, parameters, embeddings, layers, definition, data, columns);
  }

  public ModelDescription withData(DataSchema schema) {
    return new ModelDescription(
        starling, model, parameters, embeddings, layers, definition, schema, profile);
  }

  ModelDescription withModel(String name) {
    return new ModelDescription(
        starling, name, parameters, embeddings, layers, definition, data, profile);
  }

  /**
   * Describes the model named {@code model} for data with the given schema.
   *
   * @throws IllegalArgumentException if there is no such model or it does not fit the data
   */
  public static ModelDescription of(String starling, String model, DataSchema data) {
    return of(starling, model, data, List.of());
  }

  /** Describes a model together with its fitted embeddings. */
  public static ModelDescription of(
      String starling, String model, DataSchema data, List<ColumnEmbedding> embeddings) {
    return of(starling, model, Models.parse(model).withEmbeddings(embeddings), data, embeddings);
  }

  /** Describes a model whose name does not say everything about {@code spec}. */
  public static ModelDescription of(
      String starling,
      String model,
      ModelSpec spec,
      DataSchema data,
      List<ColumnEmbedding> embeddings) {
    try (Model made = create(spec, data, 1)) {
      return new ModelDescription(
          starling,
          model,
          made.parameters(),
          embeddings,
          Models.layers(made),
          made instanceof TorchModel module ? module.definition() : spec.definition(),
          data,
          List.of());
    }
  }

  /** Creates the model for batches of up to {@code rows} samples. The caller must close it. */
  public Model create(int rows) {
    return create(spec(), data, rows);
  }

  /** Returns the architecture, without needing the file that it originally came from. */
  public ModelSpec spec() {
    return Models.restore(model, definition).withEmbeddings(embeddings);
  }

  /**
   * Returns the class labels; "0" and "1" if the target is numeric, for a classifier trained on it.
   */
  public List<String> classes() {
    return data.target().isNumber() ? BINARY : data.target().classes();
  }

  private static Model create(ModelSpec spec, DataSchema data, int rows) {
    return spec.create(data.features(), data.target().classes().size(), rows);
  }
}
