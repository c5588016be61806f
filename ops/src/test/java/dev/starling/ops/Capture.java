package dev.starling.ops;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the command line, by default in this process, and keeps its output. */
public record Capture(int code, String out, String err) {
  private static final long TIMEOUT_MINUTES = 5;

  public static Capture of(String... args) {
    return of(Interruption.none(), args);
  }

  static Capture of(Interruption interruption, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        new Console(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            0);
    int code = Starling.run(args, console, interruption);
    return new Capture(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /**
   * Runs a command that starts JVMs, such as {@code local}, in a {@link StarlingJvm}. They inherit
   * its class data archive, without which each takes more than twice as long to start.
   *
   * @param folder receives the command's output
   */
  static Capture ofChildJvm(Path folder, String... args) throws IOException {
    Path out = Files.createTempFile(folder, "out", ".txt");
    Path err = Files.createTempFile(folder, "err", ".txt");
    List<String> command = StarlingJvm.command("-Xmx3g");
    command.addAll(List.of(args));
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      int code = process.onExit().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join().exitValue();
      return new Capture(code, Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  public ExitCode exit() {
    return Stream.of(ExitCode.values())
        .filter(each -> each.number() == code)
        .findAny()
        .orElseThrow();
  }
}
