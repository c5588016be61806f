package dev.starling.ops.training;

import dev.starling.ops.terminal.Console;
import dev.starling.summary.NumberFormats;
import dev.starling.timeline.Timeline;
import dev.starling.timeline.TraceFile;
import dev.starling.timeline.TraceQueue;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntFunction;

/** The optional trace file of a run. Opened and closed by the main thread. */
public final class TimelineOutput implements AutoCloseable {
  private final Console console;
  private final Path path;
  private final TraceFile file;
  private final TraceQueue queue;

  private TimelineOutput(Console console, Path path, TraceFile file, TraceQueue queue) {
    this.console = console;
    this.path = path;
    this.file = file;
    this.queue = queue;
  }

  /**
   * Opens a trace of a node's lanes, which must be closed after the node.
   *
   * @param path empty to disable tracing
   */
  public static TimelineOutput ofLanes(Console console, Optional<Path> path, String node) {
    if (path.isEmpty()) {
      return new TimelineOutput(console, null, null, null);
    }
    TraceFile file = TraceFile.create(path.get(), "node " + node, lane -> "lane " + lane);
    return new TimelineOutput(console, path.get(), file, TraceQueue.start(file));
  }

  /**
   * Opens a trace of learners in virtual time, like {@link #ofLanes}; {@code threads} names the
   * tracks.
   */
  static TimelineOutput ofLearners(
      Console console, Optional<Path> path, IntFunction<String> threads) {
    return new TimelineOutput(
        console,
        path.orElse(null),
        path.map(to -> TraceFile.create(to, "virtual time", threads)).orElse(null),
        null);
  }

  /** Returns the sink for trace spans. */
  public Timeline timeline() {
    return queue != null ? queue : file != null ? file : Timeline.NONE;
  }

  /** Closes the file, prints its path, and reports any missing spans. */
  @Override
  public void close() {
    if (file == null) {
      return;
    }
    if (queue == null) {
      file.close();
    } else {
      queue.close();
    }
    if (file.fault() != null) {
      console.note("the timeline %s is incomplete: %s".formatted(path, file.fault()));
      return;
    }
    String missing =
        file.leftOut() == 0
            ? ""
            : ", which has %s of %s spans"
                .formatted(
                    NumberFormats.count(file.spans()),
                    NumberFormats.count(file.leftOut() + file.spans()));
    console.note("https://ui.perfetto.dev opens the timeline " + path + missing);
  }
}
