package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import java.util.ArrayList;
import java.util.List;

/**
 * The UDP variant of {@link TransferBenchmark}: each JVM has its own address and media driver. The
 * last case uses TCP instead, for comparison.
 */
public final class UdpTransferBenchmark extends Benchmark {
  /**
   * The packet sizes that a node chooses on Ethernet and with jumbo frames, and the largest one.
   */
  private static final int[] MTUS = {1472, 8960, 65_504};

  public UdpTransferBenchmark() {
    super(
        "transfer-udp",
        "model throughput between two JVMs over loopback UDP and TCP, including mixing, in"
            + " both directions, beside plain TCP");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    TransferCase which = TransferCase.all(pace).get(0);
    List<Comparison> comparisons = new ArrayList<>();
    for (int mtu : pace.small() ? new int[] {MTUS[0]} : MTUS) {
      comparisons.add(
          new Comparison(
              which.name() + ", MTU " + mtu,
              "bytes of model/s",
              () -> contenders(which, mtu),
              "the media drivers and the system calls, one for each packet"));
    }
    if (!pace.small()) {
      comparisons.add(
          new Comparison(
              which.name() + ", TCP",
              "bytes of model/s",
              () -> contendersOverTcp(which),
              "the copies into and out of the logs and the kernel"));
    }
    return comparisons;
  }

  private static List<Contender> contendersOverTcp(TransferCase which) {
    NodeGroup nodes = NodeGroup.overLoopback(which.images(), UdpMtu.MAX_BYTES, TransportChoice.TCP);
    return List.of(
        which.on(nodes, false), which.on(nodes, true), PeerPair.overTcp(which.parameters()));
  }

  private static List<Contender> contenders(TransferCase which, int mtu) {
    NodeGroup nodes = NodeGroup.overLoopback(which.images(), mtu, TransportChoice.UDP);
    return List.of(
        which.on(nodes, false),
        which.on(nodes, true),
        BarePair.overUdp(which.parameters(), mtu),
        PeerPair.overTcp(which.parameters()));
  }
}
