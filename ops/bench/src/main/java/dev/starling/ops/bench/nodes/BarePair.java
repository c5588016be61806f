package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.DriverProcess;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.ops.bench.child.BareChild;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildGroup;
import dev.starling.ops.bench.process.ChildJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;

/**
 * Two JVMs that only transfer models to each other, over media drivers configured like Starling's.
 * Measures the model bytes received per second, summed over both JVMs.
 */
final class BarePair extends Contender {
  private static final int TERM_BYTES = 16 << 20;
  private static final int FIRST_STREAM = 7;

  private final ChildGroup children;

  /** Starts two JVMs that share one media driver. */
  static BarePair overIpc(int parameters) {
    return new BarePair(
        parameters, List.of("aeron:ipc", "aeron:ipc"), DataPlane.DEFAULT_UDP_MTU_BYTES, 1);
  }

  /** Starts two JVMs with a media driver each, as on two machines. */
  static BarePair overUdp(int parameters, int mtuBytes) {
    return new BarePair(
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
  private BarePair(int parameters, List<String> channels, int mtuBytes, int driverCount) {
    super(BARE);
    String prefix = "starling-bench-" + ProcessHandle.current().pid() + "-";
    IntFunction<Path> directory =
        i -> EmbeddedDriver.defaultParent().resolve(prefix + i % driverCount);
    try {
      for (int i = 0; i < driverCount; i++) {
        own(
            ChildJvm.start(
                List.of(), DriverProcess.class, directory.apply(i), TERM_BYTES, mtuBytes));
      }
      children =
          own(
              ChildGroup.start(
                  2,
                  i ->
                      ChildJvm.start(
                          List.of(),
                          BareChild.class,
                          directory.apply(i),
                          parameters,
                          channels.get(1 - i),
                          FIRST_STREAM + 1 - i,
                          channels.get(i),
                          FIRST_STREAM + i)));
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(this);
      throw fault;
    }
  }

  @Override
  public double measure(double seconds) {
    return children.sum(i -> "go " + seconds);
  }
}
