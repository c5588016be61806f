package dev.starling.ops.local;

import dev.starling.cluster.Futures;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.tls.Token;
import dev.starling.ops.terminal.Console;
import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import dev.starling.platform.ProcessProgress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A child JVM that runs one node, and its log file. It is killed if it freezes, and then counts as
 * any JVM that has exited. Used by one thread.
 */
public final class LocalJvm {
  /** A JVM that uses no processor for so long is frozen. Even an idle node runs its timers. */
  static final int MAX_STILL_SECONDS = 60;

  /** Begins the line, not meant for people, in which a ready child gives its control address. */
  public static final String READY = "starling-ready ";

  private final String name;
  private final Process process;
  private final Path log;

  /** Ignores the errors that follow the exit of the process, which {@link #whenExited} reports. */
  private final PrintWriter commands;

  private final ProcessProgress progress;
  private final CompletableFuture<HostPort> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> logged = new CompletableFuture<>();
  private volatile boolean isFrozen;

  /** Used only by the caller of {@link #onSecond}. */
  private int stillSeconds;

  /** Copies the output of {@code process} to {@code into}, which writes the file {@code log}. */
  LocalJvm(String name, Process process, Path log, PrintStream into) {
    this.name = name;
    this.process = process;
    this.log = log;
    commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    progress = new ProcessProgress(process.toHandle());
    Daemons.start(name + "-log", () -> copyOutput(into));
  }

  /**
   * Starts a JVM with the same Java installation, class path and flags as this one.
   *
   * @param arguments command-line arguments for {@code starling}
   */
  static LocalJvm launch(
      String name, long heapBytes, List<String> arguments, Token token, Path log) {
    List<String> command = new ArrayList<>();
    command.add(Platform.javaCommand());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.startsWith("-Xmx") && !flag.startsWith("-agentlib"))
        // The child writes to a log, which must not get the token as a terminal would.
        .filter(flag -> !flag.startsWith("-D" + Console.WIDTH_PROPERTY))
        .forEach(command::add);
    command.add("-Xmx" + (heapBytes >> 20) + "m");
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add("dev.starling.ops.Starling");
    command.addAll(arguments);
    try {
      PrintStream into = new PrintStream(Files.newOutputStream(log), true, StandardCharsets.UTF_8);
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put(Token.VARIABLE, token.reveal());
      LocalJvm jvm = new LocalJvm(name, builder.start(), log, into);
      Daemons.start(name + "-watch", jvm::watch);
      return jvm;
    } catch (IOException fault) {
      throw new UncheckedIOException(name + " cannot be started: " + fault.getMessage(), fault);
    }
  }

  /** Counts checks instead of time, because Ctrl-Z and sleep mode also halt this process. */
  private void watch() {
    IdleStrategy second = new SleepingMillisIdleStrategy(TimeUnit.SECONDS.toMillis(1));
    while (process.isAlive()) {
      second.idle();
      onSecond();
    }
  }

  /** Kills the JVM if it has used no processor since {@value #MAX_STILL_SECONDS} calls. */
  void onSecond() {
    stillSeconds = progress.hasAdvanced() ? 0 : stillSeconds + 1;
    if (stillSeconds >= MAX_STILL_SECONDS && process.info().totalCpuDuration().isPresent()) {
      isFrozen = true;
      process.destroyForcibly();
    }
  }

  private void copyOutput(PrintStream into) {
    try (into;
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(READY)) {
          ready.complete(HostPort.parse(line.substring(READY.length()), 0));
        } else {
          into.println(line);
        }
      }
    } catch (IOException broken) {
      into.println("cannot read the node's output: " + broken.getMessage());
    } finally {
      logged.complete(null);
    }
  }

  /** Completes with a line for the user when the process has exited and its log is complete. */
  CompletableFuture<String> whenExited() {
    return process
        .onExit()
        .thenCombine(
            logged,
            (ended, done) ->
                name
                    + (isFrozen
                        ? " froze, and was killed after "
                            + MAX_STILL_SECONDS
                            + " s without using a processor"
                        : " exited with code " + ended.exitValue())
                    + ": see "
                    + log);
  }

  /** Makes {@link #awaitReady} fail, unless the node is ready. */
  void abandon(NodeException cause) {
    ready.completeExceptionally(cause);
  }

  /** Blocks until the node is a cluster member, and returns its control-plane address. */
  HostPort awaitReady() {
    return Futures.join(ready);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Sends a command of {@link LocalParent}. */
  void tell(String command) {
    commands.println(command);
  }

  /** Closes the node's standard input, which makes it leave the cluster. */
  void askToEnd() {
    commands.close();
  }

  /** Waits for the process to exit, and kills it after the timeout. */
  void end(long timeout, TimeUnit unit) {
    try {
      if (!process.waitFor(timeout, unit)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
