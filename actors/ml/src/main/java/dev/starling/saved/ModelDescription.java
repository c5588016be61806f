package dev.starling.saved;

import dev.starling.data.DataSchema;
import dev.starling.model.Layer;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import java.util.List;
import java.util.Objects;

/**
 * What the numbers of a saved model mean. All models of a run share one description.
 *
 * @param starling version that wrote it
 * @param model such as {@code mlp:64}
 * @param parameters length of θ
 * @param layers as θ holds them; empty where the model alone knows
 * @param definition as {@link ModelSpec#definition()} has it; empty where {@code model} says all
 * @param data how cells become features, and what comes out
 */
public record ModelDescription(
    String starling,
    String model,
    int parameters,
    List<Layer> layers,
    String definition,
    DataSchema data) {
  private static final List<String> BINARY = List.of("0", "1");

  public ModelDescription {
    Objects.requireNonNull(starling, "starling");
    Objects.requireNonNull(model, "model");
    Objects.requireNonNull(definition, "definition");
    Objects.requireNonNull(data, "data");
    layers = List.copyOf(layers);
  }

  /**
   * Of the model that {@code model} names on such data.
   *
   * @throws IllegalArgumentException when there is no such model or it cannot learn such data
   */
  public static ModelDescription of(String starling, String model, DataSchema data) {
    ModelSpec spec = Models.parse(model);
    try (Model made = create(spec, data, 1)) {
      return new ModelDescription(
          starling, model, made.parameters(), Models.layers(made), spec.definition(), data);
    }
  }

  /** The model itself, for batches of up to {@code rows}; to be closed by the caller. */
  public Model create(int rows) {
    return create(spec(), data, rows);
  }

  /** Its kind, whose file may be gone. */
  public ModelSpec spec() {
    return Models.restore(model, definition);
  }

  /** What it tells apart; classifiers of numbers know 0 and 1. */
  public List<String> classes() {
    return data.target().isNumber() ? BINARY : data.target().classes();
  }

  private static Model create(ModelSpec spec, DataSchema data, int rows) {
    return spec.create(data.features(), data.target().classes().size(), rows);
  }
}
