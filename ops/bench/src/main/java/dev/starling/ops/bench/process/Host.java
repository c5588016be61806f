package dev.starling.ops.bench.process;

import java.util.List;

/**
 * A stand-in for a machine, on which a benchmark starts processes.
 *
 * @param address the IP address to which its processes bind
 * @param prefix the words that precede a command to run it there, such as those of {@code nsenter}
 */
public record Host(String address, List<String> prefix) {
  public Host {
    prefix = List.copyOf(prefix);
  }

  /** Returns a host in this process's own network namespace. */
  public static Host local(String address) {
    return new Host(address, List.of());
  }
}
