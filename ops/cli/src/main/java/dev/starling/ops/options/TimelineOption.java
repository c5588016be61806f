package dev.starling.ops.options;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --timeline} option, which writes a trace of the worker threads' activity. */
public final class TimelineOption {
  @Option(
      names = "--timeline",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "FILE",
      description =
          "Writes down who stepped, mixed, sent and waited when, as a trace that"
              + " https://ui.perfetto.dev opens. Without FILE it is timeline.json, beside the other"
              + " results where there are some.")
  private String typed;

  /**
   * Returns the trace file, or empty if the option was not given.
   *
   * @param directory location of {@code timeline.json}, used if the option names no file
   */
  public Optional<Path> file(Path directory) {
    return Optional.ofNullable(typed)
        .map(name -> name.isEmpty() ? directory.resolve("timeline.json") : Path.of(name));
  }
}
