package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.DriverProcess;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.ops.bench.child.BareChild;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.SimpleContender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.ChildProcess;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Two JVMs that only transfer models to each other, over media drivers configured like Starling's.
 * Provides one {@link Contender} per pair of roles.
 */
final class BarePair implements AutoCloseable {
  private static final int TERM_BYTES = 16 << 20;
  private static final int FIRST_STREAM = 7;

  private final List<ChildProcess> drivers;
  private final List<ChildProcess> children;

  private BarePair(List<ChildProcess> drivers, List<ChildProcess> children) {
    this.drivers = drivers;
    this.children = children;
  }

  /** Starts two JVMs that share one media driver. */
  static BarePair overIpc(int parameters) {
    return start(parameters, List.of("aeron:ipc", "aeron:ipc"), DataPlane.DEFAULT_UDP_MTU_BYTES, 1);
  }

  /** Starts two JVMs with a media driver each, as on two machines. */
  static BarePair overUdp(int parameters, int mtuBytes) {
    return start(
        parameters,
        PairAddresses.udpPorts().stream()
            .map(endpoint -> "aeron:udp?endpoint=" + endpoint + "|mtu=" + mtuBytes)
            .toList(),
        mtuBytes,
        2);
  }

  /**
   * @param channels the Aeron channels on which the first and the second JVM receive
   */
  private static BarePair start(int parameters, List<String> channels, int mtuBytes, int drivers) {
    BarePair pair = new BarePair(new ArrayList<>(), new ArrayList<>());
    try {
      List<String> directories = new ArrayList<>();
      for (int i = 0; i < drivers; i++) {
        String directory =
            EmbeddedDriver.defaultParent()
                .resolve("starling-bench-" + ProcessHandle.current().pid() + "-" + i)
                .toString();
        directories.add(directory);
        pair.drivers.add(
            ChildJvm.start(
                DriverProcess.class,
                List.of(directory, Integer.toString(TERM_BYTES), Integer.toString(mtuBytes))));
      }
      for (int i = 0; i < channels.size(); i++) {
        int other = 1 - i;
        pair.children.add(
            ChildJvm.start(
                BareChild.class,
                List.of(
                    directories.get(i % drivers),
                    Integer.toString(parameters),
                    channels.get(other),
                    Integer.toString(FIRST_STREAM + other),
                    channels.get(i),
                    Integer.toString(FIRST_STREAM + i))));
      }
      pair.children.forEach(ChildProcess::greeting);
      return pair;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(pair);
      throw fault;
    }
  }

  /**
   * Returns a contender that measures the model bytes received per second, summed over both JVMs.
   *
   * @param first role of the first JVM
   * @param second role of the second JVM
   */
  Contender as(String name, String first, String second) {
    return new SimpleContender(
        name,
        seconds ->
            ChildProcess.sum(children, i -> "go " + (i == 0 ? first : second) + " " + seconds),
        this);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(children);
    CloseHelper.closeAll(drivers);
    children.clear();
    drivers.clear();
  }
}
