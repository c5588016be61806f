package dev.starling.ops.bench.lan;

import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.apache.commons.io.function.Uncheck;

/**
 * Slows a process and its descendants to a quarter of their speed, by pausing them for 75 of every
 * 100 ms as a container's CPU quota does.
 */
final class Throttle implements AutoCloseable {
  /** Ends when standard input closes. A timeout of {@code read} has an exit code above 128. */
  private static final String SCRIPT =
      """
      trap 'kill -CONT "$@"' EXIT
      pause() { read -rt "$1"; [ $? -gt 128 ]; }
      while kill -STOP "$@" && pause 0.075 && kill -CONT "$@" && pause 0.025; do :; done
      """;

  private final Process shell;

  private Throttle(Process shell) {
    this.shell = shell;
  }

  /** Starts to throttle {@code process}, which must be a child of this JVM. */
  static Throttle of(ProcessHandle process) {
    List<String> command = new ArrayList<>(List.of("bash", "-c", SCRIPT, "throttle"));
    command.add(Long.toString(process.pid()));
    process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
    return new Throttle(Uncheck.get(new ProcessBuilder(command)::start));
  }

  /** Lets the processes run at full speed again. */
  @Override
  public void close() {
    // A shell that has already exited has resumed the processes too.
    CloseHelper.quietClose(shell.getOutputStream());
    shell.onExit().join();
  }
}
