package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.data.DataException;
import dev.starling.data.Digests;
import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps a sweep from combining runs whose {@link TrialInput}s differ. {@value #FILE} holds a
 * SHA-256 of each input, which is compared when the sweep starts and after each run. Not
 * thread-safe.
 */
final class SweepInputs {
  static final String FILE = "inputs.csv";

  private final CsvLog log;
  private final Map<String, String> digests = new TreeMap<>();

  private final List<SweepKey> keys;

  /** Saves reading large files again after each run. */
  private final Map<Version, String> hashed = new HashMap<>();

  /** An input, with the identity, size and modification time of each of its files. */
  private record Version(TrialInput input, List<String> stamps) {}

  private SweepInputs(Path directory, List<SweepKey> keys) {
    log =
        new CsvLog(
            directory.resolve(FILE),
            List.of("input", "sha256"),
            "; remove the file to accept the inputs as they are now");
    this.keys = keys;
  }

  /**
   * Compares the inputs with those of the stored results, and records the new ones. If the
   * directory has no results yet, its recorded inputs are replaced.
   *
   * @param isFinished whether no run is left
   * @throws RunConfigException if an input has changed
   */
  static SweepInputs open(
      SweepRows rows, Experiment experiment, boolean isFinished, SweepListener listener) {
    SweepInputs inputs = new SweepInputs(rows.directory(), experiment.keys());
    if (isFinished && !inputs.log.exists()) {
      // There is nothing to compare with, and the report needs none of the files.
      return inputs;
    }
    boolean hasResults = rows.hasResults();
    Map<String, String> now;
    try {
      now = inputs.digestsOf(experiment.points());
    } catch (DataException | UncheckedIOException missing) {
      if (isFinished) {
        // The results may have been copied to a machine without the data.
        return inputs;
      }
      throw missing;
    }
    if (hasResults && inputs.log.exists()) {
      inputs.log.forEachRow(
          inputs.log.lines(), cells -> inputs.digests.put(cells.get(0), cells.get(1)));
      inputs.requireSame(now);
    } else if (hasResults && experiment.points().stream().anyMatch(SweepInputs::readsFiles)) {
      listener.onWarning(
          "the stored runs have no %s, so it is assumed that they read the files as they are now"
              .formatted(inputs.log.file()));
    }
    inputs.digests.putAll(now);
    inputs.log.replaceOrRemove(
        inputs.digests.entrySet().stream()
            .map(each -> List.of(each.getKey(), each.getValue()))
            .toList());
    return inputs;
  }

  /**
   * Checks the inputs of a run that has just ended.
   *
   * @throws RunConfigException if one has changed
   */
  void requireUnchanged(SweepPoint point) {
    if (!digests.isEmpty()) {
      requireSame(digestsOf(List.of(point)));
    }
  }

  private void requireSame(Map<String, String> now) {
    now.forEach((name, digest) -> {
      if (!digests.getOrDefault(name, digest).equals(digest)) {
        throw new RunConfigException(
            ("%s has changed since the experiment in %s began, and runs on different inputs"
                    + " cannot be combined; restore it, or choose another directory with --out")
                .formatted(name, log.file().getParent()));
      }
    });
  }

  private static boolean readsFiles(SweepPoint point) {
    return point.trial().inputs().stream().anyMatch(input -> !input.files().isEmpty());
  }

  /**
   * Returns the digests by name.
   *
   * @throws RunConfigException if two points that {@code rows.csv} cannot distinguish differ
   */
  private Map<String, String> digestsOf(List<SweepPoint> points) {
    Map<String, String> byName = new LinkedHashMap<>();
    for (SweepPoint point : points) {
      for (TrialInput input : point.trial().inputs()) {
        String name = nameOf(input, point);
        String digest = digest(input);
        if (!byName.computeIfAbsent(name, any -> digest).equals(digest)) {
          throw new RunConfigException(name + " has two definitions; give each its own name");
        }
      }
    }
    return byName;
  }

  /** A file name means the same at all points, whereas each point may define a condition anew. */
  private String nameOf(TrialInput input, SweepPoint point) {
    return input.files().isEmpty()
        ? "%s in the arm '%s' at %s".formatted(input.name(), point.arm(), point.settings(keys))
        : input.name();
  }

  private String digest(TrialInput input) {
    try {
      List<Path> files = new ArrayList<>();
      for (Path place : input.files()) {
        files.addAll(regularFiles(place));
      }
      List<String> stamps = new ArrayList<>();
      for (Path each : files) {
        BasicFileAttributes now = Files.readAttributes(each, BasicFileAttributes.class);
        stamps.add(each + " " + now.fileKey() + " " + now.size() + " " + now.lastModifiedTime());
      }
      Version version = new Version(input, stamps);
      if (!hashed.containsKey(version)) {
        hashed.put(version, sha256(input.text(), files));
      }
      return hashed.get(version);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + input.name() + ": " + e.getMessage(), e);
    }
  }

  /** Hashes contents and not paths, so that an experiment may move with its files. */
  private static String sha256(String text, List<Path> files) throws IOException {
    MessageDigest sha = Digests.sha256();
    sha.update(text.getBytes(StandardCharsets.UTF_8));
    for (Path each : files) {
      long bytes = Digests.update(sha, each);
      sha.update(Long.toString(bytes).getBytes(StandardCharsets.UTF_8));
    }
    return HexFormat.of().formatHex(sha.digest());
  }

  private static List<Path> regularFiles(Path place) throws IOException {
    try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
