package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.Metric;
import dev.starling.python.PythonCode;
import dev.starling.python.PythonException;
import dev.starling.python.PythonWorker;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The declaration of a user's algorithm in Python.
 *
 * @param methods the Python names of the methods that the class overrides, and {@code tensors} if
 *     it sets that
 * @param metrics in the order by which Python numbers them
 * @param modifiedMs the modification time of the file and of the neighbours that it imports
 */
record PythonClass(
    PythonCode code,
    Timing timing,
    Set<String> methods,
    List<Setting> settings,
    List<Metric> metrics,
    Map<File, Long> modifiedMs) {
  /** The module of {@code starling_worker} that runs algorithms. */
  static final String ROLE = "algorithm";

  /**
   * Runs the file, and reads the declaration.
   *
   * @throws IllegalArgumentException if the class is missing or unusable, with Python's traceback
   */
  static PythonClass load(PythonCode code) {
    if (!code.options().isEmpty()) {
      throw new IllegalArgumentException(
          code + " takes no options; give a setting as --set algorithm.NAME=VALUE");
    }
    try (PythonWorker worker = PythonWorker.acquire(ROLE)) {
      return load(code, worker);
    } catch (PythonException failure) {
      throw new IllegalArgumentException(failure.getMessage(), failure);
    }
  }

  /** Loads the class into a session, which can then create instances. */
  static PythonClass load(PythonCode code, PythonWorker worker) {
    String[] lines =
        worker.call("describe", code.file().toString(), code.name()).split("\u001e", -1);
    Set<String> methods = new HashSet<>();
    List<Setting> settings = new ArrayList<>();
    List<Metric> metrics = new ArrayList<>();
    Map<File, Long> modifiedMs = new HashMap<>();
    for (int line = 1; line < lines.length; line++) {
      String[] fields = lines[line].split("\u001f", -1);
      switch (fields[0]) {
        case "method" -> methods.add(fields[1]);
        case "file" -> modifiedMs.put(new File(fields[1]), new File(fields[1]).lastModified());
        case "metric" -> metrics.add(Metric.mean(fields[1], fields[2]));
        case "int" ->
            settings.add(
                Setting.ofInt(fields[1], Integer.parseInt(fields[2]), fields[3], fields[4]));
        default ->
            settings.add(
                Setting.ofDouble(fields[1], Double.parseDouble(fields[2]), fields[3], fields[4]));
      }
    }
    return new PythonClass(code, Timing.valueOf(lines[0]), methods, settings, metrics, modifiedMs);
  }

  /** Returns whether the class asks for PyTorch tensors instead of NumPy arrays. */
  boolean takesTensors() {
    return methods.contains("tensors");
  }

  /** Returns whether the class's messages are named arrays. */
  boolean sendsArrays() {
    return methods.contains("make_message") || methods.contains("on_messages");
  }

  /** Returns whether a file has changed, as it may between two runs of one JVM. */
  boolean isOutdated() {
    return modifiedMs.entrySet().stream()
        .anyMatch(file -> file.getKey().lastModified() != file.getValue());
  }
}
