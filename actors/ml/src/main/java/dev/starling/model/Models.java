package dev.starling.model;

import dev.starling.data.NearestName;
import dev.starling.learning.stage.StageCut;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.python.PythonCode;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Resolves the model names of a run. The package documentation lists them. */
public final class Models {
  private static final List<String> KINDS =
      List.of(
          "linear",
          "logistic",
          "softmax",
          "mlp",
          "tabular",
          "lenet",
          "lenet5",
          "dl4j",
          "python",
          "class");

  private static final List<String> LENETS = List.of("lenet", "lenet:dl4j");
  private static final int[] NONE = {};

  private Models() {}

  /**
   * Parses a model name, such as {@code softmax}, {@code mlp:100,50:tanh}, {@code dl4j:net.json} or
   * {@code class:com.example.MyModel}.
   *
   * @throws IllegalArgumentException with a one-line message if there is no such model
   */
  public static ModelSpec parse(String spec) {
    int colon = spec.indexOf(':');
    String kind = colon < 0 ? spec : spec.substring(0, colon);
    String rest = colon < 0 ? "" : spec.substring(colon + 1);
    return switch (kind) {
      case "mlp" -> MlpSpec.parse(rest);
      case "tabular" -> TabularSpec.parse(spec);
      case "lenet5" -> new LeNet5(spec);
      case "class" -> UserModelSpec.load(rest);
      case "python" -> TorchSpec.parse(spec);
      default ->
          family(kind)
              .map(family -> family.parse(kind, rest))
              .orElseGet(() -> withoutOptions(spec));
    };
  }

  /**
   * Recreates the architecture of a saved model.
   *
   * @param definition the stored result of {@link ModelSpec#definition()}
   * @throws IllegalArgumentException with a one-line message if the model cannot be recreated
   */
  public static ModelSpec restore(String spec, String definition) {
    if (definition.isEmpty()) {
      return parse(spec);
    }
    if (PythonCode.isNamedBy(spec)) {
      return TorchSpec.restore(spec, definition);
    }
    String kind = spec.split(":", 2)[0];
    return family(kind)
        .orElseThrow(() -> new IllegalArgumentException("unknown model type '" + kind + "'"))
        .restore(definition);
  }

  /** Returns whether two model names denote the same function of θ, whoever computes it. */
  public static boolean areInterchangeable(String spec, String other) {
    if (ModelTraits.of(spec).embedsColumns() && ModelTraits.of(other).embedsColumns()) {
      return TabularSpec.parse(spec).hasWidthsOf(TabularSpec.parse(other));
    }
    return spec.equals(other) || (LENETS.contains(spec) && LENETS.contains(other));
  }

  private static Optional<ModelFamily> family(String kind) {
    return ServiceLoader.load(ModelFamily.class, Models.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .filter(family -> family.kinds().contains(kind))
        .findFirst();
  }

  /**
   * Returns the layers of {@code model} in their order in θ; empty for a custom or library model,
   * whose parameter layout is opaque.
   */
  public static List<Layer> layers(Model model) {
    return model instanceof Network network ? network.layers() : List.of();
  }

  /** Lets a model keep what it derives from θ. Only predictions at the same θ may follow. */
  public static void freeze(Model model, ParameterVector theta) {
    if (model instanceof Network network) {
      network.freeze(theta);
    }
  }

  /**
   * Splits {@code model} at layer boundaries into pipeline stages, in the form of {@link
   * StageCut#of}. The split is deterministic, so all callers agree on it.
   *
   * @param counts the number of layers in each stage; empty to balance the stages' memory
   * @throws IllegalArgumentException if the model cannot be split in that way
   */
  public static int[] cut(Model model, int stages, List<Integer> counts) {
    if (!(model instanceof Network network) || !network.isAllDense()) {
      throw new IllegalArgumentException(
          ("run.stages = %d needs a model of dense layers, such as mlp:512,512,512: other "
                      + "models cannot be")
                  .formatted(stages)
              + " split into stages");
    }
    long[] layers = network.layerParameters();
    return counts.isEmpty()
        ? StageCut.of(layers, stages)
        : StageCut.ofCounts(counts, layers.length);
  }

  /**
   * Returns one pipeline stage of a model.
   *
   * @param cut the model's {@link #cut}
   * @param rows number of samples in every batch
   * @param classWeights see {@link Batch#weigh}
   */
  public static NetworkStage stage(
      Model model, int[] cut, int stage, int rows, float[] classWeights) {
    return ((Network) model).stage(cut[stage], cut[stage + 1], rows, classWeights);
  }

  /** Returns the tensors of a model; one for each layer if the model names none. */
  public static List<NamedTensor> namedTensors(Model model) {
    return switch (model) {
      case TorchModel module -> module.layout().namedTensors();
      case Network network -> network.namedTensors();
      default -> NamedTensor.ofLayers(model.layerRanges());
    };
  }

  /** Returns the parameter count of each layer; empty for a model that cannot be cut. */
  public static long[] layerParameters(Model model) {
    return model instanceof Network network && network.isAllDense()
        ? network.layerParameters()
        : new long[0];
  }

  private static ModelSpec withoutOptions(String spec) {
    return switch (spec) {
      case "linear" -> Models::linear;
      case "logistic" -> Models::logistic;
      case "softmax" -> Models::softmax;
      default ->
          throw new IllegalArgumentException(
              ("unknown model '%s'%s; known: linear, logistic, softmax,"
                      + " mlp:WIDTH[,WIDTH…][:relu|:tanh], lenet, lenet5, tabular[:WIDTH,…],"
                      + " dl4j:FILE, python:FILE.py:NAME and class:NAME")
                  .formatted(spec, NearestName.question(spec.split(":", 2)[0], KINDS)));
    };
  }

  private static Model linear(int features, int classes, int maxBatch) {
    if (classes != 0) {
      throw new IllegalArgumentException(
          "the model linear is for regression, but the data have "
              + classes
              + " classes; use softmax or mlp");
    }
    return single(features, 1, Loss.SQUARED, maxBatch);
  }

  private static Model logistic(int features, int classes, int maxBatch) {
    if (classes != 0 && classes != 2) {
      throw new IllegalArgumentException(
          "the model logistic is a binary classifier, but the number of classes is "
              + classes
              + "; use softmax");
    }
    return single(features, 1, Loss.LOGISTIC, maxBatch);
  }

  private static Model softmax(int features, int classes, int maxBatch) {
    if (classes < 2) {
      throw new IllegalArgumentException(
          "the model softmax is a classifier, but the data have a regression target;"
              + " use linear or mlp");
    }
    return single(features, classes, Loss.SOFTMAX, maxBatch);
  }

  private static Model single(int features, int outputs, Loss loss, int maxBatch) {
    return new Network(features, NONE, Activation.LINEAR, outputs, loss, maxBatch);
  }
}
