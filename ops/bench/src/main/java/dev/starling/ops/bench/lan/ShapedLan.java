package dev.starling.ops.bench.lan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Network namespaces on one bridge, with a token bucket on each one's outgoing link. Each namespace
 * is anonymous and held by a process that exits with this JVM, so nothing is left after a crash.
 * Needs Linux, root, iproute2 and util-linux. Used by one thread.
 */
final class ShapedLan implements AutoCloseable {
  /** A subnet of the address range reserved for network benchmarks. */
  private static final String NETWORK = "198.18.0.";

  /** The bridge's namespace, then that of each machine. */
  private final List<Process> holders = new ArrayList<>();

  /**
   * Builds the network.
   *
   * @param megabitsPerSecond rate of each machine's outgoing link; 0 for no limit
   */
  ShapedLan(int machines, int megabitsPerSecond) {
    try {
      Process bridge = addNamespace();
      run(bridge, "ip link add bridge up type bridge");
      for (int machine = 0; machine < machines; machine++) {
        Process own = addNamespace();
        run(
            bridge,
            "ip link add port%d type veth peer name eth0 netns %d".formatted(machine, own.pid()));
        run(bridge, "ip link set port%d master bridge up".formatted(machine));
        run(own, "ip address add %s/24 dev eth0".formatted(address(machine)));
        run(own, "ip link set eth0 up");
        run(own, "ip link set lo up");
        if (megabitsPerSecond > 0) {
          run(
              own,
              "tc qdisc add dev eth0 root tbf rate %dmbit burst 128kb latency 50ms"
                  .formatted(megabitsPerSecond));
        }
      }
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(
          "bench lan needs root, iproute2 and util-linux to build its network: "
              + fault.getMessage(),
          fault);
    }
  }

  /** Returns the IP address of a machine, numbered from 0. */
  static String address(int machine) {
    return NETWORK + (machine + 1);
  }

  /** Returns the words that precede a command to run it on a machine. */
  List<String> prefix(int machine) {
    return prefix(holders.get(machine + 1));
  }

  private static List<String> prefix(Process holder) {
    return List.of("nsenter", "--net", "--target", Long.toString(holder.pid()));
  }

  private Process addNamespace() throws IOException {
    Process holder =
        new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat")
            .redirectErrorStream(true)
            .start();
    holders.add(holder);
    // The empty line proves that the namespace exists; before it, commands would change the host's.
    String line = holder.inputReader(StandardCharsets.UTF_8).readLine();
    if (!"".equals(line)) {
      throw new IOException(String.valueOf(line));
    }
    return holder;
  }

  private static void run(Process holder, String command) throws IOException {
    List<String> words = new ArrayList<>(prefix(holder));
    words.addAll(List.of(command.split(" ", -1)));
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command + ": " + output.strip());
    }
  }

  @Override
  public void close() {
    holders.forEach(Process::destroy);
  }
}
