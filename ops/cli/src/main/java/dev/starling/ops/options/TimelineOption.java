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
          "Writes a trace of each learner's steps, mixes, sends and waits, for"
              + " https://ui.perfetto.dev. Without FILE, writes timeline.json, in the run"
              + " directory if there is one.")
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
