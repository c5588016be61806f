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

/** A child JVM that runs one node, and its log file. Used by one thread. */
public final class LocalJvm {
  /** A JVM that uses no processor for so long is frozen. */
  static final long MAX_STILL_SECONDS = 90;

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

  private LocalJvm(String name, Process process, Path log) {
    this.name = name;
    this.process = process;
    this.log = log;
    commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    progress = new ProcessProgress(process.toHandle());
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
      Process process = builder.start();
      LocalJvm jvm = new LocalJvm(name, process, log);
      Daemons.start(name + "-log", () -> jvm.copyOutput(into));
      return jvm;
    } catch (IOException fault) {
      throw new UncheckedIOException(name + " cannot be started: " + fault.getMessage(), fault);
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
            (ended, done) -> name + " exited with code " + ended.exitValue() + ": see " + log);
  }

  /** Makes {@link #awaitReady} fail, unless the node is ready. */
  void abandon(NodeException cause) {
    ready.completeExceptionally(cause);
  }

  /** Blocks until the node is a cluster member, and returns its control-plane address. */
  HostPort awaitReady() {
    HostPort address;
    do {
      address =
          Futures.join(ready.copy().completeOnTimeout(null, MAX_STILL_SECONDS, TimeUnit.SECONDS));
    } while (address == null && hasAdvanced());
    if (address == null) {
      throw new NodeException(name + " has frozen during its start: see " + log, null);
    }
    return address;
  }

  /** See {@link ProcessProgress#hasAdvanced}. */
  boolean hasAdvanced() {
    return progress.hasAdvanced();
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
