package dev.starling.ops.bench.process;

import dev.starling.ops.bench.child.Orders;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.saved.IoErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The parent's side of the line-based protocol of {@link Orders}, with a JVM or a script. The child
 * exits when its standard input closes. Used by one thread.
 */
public final class ChildProcess implements AutoCloseable {
  private static final long MAX_END_SECONDS = 15;
  private static final long MAX_LEAVING_SECONDS = 5;

  private final String name;
  private final Process process;
  private final BufferedReader answers;

  /** The child's standard error, kept if the child fails; null if the stream goes elsewhere. */
  private final Path log;

  private String greeting;

  /** Starts a child. */
  ChildProcess(String name, ProcessBuilder builder, Path log) {
    this.name = name;
    this.log = log;
    process = IoErrors.get(name + " cannot be started", builder::start);
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Returns the child's first reply, and blocks until the child is ready and has sent it. */
  public String greeting() {
    if (greeting == null) {
      greeting = answer();
    }
    return greeting;
  }

  public ProcessHandle handle() {
    return process.toHandle();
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

  /** Blocks for the next reply: first the {@link #greeting}, then one per command, in order. */
  public String answer() {
    try {
      String line = nextReply(answers);
      if (line == null) {
        throw new IllegalStateException(name + " exited before it responded" + where());
      }
      return line;
    } catch (IOException fault) {
      throw new UncheckedIOException(name + " does not respond" + where(), fault);
    }
  }

  /**
   * Returns the next line that begins with {@link Orders#ANSWER}, without that prefix, or null at
   * EOF. Other lines are skipped, because the Gloo of PyTorch 2.10 logs to standard output.
   */
  static String nextReply(BufferedReader lines) throws IOException {
    String line = lines.readLine();
    while (line != null && !line.startsWith(Orders.ANSWER)) {
      line = lines.readLine();
    }
    return line == null ? null : line.substring(Orders.ANSWER.length());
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
      } else if (process.exitValue() == 0 && log != null) {
        TemporaryFiles.remove(log);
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
}
