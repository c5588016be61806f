package dev.starling.ops.bench.process;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.platform.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Measures start-up latency: the time until a new process prints an expected line or exits. */
public final class ChildStart implements Contender {
  private static final String HELP = "--help";

  /** The coordinator's log message that every learner has made the requested number of updates. */
  private static final String UPDATED = "clocks stop (UPDATES)";

  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;

  private final String name;
  private final Function<Path, List<String>> command;
  private final Predicate<String> isAnswer;

  /**
   * @param command builds the command line, given an empty directory that exists while the process
   *     runs
   * @param isAnswer matches the expected output line; always false to time the process's exit
   */
  private ChildStart(
      String name, Function<Path, List<String>> command, Predicate<String> isAnswer) {
    this.name = name;
    this.command = command;
    this.isAnswer = isAnswer;
  }

  public static ChildStart help() {
    return new ChildStart(STARLING, folder -> starling(List.of(HELP)), line -> false);
  }

  public static ChildStart training() {
    return new ChildStart(
        STARLING,
        folder ->
            starling(
                List.of(
                    "train",
                    "--verbose",
                    "--updates",
                    "1",
                    "--no-bounds",
                    "--out",
                    folder.resolve("run").toString())),
        line -> line.contains(UPDATED));
  }

  /** Returns the lower bound on start-up time: {@code java -version} of the same installation. */
  public static ChildStart bareJava() {
    return new ChildStart(
        "bare JVM", folder -> List.of(Platform.javaCommand(), "-version"), line -> false);
  }

  @Override
  public String name() {
    return name;
  }

  /** Times one start, ignoring {@code seconds}. */
  @Override
  public double measure(double seconds) {
    try {
      Path folder = TemporaryFiles.folder("starling-bench");
      try {
        return secondsToAnswer(command.apply(folder));
      } finally {
        TemporaryFiles.remove(folder);
      }
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while starting " + name, interrupted);
    }
  }

  private double secondsToAnswer(List<String> line) throws IOException, InterruptedException {
    long begun = CLOCK.nanoTime();
    long answered = 0;
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    String last = "";
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String said = lines.readLine(); said != null; said = lines.readLine()) {
        answered = answered == 0 && isAnswer.test(said) ? CLOCK.nanoTime() : answered;
        last = said;
      }
    }
    int code = process.waitFor();
    if (code != 0) {
      throw new IllegalStateException(line + " exited with code " + code + ": " + last);
    }
    return ((answered == 0 ? CLOCK.nanoTime() : answered) - begun) / Stopwatch.NS_PER_SECOND;
  }

  /**
   * Builds the command line with the installation's start script if there is one, otherwise with
   * this JVM's flags and class path.
   */
  public static List<String> starling(List<String> arguments) {
    List<String> command = new ArrayList<>();
    Optional<Path> script = ProductJar.sibling("../bin/starling").filter(Files::isExecutable);
    if (script.isPresent()) {
      command.add(script.get().toString());
    } else {
      command.add(Platform.javaCommand());
      command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
      command.addAll(
          List.of("-cp", System.getProperty("java.class.path"), "dev.starling.ops.Starling"));
    }
    command.addAll(arguments);
    return command;
  }
}
