package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.ops.local.LocalJvm;
import dev.starling.ops.local.LocalParent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A cluster of child JVMs with one lane each, for several runs. They start like those of {@code
 * starling local}, so they skip the warm-up, and a stall of the machine does not remove them.
 */
final class ChildNodes implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern READY = Pattern.compile(Pattern.quote(LocalJvm.READY) + "(.+)\n");

  private final String cluster = "children-" + ProcessHandle.current().pid();
  private final List<Process> nodes = new ArrayList<>();
  private String address = "";

  private ChildNodes() {}

  /** Returns once a run would begin on all nodes. */
  static ChildNodes start(int count, Path logs) throws IOException {
    ChildNodes started = new ChildNodes();
    try {
      started.form(count, logs);
      return started;
    } catch (IOException | RuntimeException | AssertionError fault) {
      started.close();
      throw fault;
    }
  }

  /** Returns the options of {@code starling train} that name this cluster. */
  List<String> options() {
    return List.of("--cluster", address, "--cluster-name", cluster);
  }

  private void form(int count, Path logs) throws IOException {
    address = startNode("jvm-1", LocalParent.Entry.FORM, logs);
    for (int number = 2; number <= count; number++) {
      startNode("jvm-" + number, LocalParent.Entry.JOIN, logs);
    }
    try (ClusterClient client =
        ClusterClient.connect(
            cluster, HostPort.parse(address, 0), Optional.empty(), ConfigFactory.empty())) {
      client.awaitNodes(count, TIMEOUT, () -> assertThat(nodes).allMatch(Process::isAlive));
    }
  }

  /** Returns the node's address, once it is a member. */
  private String startNode(String name, LocalParent.Entry entry, Path logs) throws IOException {
    List<String> command = StarlingJvm.command("-Xmx1g");
    command.addAll(List.of("node", "--cluster-name", cluster, "--name", name, "--lanes", "1"));
    command.addAll(List.of("--bind", "127.0.0.1", "--port", "0", "--data-port", "0"));
    command.addAll(List.of("--full-errors", "--ends-with-input", "--local-entry", entry.name()));
    Path log = logs.resolve(name + ".log");
    Process node =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    nodes.add(node);
    if (entry == LocalParent.Entry.JOIN) {
      node.getOutputStream().write(("join " + address + "\n").getBytes(StandardCharsets.UTF_8));
      node.getOutputStream().flush();
    }

    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TIMEOUT.toNanos();
    Matcher ready = READY.matcher("");
    while (!ready.reset(Files.readString(log)).find()) {
      assertThat(node.isAlive()).as(Files.readString(log)).isTrue();
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).as("start of " + name).isLessThan(deadlineNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
    return ready.group(1);
  }

  /** Ends the nodes together. Their media driver ends after the last of them. */
  @Override
  public void close() throws IOException {
    try {
      for (Process node : nodes.stream().filter(Process::isAlive).toList()) {
        node.getOutputStream().write("end\n".getBytes(StandardCharsets.UTF_8));
        node.getOutputStream().close();
      }
      for (Process node : nodes) {
        node.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
      }
    } finally {
      nodes.forEach(Process::destroyForcibly);
    }
  }
}
