package dev.starling.model;

import dev.starling.data.NearestName;
import dev.starling.learning.stage.StageCut;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The models that can be named in a run; the package's page lists them. */
public final class Models {
  private static final List<String> KINDS =
      List.of("linear", "logistic", "softmax", "mlp", "lenet", "dl4j", "class");

  private static final int[] NONE = {};

  private Models() {}

  /**
   * Reads a model's name, such as {@code softmax}, {@code mlp:100,50:tanh}, {@code dl4j:net.json}
   * or {@code class:com.example.MyModel}.
   *
   * @throws IllegalArgumentException when there is no such model, in one line
   */
  public static ModelSpec parse(String spec) {
    int colon = spec.indexOf(':');
    String kind = colon < 0 ? spec : spec.substring(0, colon);
    String rest = colon < 0 ? "" : spec.substring(colon + 1);
    return switch (kind) {
      case "mlp" -> MlpSpec.parse(rest);
      case "class" -> UserModelSpec.load(rest);
      default ->
          family(kind)
              .map(family -> family.parse(kind, rest))
              .orElseGet(() -> withoutOptions(spec));
    };
  }

  /**
   * The model of a saved one.
   *
   * @param definition as {@link ModelSpec#definition()} gave it
   * @throws IllegalArgumentException when it cannot be made, in one line
   */
  public static ModelSpec restore(String spec, String definition) {
    if (definition.isEmpty()) {
      return parse(spec);
    }
    String kind = spec.split(":", 2)[0];
    return family(kind)
        .orElseThrow(
            () -> new IllegalArgumentException("no model of the kind '" + kind + "' is known"))
        .restore(definition);
  }

  private static Optional<ModelFamily> family(String kind) {
    return ServiceLoader.load(ModelFamily.class, Models.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .filter(family -> family.kinds().contains(kind))
        .findFirst();
  }

  /**
   * The layers of {@code model} in the order in which θ holds them; empty for a model of the user's
   * own, which alone knows what its θ means.
   */
  public static List<Layer> layers(Model model) {
    return model instanceof Network network ? network.layers() : List.of();
  }

  /**
   * One of {@code stages} into which {@code model} is cut between its layers, the same for all who
   * ask.
   *
   * @param rows samples of every mini-batch
   * @param classWeights as {@link Batch#weigh} takes them
   * @throws IllegalArgumentException when it cannot be cut so
   */
  public static NetworkStage stage(
      Model model, int stage, int stages, int rows, float[] classWeights) {
    if (!(model instanceof Network network)) {
      throw new IllegalArgumentException(
          "run.stages = %d needs a model of dense layers, such as mlp:512,512,512: others cannot be"
                  .formatted(stages)
              + " cut");
    }
    int[] cut = StageCut.of(network.layerParameters(), stages);
    return network.stage(cut[stage], cut[stage + 1], rows, classWeights);
  }

  private static ModelSpec withoutOptions(String spec) {
    return switch (spec) {
      case "linear" -> Models::linear;
      case "logistic" -> Models::logistic;
      case "softmax" -> Models::softmax;
      default ->
          throw new IllegalArgumentException(
              "no model is called '"
                  + spec
                  + "'"
                  + NearestName.question(spec.split(":", 2)[0], KINDS)
                  + "; there are linear, logistic, softmax, mlp:WIDTH[,WIDTH…][:relu|:tanh], lenet,"
                  + " dl4j:FILE and class:NAME");
    };
  }

  private static Model linear(int features, int classes, int maxBatch) {
    if (classes != 0) {
      throw new IllegalArgumentException(
          "the model linear predicts a number, the data have "
              + classes
              + " classes; use softmax or mlp");
    }
    return single(features, 1, Loss.SQUARED, maxBatch);
  }

  private static Model logistic(int features, int classes, int maxBatch) {
    if (classes != 0 && classes != 2) {
      throw new IllegalArgumentException(
          "the model logistic tells 2 classes apart, the data have " + classes + "; use softmax");
    }
    return single(features, 1, Loss.LOGISTIC, maxBatch);
  }

  private static Model softmax(int features, int classes, int maxBatch) {
    if (classes < 2) {
      throw new IllegalArgumentException(
          "the model softmax tells classes apart, the data have a number as their target;"
              + " use linear or mlp");
    }
    return single(features, classes, Loss.SOFTMAX, maxBatch);
  }

  private static Model single(int features, int outputs, Loss loss, int maxBatch) {
    return new Network(features, NONE, Activation.LINEAR, outputs, loss, maxBatch);
  }
}
