package dev.starling.sim.experiment;

import dev.starling.config.RunConfigException;
import dev.starling.data.NearestName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Looks up experiments by bundled name or by file path. Stateless. */
public final class ExperimentCatalogue {
  /** The bundled experiments; each is a resource of that name. */
  static final List<String> NAMES =
      List.of(
          "staleness-law",
          "law-on-jvms",
          "table-a",
          "table-b",
          "capacity-scaling",
          "shifts-and-delays",
          "table-d",
          "consensus-decay",
          "worst-user",
          "local-samples",
          "unequal-rates",
          "closed-loop",
          "growth",
          "convergence-linear",
          "convergence-nonlinear",
          "stragglers",
          "churn",
          "loss",
          "rounds",
          "weak-links",
          "two-level",
          "thousand-nodes",
          "teleportation",
          "noloco",
          "stages",
          "groups",
          "staleness-cost",
          "ring-benchmark",
          "scaling",
          "shortlist",
          "algorithms",
          "algorithms-64");

  /** Experiments that make many long runs, or need real nodes. */
  private static final List<String> LONG =
      List.of(
          "law-on-jvms", "ring-benchmark", "scaling", "shortlist", "algorithms", "algorithms-64");

  /**
   * Experiments whose columns have changed since a release, which defined them as in {@code
   * earlier/}.
   */
  private static final List<String> REDEFINED = List.of("algorithms", "algorithms-64");

  private ExperimentCatalogue() {}

  /** Returns the names of the bundled experiments. */
  public static List<String> names() {
    return NAMES;
  }

  /** Returns the experiments that run when all are requested: all but the long ones. */
  public static List<String> quickNames() {
    return NAMES.stream().filter(name -> !LONG.contains(name)).toList();
  }

  /** Returns the name that {@link #open} gives an experiment, without reading it. */
  public static String nameOf(String nameOrFile) {
    return ExperimentFile.nameOf(Path.of(nameOrFile));
  }

  /**
   * Loads an experiment.
   *
   * @param nameOrFile a bundled name, or the path of a file
   * @param sets overrides, such as {@code sweep.learners=[10, 100]}
   * @param seeds runs per point, except theory-only points; empty to use the file's value
   * @param host executes the runs of the {@code learners} engine
   * @throws RunConfigException with a one-line message, if the experiment is missing or invalid
   */
  public static Experiment open(
      String nameOrFile, List<String> sets, OptionalInt seeds, TrialHost host) {
    Map<String, SweepEngine> engines = engines(host);
    if (NAMES.contains(nameOrFile)) {
      return ExperimentFile.read(
          nameOrFile, ExperimentText.ofResource(nameOrFile + ".conf", sets), seeds, engines);
    }
    Path file = Path.of(nameOrFile);
    if (!Files.isRegularFile(file)) {
      throw new RunConfigException(
          "there is no experiment and no file "
              + nameOrFile
              + "; did you mean "
              + NearestName.mostSimilar(nameOrFile, NAMES)
              + "?");
    }
    return ExperimentFile.read(file, sets, seeds, engines);
  }

  /**
   * Loads a bundled experiment as an earlier release defined it, to resume that release's rows;
   * empty if the definition has not changed. The parameters are those of {@link #open}.
   */
  public static Optional<Experiment> openEarlier(
      String name, List<String> sets, OptionalInt seeds, TrialHost host) {
    if (!REDEFINED.contains(name)) {
      return Optional.empty();
    }
    return Optional.of(
        ExperimentFile.read(
            name,
            ExperimentText.ofResource("earlier/" + name + ".conf", sets),
            seeds,
            engines(host)));
  }

  /** Returns the engines by name, in display order. */
  public static Map<String, SweepEngine> engines(TrialHost host) {
    Map<String, SweepEngine> engines = new LinkedHashMap<>();
    engines.put("staleness", new StalenessSweep());
    engines.put("learners", new LearnerSweep(host));
    engines.put("groups", new GroupSweep());
    return engines;
  }
}
