package dev.starling.cluster.files;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.data.DataException;
import dev.starling.data.Digests;
import dev.starling.data.SourceSpec;
import dev.starling.python.PythonCode;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelFinder;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files other than data that a run names, which a node can get from the submitter: the starting
 * model, a DL4J network, Python code, an edge list, partitions and a schema. Stateless.
 */
final class Attachments {
  private static final String FROM = "from";
  private static final String NETWORK = "network";
  private static final String EDGES = "edges";
  private static final String PARTITIONS = "partitions";
  private static final String SCHEMA = "schema";
  private static final Pattern NETWORK_PATH = Pattern.compile("(?<=^dl4j:)[^?]+");
  private static final Pattern EDGES_PATH = Pattern.compile("(?<=^edges:|^directed-edges:).+");
  private static final Pattern PARTITIONS_PATH = Pattern.compile("(?<=^file:).+");

  private Attachments() {}

  /** Returns the attachments on this machine, by the relative names under which they travel. */
  static Map<String, Path> of(RunDescription run) {
    Map<String, Path> files = new TreeMap<>();
    paths(run)
        .forEach((kind, path) -> {
          if (kind.equals(FROM) && Files.exists(path) && !isArchive(path)) {
            ModelFinder model = ModelFinder.of(path);
            files.put(FROM + "/model.npy", model.theta());
            model.description().ifPresent(json -> files.put(FROM + "/model.json", json));
          } else if (Files.isRegularFile(path)) {
            files.put(kind + "/" + path.getFileName(), path);
          }
        });
    for (PythonCode code : run.pythonCode()) {
      code.files().stream()
          .filter(Files::isRegularFile)
          .forEach(file -> files.put(nameOf(file, code, run), file));
    }
    return files;
  }

  /** Keeps the layout that imports rely on. Code from one directory shares a folder. */
  private static String nameOf(Path file, PythonCode code, RunDescription run) {
    Path directory = code.file().resolveSibling("");
    boolean isFirst = directory.equals(run.pythonCode().get(0).file().resolveSibling(""));
    return (isFirst ? "code/" : "more-code/") + directory.relativize(file);
  }

  private static boolean isArchive(Path model) {
    ModelFinder files = ModelFinder.of(model);
    return files.description().equals(Optional.of(files.theta()));
  }

  static boolean areNamedBy(RunDescription run) {
    return !paths(run).isEmpty() || !run.pythonCode().isEmpty();
  }

  /**
   * Returns this machine's versions of the listed attachments; empty if any is missing or differs.
   */
  static Optional<Map<String, Path>> matching(
      RunDescription run, List<FileMessage.FileEntry> listed) {
    try {
      Map<String, Path> own = of(run);
      Map<String, Path> same = new TreeMap<>();
      for (FileMessage.FileEntry entry : listed) {
        Path file = own.get(entry.name());
        if (file == null || !Digests.sha256(file).equals(entry.sha256())) {
          return Optional.empty();
        }
        same.put(entry.name(), file);
      }
      return Optional.of(same);
    } catch (DataException | UncheckedIOException unusable) {
      return Optional.empty();
    }
  }

  /** Returns the run with the paths of {@code copies}, whose keys are those of {@link #of}. */
  static RunDescription relocated(RunDescription run, Map<String, Path> copies) {
    RunDescription moved = run;
    for (Map.Entry<String, Path> copy : copies.entrySet()) {
      String path = copy.getValue().toString();
      String quoted = Matcher.quoteReplacement(path);
      moved =
          switch (copy.getKey().split("/", 2)[0]) {
            // Either file of a saved model names it.
            case FROM -> moved.withFrom(path);
            case NETWORK -> moved.withModel(NETWORK_PATH.matcher(run.model()).replaceFirst(quoted));
            case EDGES ->
                moved.withTopology(EDGES_PATH.matcher(run.topology()).replaceFirst(quoted));
            case PARTITIONS ->
                moved.withData(
                    moved
                        .data()
                        .withSplit(
                            PARTITIONS_PATH.matcher(run.data().split()).replaceFirst(quoted)));
            case SCHEMA ->
                moved.withData(moved.data().withSource(run.data().source().with(SCHEMA, path)));
            default -> moved;
          };
    }
    AlgorithmSettings algorithm = run.gossip().algorithm();
    return moved
        .withModel(relocated(moved.model(), run, copies))
        .withGossip(
            run.gossip().withAlgorithm(algorithm.named(relocated(algorithm.name(), run, copies))));
  }

  /**
   * Returns the name of a model or an algorithm with the copy of its Python file, if it has one.
   */
  private static String relocated(String name, RunDescription run, Map<String, Path> copies) {
    if (!PythonCode.isNamedBy(name)) {
      return name;
    }
    PythonCode code = PythonCode.parse(name);
    return code.withFile(copies.getOrDefault(nameOf(code.file(), code, run), code.file()))
        .toString();
  }

  private static Map<String, Path> paths(RunDescription run) {
    return Map.of(
            FROM,
            run.from(),
            NETWORK,
            find(NETWORK_PATH, run.model()),
            EDGES,
            find(EDGES_PATH, run.topology()),
            PARTITIONS,
            find(PARTITIONS_PATH, run.data().split()),
            SCHEMA,
            run.data().source().option(SCHEMA))
        .entrySet()
        .stream()
        .filter(named -> !named.getValue().isEmpty())
        .collect(
            Collectors.toMap(Map.Entry::getKey, named -> SourceSpec.pathOfUser(named.getValue())));
  }

  private static String find(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? matcher.group() : "";
  }
}
