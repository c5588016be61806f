package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.process.Host;
import dev.starling.ops.bench.process.TorchScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Two network namespaces joined by an Ethernet link with an MTU of 1,500. A veth device would pass
 * 64 KB at a time, so segmentation offload is off, and the receiver joins the packets again (GRO),
 * as behind a network card. A third namespace between the two limits the rate, delays and drops.
 * Used by one thread.
 */
public final class ShapedLink implements AutoCloseable {
  private static final int ENDS = 2;
  private static final String SEGMENT = "tso off tx-udp-segmentation off";

  /** The queue before a rate limit holds one round trip, and at least this time. */
  private static final int MIN_QUEUE_MS = 20;

  /** Enough for 1 Gbit/s over 200 ms, so that the delay itself drops nothing. */
  private static final int DELAYED_PACKETS = 16_384;

  private final LinkShape shape;

  /** The namespaces of the two hosts, then that of the switch, if any. */
  private final List<NetworkNamespace> namespaces = new ArrayList<>();

  /** Null unless the link has a delay and the kernel has no netem. */
  private Process relay;

  /**
   * Builds the link.
   *
   * @throws UncheckedIOException with a one-line message if root or a program is missing
   */
  public ShapedLink(LinkShape shape) {
    this.shape = shape;
    try {
      for (int i = 0; i < ENDS + (shape.needsSwitch() ? 1 : 0); i++) {
        namespaces.add(new NetworkNamespace());
      }
      if (shape.needsSwitch()) {
        buildSwitch(namespaces.get(ENDS));
      } else {
        namespaces
            .get(0)
            .run("ip link add eth0 type veth peer name eth0 netns " + namespaces.get(1).pid());
      }
      for (int end = 0; end < ENDS; end++) {
        configureHost(namespaces.get(end), ShapedLan.address(end));
      }
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(
          "bench transfer-lan needs root, iproute2, util-linux, procps, ethtool, nftables, and netem"
              + " or python3, to build its network: "
              + fault.getMessage(),
          fault);
    }
  }

  /** Returns the two ends of the link. */
  public List<Host> hosts() {
    return List.of(host(0), host(1));
  }

  private Host host(int end) {
    List<String> prefix = namespaces.get(end).prefix();
    if (!shape.allowsBbr()) {
      prefix.addAll(List.of("env", "STARLING_TCP_CONGESTION=system"));
    }
    return new Host(ShapedLan.address(end), prefix);
  }

  private void configureHost(NetworkNamespace host, String address) throws IOException {
    host.run("ip address add " + address + "/24 dev eth0");
    host.run("ip link set eth0 mtu 1500 up");
    host.run("ip link set lo up");
    host.run("ethtool -K eth0 gro on");
    // The relay cannot carry a gigabit in small packets, so the switch segments behind it. Loss
    // must hit single packets, though.
    if (relay == null || shape.lossPercent() > 0) {
      host.run("ethtool -K eth0 " + SEGMENT);
    }
    if (!shape.allowsBbr()) {
      host.run("sysctl -w net.ipv4.tcp_congestion_control=reno");
    }
  }

  private void buildSwitch(NetworkNamespace middle) throws IOException {
    boolean needsRelay = shape.roundTripMs() > 0 && !hasNetem(middle);
    if (needsRelay) {
      startRelay(middle);
    }
    middle.run("ip link add bridge0 up type bridge");
    for (int end = 0; end < ENDS; end++) {
      String port = "port" + end;
      middle.run(
          "ip link add %s up type veth peer name eth0 netns %d"
              .formatted(port, namespaces.get(end).pid()));
      middle.run("ethtool -K " + port + " " + SEGMENT);
      if (needsRelay) {
        String tap = "tap" + end;
        if (end > 0) {
          middle.run("ip link add bridge%d up type bridge".formatted(end));
        }
        middle.run("ip link set %s master bridge%d".formatted(port, end));
        middle.run(
            "ip link set %s txqueuelen %d master bridge%d up".formatted(tap, DELAYED_PACKETS, end));
        limitRate(middle, tap + " root");
      } else {
        middle.run("ip link set " + port + " master bridge0");
        shapePort(middle, port);
      }
    }
    if (shape.lossPercent() > 0) {
      middle.run("nft add table bridge link");
      middle.run("nft add chain bridge link loss { type filter hook prerouting priority 0 ; }");
      middle.run(
          "nft add rule bridge link loss iifname { port0, port1 } ether type ip numgen random mod 100 < %d drop"
              .formatted(shape.lossPercent()));
    }
  }

  private void shapePort(NetworkNamespace middle, String port) throws IOException {
    if (shape.roundTripMs() == 0) {
      limitRate(middle, port + " root");
    } else {
      middle.run(
          "tc qdisc add dev %s root handle 1: netem delay %dus limit %d"
              .formatted(port, oneWayMicros(), DELAYED_PACKETS));
      limitRate(middle, port + " parent 1:1");
    }
  }

  /** Adds a token bucket at {@code place}, a device and a parent in the words of {@code tc}. */
  private void limitRate(NetworkNamespace middle, String place) throws IOException {
    if (shape.megabitsPerSecond() > 0) {
      middle.run(
          "tc qdisc add dev %s tbf rate %dmbit burst 128kb latency %dms"
              .formatted(
                  place, shape.megabitsPerSecond(), Math.max(MIN_QUEUE_MS, shape.roundTripMs())));
    }
  }

  private static boolean hasNetem(NetworkNamespace middle) {
    try {
      middle.run("tc qdisc add dev lo root netem");
      return true;
    } catch (IOException missing) {
      return false;
    }
  }

  private void startRelay(NetworkNamespace middle) throws IOException {
    List<String> command = middle.prefix();
    command.addAll(List.of("python3", "-c", TorchScript.text("delay_relay.py")));
    command.addAll(List.of("tap0", "tap1", Integer.toString(oneWayMicros())));
    relay = new ProcessBuilder(command).redirectErrorStream(true).start();
    String line = relay.inputReader(StandardCharsets.UTF_8).readLine();
    if (!"ready".equals(line)) {
      throw new IOException(String.valueOf(line));
    }
  }

  private int oneWayMicros() {
    return shape.roundTripMs() * 1000 / 2;
  }

  @Override
  public void close() {
    if (relay != null) {
      relay.destroy();
    }
    namespaces.forEach(NetworkNamespace::close);
  }
}
