package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.async.AsyncAlgorithm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks up algorithms by name, built-in ones and users' classes alike. Thread-safe.
 *
 * <p>A setting that the chosen algorithm lacks is refused. A run that names {@code anchored-gossip}
 * is refused if it has stages, or other values than the defaults of {@code gossip.protocol}, {@code
 * gossip.mixing} or {@code gossip.weight}.
 */
public final class AlgorithmRegistry {
  private static final List<AlgorithmSpec> BUILT_IN =
      Stream.concat(GossipAlgorithms.all().stream(), ResearchAlgorithms.all().stream()).toList();

  private AlgorithmRegistry() {}

  /** Returns the built-in algorithms, in the order in which they are listed. */
  public static List<AlgorithmSpec> all() {
    return BUILT_IN;
  }

  public static List<String> names() {
    return BUILT_IN.stream().map(AlgorithmSpec::name).toList();
  }

  public static List<String> names(Timing timing) {
    return BUILT_IN.stream()
        .filter(spec -> spec.timing() == timing)
        .map(AlgorithmSpec::name)
        .toList();
  }

  /**
   * Finds an algorithm by its name or an alias, or loads {@code class:NAME} or {@code
   * python:FILE:NAME}. Loading runs code of the class, or the whole Python file.
   *
   * @throws IllegalArgumentException if the name is of a class that is missing or unusable
   */
  public static Optional<AlgorithmSpec> find(String name) {
    if (AlgorithmSettings.isCustom(name)) {
      return Optional.of(CustomAlgorithmLoader.load(name));
    }
    return BUILT_IN.stream()
        .filter(spec -> spec.name().equals(name) || spec.aliases().contains(name))
        .findFirst();
  }

  /**
   * Returns the algorithm that {@link #find} finds.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static AlgorithmSpec get(String name) {
    return find(name)
        .orElseThrow(() -> new IllegalArgumentException("there is no algorithm '" + name + "'"));
  }

  /** Creates one learner's instance of a synchronous algorithm, which the caller must close. */
  public static RoundAlgorithm synchronous(AlgorithmSetup setup) {
    return get(setup.settings().name()).createSynchronous(setup);
  }

  /**
   * Creates one learner's instance of an asynchronous algorithm or of a user's gossip, which the
   * caller must close.
   */
  public static AsyncAlgorithm asynchronous(AlgorithmSetup setup) {
    return get(setup.settings().name()).createAsynchronous(setup);
  }
}
