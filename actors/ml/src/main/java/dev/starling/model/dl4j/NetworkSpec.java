package dev.starling.model.dl4j;

import dev.starling.data.DataSchema;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.deeplearning4j.nn.conf.ComputationGraphConfiguration;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A DL4J network architecture, with optional pretrained parameters.
 *
 * @param name file name for error messages
 * @param definition DL4J's JSON configuration
 * @param isGraph whether the network is a {@code ComputationGraph}
 * @param start the initial θ; empty to initialize randomly as configured
 * @param normalizer the normalizer that the network was trained with; empty if there is none or it
 *     is ignored
 * @param areStatisticsLocal whether batch normalization statistics stay local to each learner
 */
record NetworkSpec(
    String name,
    String definition,
    boolean isGraph,
    Optional<float[]> start,
    Optional<SavedNormalizer> normalizer,
    boolean areStatisticsLocal)
    implements ModelSpec {
  private static final JsonMapper JSON = new JsonMapper();

  /** Reads a network configuration or a saved network. */
  static NetworkSpec read(Path file, boolean areStatisticsLocal, boolean usesNormalizer) {
    NetworkFile read = NetworkFile.read(file);
    NetworkSpec described = of(file.toString(), read.definition());
    return new NetworkSpec(
        described.name,
        described.definition,
        described.isGraph,
        read.parameters(),
        usesNormalizer ? read.normalizer() : Optional.empty(),
        areStatisticsLocal);
  }

  static NetworkSpec of(String name, String definition) {
    JsonNode tree;
    try {
      tree = JSON.readTree(definition);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(name + " is not a DL4J network: it contains no JSON", e);
    }
    boolean isGraph = tree.has("vertices");
    if (!isGraph && !tree.has("confs")) {
      throw new IllegalArgumentException(
          name
              + " is not a DL4J network: its JSON is neither a MultiLayerConfiguration nor a"
              + " ComputationGraphConfiguration");
    }
    return new NetworkSpec(name, definition, isGraph, Optional.empty(), Optional.empty(), false);
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    return new NetworkModel(this, features, classes, maxBatch);
  }

  @Override
  public Optional<UnaryOperator<DataSchema>> scaling() {
    return normalizer.map(
        saved -> data -> saved.applyTo(data, InputShape.of(make(0), data.features())));
  }

  /** Sets θ to the pretrained parameters, or draws it as the configuration says. */
  void initialise(ParameterVector theta, RandomStream random) {
    if (start.isPresent()) {
      theta.copyFrom(start.get());
      return;
    }
    INDArray drawn = make(random.nextLong()).network().params();
    theta.array().assign(drawn);
    drawn.close();
  }

  /**
   * Creates a network with parameters initialized from {@code seed}.
   *
   * @throws IllegalArgumentException if DL4J rejects the configuration
   */
  Dl4jNetwork make(long seed) {
    try {
      return isGraph ? graph(seed) : list(seed);
    } catch (RuntimeException refusal) {
      throw new IllegalArgumentException(
          "DL4J cannot build the network of " + name + ": " + firstLine(refusal), refusal);
    }
  }

  /** Returns the first line of a DL4J error message, which often spans many lines. */
  static String firstLine(Throwable refusal) {
    Throwable root = refusal;
    while (root.getMessage() == null && root.getCause() != null) {
      root = root.getCause();
    }
    return String.valueOf(root.getMessage()).lines().findFirst().orElse("");
  }

  /**
   * Returns the configuration with its data type set to float32, which must match the parameters
   * for DL4J to load them.
   */
  String ofFloats() {
    return isGraph ? vertices().toJson() : layers().toJson();
  }

  @Override
  public String fingerprint() {
    return "%08x%08x".formatted(definition.hashCode(), start.map(Arrays::hashCode).orElse(0));
  }

  private MultiLayerConfiguration layers() {
    MultiLayerConfiguration layers = MultiLayerConfiguration.fromJson(definition);
    layers.setDataType(DataType.FLOAT);
    return layers;
  }

  private ComputationGraphConfiguration vertices() {
    ComputationGraphConfiguration vertices = ComputationGraphConfiguration.fromJson(definition);
    vertices.setDataType(DataType.FLOAT);
    return vertices;
  }

  private Dl4jNetwork list(long seed) {
    MultiLayerConfiguration layers = layers();
    layers.getConf(0).setSeed(seed);
    MultiLayerNetwork network = new MultiLayerNetwork(layers);
    network.init();
    return new SequentialNetwork(network);
  }

  private Dl4jNetwork graph(long seed) {
    ComputationGraphConfiguration vertices = vertices();
    vertices.getDefaultConfiguration().setSeed(seed);
    ComputationGraph network = new ComputationGraph(vertices);
    network.init();
    return new GraphNetwork(network);
  }
}
