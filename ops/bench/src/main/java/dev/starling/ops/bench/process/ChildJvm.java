package dev.starling.ops.bench.process;

import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.params.OpenBlas;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A child JVM with the same Java installation and flags as the measuring JVM. Exits when its parent
 * does. Used by one thread.
 */
public final class ChildJvm implements AutoCloseable {
  private static final long MAX_END_SECONDS = 15;
  private static final long MAX_LEAVING_SECONDS = 5;
  private static final String MOST_HEAP = "-Xmx1g";

  private final String name;
  private final Process process;
  private final BufferedReader answers;

  /** The child's standard error, kept if the child fails; null if the stream is inherited. */
  private final Path log;

  private ChildJvm(String name, Process process, Path log) {
    this.name = name;
    this.process = process;
    this.log = log;
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Starts {@code main} with this JVM's class path. */
  public static ChildJvm start(Class<?> main, List<String> arguments) {
    return start(main.getName(), System.getProperty("java.class.path"), arguments);
  }

  /** Starts {@code main} on {@code host}, with this JVM's class path. */
  public static ChildJvm start(Host host, Class<?> main, List<String> arguments) {
    return start(host.prefix(), main.getName(), System.getProperty("java.class.path"), arguments);
  }

  /** Starts {@code main} with the given class path. */
  public static ChildJvm start(String main, String classPath, List<String> arguments) {
    return start(List.of(), main, classPath, arguments);
  }

  private static ChildJvm start(
      List<String> prefix, String main, String classPath, List<String> arguments) {
    try {
      Path log = TemporaryFiles.file("starling-bench-", ".log");
      ProcessBuilder builder = builder(main, classPath, arguments).redirectError(log.toFile());
      builder.command().addAll(0, prefix);
      return new ChildJvm(main, builder.start(), log);
    } catch (IOException fault) {
      throw new UncheckedIOException(main + " cannot be started: " + fault.getMessage(), fault);
    }
  }

  private static ProcessBuilder builder(String main, String classPath, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.matches("-(Xm[sx]|agentlib).*"))
        .forEach(command::add);
    command.addAll(List.of(MOST_HEAP, "-cp", classPath, main));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    // A contender that uses ND4J directly must compute with the same kernels as Starling.
    builder.environment().put(OpenBlas.VARIABLE, OpenBlas.kernels());
    return builder;
  }

  /** Starts {@code main} with this JVM's standard error, so that the user sees its errors. */
  public static ChildJvm startWithInheritedErrors(Class<?> main, List<String> arguments) {
    try {
      ProcessBuilder builder =
          builder(main.getName(), System.getProperty("java.class.path"), arguments)
              .redirectError(ProcessBuilder.Redirect.INHERIT);
      return new ChildJvm(main.getName(), builder.start(), null);
    } catch (IOException fault) {
      throw new UncheckedIOException(main + " cannot be started: " + fault.getMessage(), fault);
    }
  }

  /** Sends a command; {@link #answer()} reads the reply. */
  public void tell(String order) {
    try {
      process.getOutputStream().write((order + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException gone) {
      throw new UncheckedIOException(name + " no longer accepts commands" + where(), gone);
    }
  }

  /** Blocks for the next reply: first the child's greeting, then one per command, in order. */
  public String answer() {
    try {
      String line = TorchScript.nextReply(answers);
      if (line == null) {
        throw new IllegalStateException(name + " exited before it responded" + where());
      }
      return line;
    } catch (IOException fault) {
      throw new UncheckedIOException(name + " does not respond" + where(), fault);
    }
  }

  public String ask(String order) {
    tell(order);
    return answer();
  }

  /**
   * Returns the CPU time so far of the child and its running descendants, such as a media driver.
   */
  public double cpuSeconds() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
            .flatMap(each -> each.info().totalCpuDuration().stream())
            .mapToLong(Duration::toNanos)
            .sum()
        / Stopwatch.NS_PER_SECOND;
  }

  /** Stops the child by closing its standard input, and kills it after a timeout. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(MAX_END_SECONDS, TimeUnit.SECONDS)) {
        // A media driver that no client has connected to removes its files on SIGTERM.
        process.destroy();
      }
      if (!process.waitFor(MAX_LEAVING_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      } else if (process.exitValue() == 0) {
        deleteLog();
      }
    } catch (IOException gone) {
      process.destroyForcibly();
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  private String where() {
    return log == null ? "" : ": see " + TemporaryFiles.keep(log);
  }

  private void deleteLog() {
    if (log != null) {
      TemporaryFiles.remove(log);
    }
  }
}
