package dev.starling.ops.bench.process;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.platform.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Measures start-up latency: the time until a new process prints an expected line or exits. */
public final class ChildStart extends Contender {

  /** The coordinator's log message that every learner has made the requested number of updates. */
  private static final String UPDATED = "clocks stop (UPDATES)";

  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;

  private final Function<Path, ProcessBuilder> command;
  private final Predicate<String> isAnswer;

  /**
   * @param command builds the command line, given an empty directory that exists while the process
   *     runs
   * @param isAnswer matches the expected output line; always false to time the process's exit
   */
  private ChildStart(
      String name, Function<Path, ProcessBuilder> command, Predicate<String> isAnswer) {
    super(name);
    this.command = command;
    this.isAnswer = isAnswer;
  }

  public static ChildStart help() {
    return new ChildStart(
        STARLING, folder -> ChildJvm.starling(List.of(), List.of("--help")), line -> false);
  }

  public static ChildStart training() {
    return new ChildStart(
        STARLING,
        folder ->
            ChildJvm.starling(
                List.of(),
                List.of(
                    "train",
                    "--verbose",
                    "--updates=1",
                    "--no-bounds",
                    "--out=" + folder.resolve("run"))),
        line -> line.contains(UPDATED));
  }

  /** Returns the lower bound on start-up time: {@code java -version} of the same installation. */
  public static ChildStart bareJava() {
    return new ChildStart(
        "bare JVM",
        folder -> new ProcessBuilder(Platform.javaCommand(), "-version"),
        line -> false);
  }

  /** Times one start, ignoring {@code seconds}. */
  @Override
  public double measure(double seconds) {
    Path folder = TemporaryFiles.folder("starling-bench");
    try {
      return secondsToAnswer(command.apply(folder));
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while starting " + name(), interrupted);
    } finally {
      TemporaryFiles.remove(folder);
    }
  }

  private double secondsToAnswer(ProcessBuilder builder) throws IOException, InterruptedException {
    long begun = CLOCK.nanoTime();
    long answered = 0;
    Process process = builder.redirectErrorStream(true).start();
    String last = "";
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String said = lines.readLine(); said != null; said = lines.readLine()) {
        answered = answered == 0 && isAnswer.test(said) ? CLOCK.nanoTime() : answered;
        last = said;
      }
    }
    int code = process.waitFor();
    if (code != 0) {
      throw new IllegalStateException(
          builder.command() + " exited with code " + code + ": " + last);
    }
    return ((answered == 0 ? CLOCK.nanoTime() : answered) - begun) / Stopwatch.NS_PER_SECOND;
  }
}
