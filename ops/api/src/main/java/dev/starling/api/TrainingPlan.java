package dev.starling.api;

import dev.starling.model.Model;
import dev.starling.model.dl4j.NetworkZip;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;

/**
 * The data, model and hyperparameters of a training. Unset options have the defaults of {@code
 * starling train}. Immutable: each method returns a new plan.
 */
public final class TrainingPlan {
  private static final String MODEL = "run.model";

  private final TrainingData data;
  private final Map<String, String> keys;
  private final byte[] network;
  private final Path directory;

  private TrainingPlan(
      TrainingData data, Map<String, String> keys, byte[] network, Path directory) {
    this.data = data;
    this.keys = keys;
    this.network = network;
    this.directory = directory;
  }

  /** Creates a default plan for the given data. */
  public static TrainingPlan of(TrainingData data) {
    return new TrainingPlan(Objects.requireNonNull(data, "data"), Map.of(), null, null);
  }

  /**
   * Sets the number of learners over which the samples are partitioned; at least 1. By default, a
   * large IID data set gets one learner per core of the cluster.
   */
  public TrainingPlan learners(int learners) {
    return set("run.learners", Integer.toString(learners));
  }

  /** Sets the model by name, such as {@code softmax}, {@code linear} or {@code mlp:64}. */
  public TrainingPlan model(String model) {
    return set(MODEL, model);
  }

  /** Sets a custom model class, which must be on every node's class path. */
  public TrainingPlan model(Class<? extends Model> model) {
    return model("class:" + model.getName());
  }

  /**
   * Sets a DL4J network, a {@code MultiLayerNetwork} or {@code ComputationGraph}, whose parameters
   * initialize all learners. The network is copied; pass {@link TrainedModel#parameters()} to its
   * {@code setParams} to load the result. Only nodes on this machine can train it.
   */
  public TrainingPlan model(org.deeplearning4j.nn.api.Model network) {
    return withNetwork(NetworkZip.of(network));
  }

  /**
   * Trains a DL4J network on samples scaled by the normalizer that it was trained with: a fitted
   * {@code NormalizerStandardize}, {@code NormalizerMinMaxScaler} or {@code
   * ImagePreProcessingScaler}. Both arguments are copied.
   */
  public TrainingPlan model(org.deeplearning4j.nn.api.Model network, DataNormalization normalizer) {
    return withNetwork(NetworkZip.of(network, Objects.requireNonNull(normalizer, "normalizer")));
  }

  private TrainingPlan withNetwork(byte[] zip) {
    Map<String, String> others = new LinkedHashMap<>(keys);
    others.remove(MODEL);
    return new TrainingPlan(data, others, zip, directory);
  }

  /**
   * Sets the number of updates that each learner makes. By default the learners make 2,000 on
   * average, and a slower learner makes fewer.
   */
  public TrainingPlan updates(long updates) {
    return set("run.updates", Long.toString(updates));
  }

  /** Sets the seed of all random number generation. */
  public TrainingPlan seed(long seed) {
    return set("run.seed", Long.toString(seed));
  }

  /**
   * Sets any configuration key that {@code starling config} lists.
   *
   * @param value in command-line syntax
   */
  public TrainingPlan set(String key, String value) {
    Map<String, String> more = new LinkedHashMap<>(keys);
    more.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
    return new TrainingPlan(data, more, key.equals(MODEL) ? null : network, directory);
  }

  /**
   * Keeps the run directory, with the report and all models. The directory must be new or empty. A
   * standalone node saves checkpoints there after a minute, for {@code starling train --resume},
   * unless the samples or the network come from memory.
   */
  public TrainingPlan keepIn(Path runDirectory) {
    return new TrainingPlan(data, keys, network, Objects.requireNonNull(runDirectory, "directory"));
  }

  TrainingData data() {
    return data;
  }

  /**
   * Returns the configuration overrides, with values in command-line syntax.
   *
   * @param folder directory to which an in-memory network is written
   */
  Map<String, String> keys(Path folder) {
    if (network == null) {
      return keys;
    }
    Path file = folder.resolve("network.zip");
    try {
      Files.write(file, network);
    } catch (IOException fault) {
      throw new UncheckedIOException(file + " cannot be written: " + fault.getMessage(), fault);
    }
    Map<String, String> all = new LinkedHashMap<>(keys);
    all.put(MODEL, "dl4j:" + file);
    return all;
  }

  /** Returns the run directory to keep, or null to discard it. */
  Path directory() {
    return directory;
  }
}
