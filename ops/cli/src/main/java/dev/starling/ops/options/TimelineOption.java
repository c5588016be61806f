package dev.starling.ops.options;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Whether what the lanes do is written down, and where. */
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
   * Empty when nothing is to be written.
   *
   * @param directory where the file is that has no name of its own
   */
  public Optional<Path> file(Path directory) {
    return Optional.ofNullable(typed)
        .map(name -> name.isEmpty() ? directory.resolve("timeline.json") : Path.of(name));
  }
}
