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
 * What is to be trained, and how. What is not said here is as {@code starling train} does it.
 * Immutable: each method gives a new plan.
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

  /** A plan for these samples. */
  public static TrainingPlan of(TrainingData data) {
    return new TrainingPlan(Objects.requireNonNull(data, "data"), Map.of(), null, null);
  }

  /** So many learners share the samples; at least 1. */
  public TrainingPlan learners(int learners) {
    return set("run.learners", Integer.toString(learners));
  }

  /** The kind of model, such as {@code softmax}, {@code linear} or {@code mlp:64}. */
  public TrainingPlan model(String model) {
    return set(MODEL, model);
  }

  /** A kind of model of your own, which every node has on its class path. */
  public TrainingPlan model(Class<? extends Model> model) {
    return model("class:" + model.getName());
  }

  /**
   * A network of DL4J, a {@code MultiLayerNetwork} or {@code ComputationGraph}, from whose
   * parameters all learners begin. It is copied; {@link TrainedModel#parameters()} is what its
   * {@code setParams} takes. Only nodes of this machine can train it.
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

  /** Training ends when each learner has made so many updates. */
  public TrainingPlan updates(long updates) {
    return set("run.updates", Long.toString(updates));
  }

  /** Decides all that is drawn at random. */
  public TrainingPlan seed(long seed) {
    return set("run.seed", Long.toString(seed));
  }

  /**
   * Any key of the configuration, as {@code starling config} lists them.
   *
   * @param value as it would be typed
   */
  public TrainingPlan set(String key, String value) {
    Map<String, String> more = new LinkedHashMap<>(keys);
    more.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
    return new TrainingPlan(data, more, key.equals(MODEL) ? null : network, directory);
  }

  /** Keeps the run directory, with report and all models; it must be new or empty. */
  public TrainingPlan keepIn(Path runDirectory) {
    return new TrainingPlan(data, keys, network, Objects.requireNonNull(runDirectory, "directory"));
  }

  TrainingData data() {
    return data;
  }

  /**
   * As they would be typed.
   *
   * @param folder takes a network that is in memory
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

  /** Null when nobody wants it. */
  Path directory() {
    return directory;
  }
}
