package dev.starling.config;

import dev.starling.data.SourceSpec;
import dev.starling.python.PythonCode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the file paths in configuration values absolute, so that a run directory can be reopened
 * from another working directory. Stateless.
 */
final class FilePaths {
  private static final Map<String, Pattern> PREFIXES =
      Map.ofEntries(
          Map.entry("run.topology", Pattern.compile("((?:directed-)?edges:)(.+)")),
          Map.entry("run.model", Pattern.compile("(dl4j:)(.+)")),
          Map.entry("run.from", Pattern.compile("()(.+)")),
          Map.entry("churn.trace", Pattern.compile("()(.+)")),
          Map.entry("data.split", Pattern.compile("(file:)(.+)")),
          Map.entry("data.validation", Pattern.compile("()(?!none$)(.+)")),
          Map.entry("data.schema", Pattern.compile("()(.+)")),
          Map.entry("data.test", Pattern.compile("()(.+)")),
          Map.entry("cluster.tls.key", Pattern.compile("()(.+)")),
          Map.entry("cluster.tls.certificate", Pattern.compile("()(.+)")),
          Map.entry("cluster.tls.authority", Pattern.compile("()(.+)")));

  private FilePaths() {}

  /** Returns {@code text}, the value of {@code key}, with any path in it made absolute. */
  static String absolute(String key, String text) {
    if (key.equals("data.source")) {
      return SourceSpec.parse(text).absolute();
    }
    if ((key.equals("run.model") || key.equals("algorithm.name")) && PythonCode.isNamedBy(text)) {
      PythonCode code = PythonCode.parse(text);
      return code.withFile(code.file().toAbsolutePath().normalize()).toString();
    }
    Pattern prefix = PREFIXES.get(key);
    Matcher parts = prefix == null ? null : prefix.matcher(text);
    return parts != null && parts.matches()
        ? parts.group(1) + SourceSpec.absolute(parts.group(2))
        : text;
  }

  /** Returns the file or folder that {@code text}, the value of {@code key}, names, if any. */
  static Optional<Path> named(String key, String text) {
    Matcher parts = PREFIXES.get(key).matcher(text);
    return parts.matches()
        ? Optional.of(SourceSpec.parse("csv:" + parts.group(2)).path())
        : Optional.empty();
  }
}
