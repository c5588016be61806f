package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One {@code starling node} on each machine of a {@link ShapedLan}, and a further machine that
 * submits runs. Used by one thread.
 */
final class LanCluster implements AutoCloseable {
  private static final long MAX_END_SECONDS = 10;

  /** The first node of an installation also writes the class archive, which takes a minute. */
  private static final long MAX_FORMING_SECONDS = 240;

  private static final AtomicInteger CREATED = new AtomicInteger();

  /** Unique, because the media driver of the previous cluster outlives its nodes. */
  private final String cluster =
      "bench-" + ProcessHandle.current().pid() + "-" + CREATED.incrementAndGet();

  private final List<Process> nodes = new ArrayList<>();
  private final int size;
  private final ShapedLan lan;
  private Path folder;

  /**
   * Starts the nodes, with one lane each, and waits until they are ready.
   *
   * @param pinning the words that precede each node's command, as from {@link Cores#pin}
   */
  LanCluster(int size, int megabitsPerSecond, IntFunction<List<String>> pinning) {
    this.size = size;
    lan = new ShapedLan(size + 1, megabitsPerSecond);
    try {
      folder = TemporaryFiles.folder("starling-bench-lan");
      for (int machine = 0; machine < size; machine++) {
        nodes.add(startNode(machine, pinning.apply(machine)));
      }
      awaitNodes();
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(fault.getMessage(), fault);
    }
  }

  private Process startNode(int machine, List<String> pinning) throws IOException {
    String seeds =
        IntStream.range(0, size).mapToObj(ShapedLan::address).collect(Collectors.joining(","));
    List<String> words = new ArrayList<>(List.of("node", "--ends-with-input", "--lanes", "1"));
    words.addAll(List.of("--bind", ShapedLan.address(machine), "--join", seeds));
    return start(machine, pinning, words, folder.resolve("node-" + machine + ".log"));
  }

  private void awaitNodes() throws IOException {
    Path log = folder.resolve("status.log");
    NanoClock clock = SystemNanoClock.INSTANCE;
    long deadlineNs = clock.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_FORMING_SECONDS);
    while (clock.nanoTime() - deadlineNs < 0 && nodes.stream().allMatch(Process::isAlive)) {
      List<String> words = List.of("status", "--cluster", ShapedLan.address(0), "--format", "json");
      start(size, List.of(), words, log).onExit().join();
      String status = Files.readString(log, StandardCharsets.UTF_8);
      if (status.split("\"ready\"", -1).length - 1 == size) {
        return;
      }
    }
    throw new IOException("the nodes did not form a cluster: see " + keepLogs());
  }

  /** Starts {@code starling train --cluster} with further options. */
  Process submit(List<String> options, Path log) throws IOException {
    List<String> words = new ArrayList<>(List.of("train", "--cluster", ShapedLan.address(0)));
    words.addAll(options);
    return start(size, List.of(), words, log);
  }

  /** Returns the folder of the logs, which {@link #close} removes. */
  Path folder() {
    return folder;
  }

  ProcessHandle lastNode() {
    return nodes.get(size - 1).toHandle();
  }

  long sentBytes() {
    return lan.sentBytes(size);
  }

  private Process start(int machine, List<String> pinning, List<String> arguments, Path log)
      throws IOException {
    List<String> command = new ArrayList<>(lan.prefix(machine));
    command.addAll(pinning);
    ProcessBuilder builder = ChildJvm.starling(command, arguments);
    builder.command().addAll(List.of("--cluster-name", cluster));
    return builder.redirectOutput(log.toFile()).start();
  }

  Path keepLogs() {
    Path kept = TemporaryFiles.keep(folder);
    folder = null;
    return kept;
  }

  @Override
  public void close() {
    nodes.forEach(Process::destroy);
    for (Process node : nodes) {
      node.onExit()
          .completeOnTimeout(node, MAX_END_SECONDS, TimeUnit.SECONDS)
          .join()
          .destroyForcibly();
    }
    lan.close();
    if (folder != null) {
      TemporaryFiles.remove(folder);
    }
  }
}
