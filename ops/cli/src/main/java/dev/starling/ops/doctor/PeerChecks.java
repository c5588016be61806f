package dev.starling.ops.doctor;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.probe.PeerProber;
import dev.starling.cluster.probe.UdpPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.agrona.concurrent.SystemNanoClock;

/** Tests the network between this machine and running nodes. Stateless. */
public final class PeerChecks {
  private static final String THIS_MACHINE = "this machine";

  private PeerChecks() {}

  /** Tests the peers one after another, so that the measurements do not share the link. */
  public static List<Finding> examine(PeerProber.Settings planned, List<HostPort> peers) {
    if (peers.isEmpty()) {
      return List.of(
          Finding.warning(
              "peers", "--join lists only this machine", "add the address of a running node"));
    }
    String problem = NetworkReader.portProblem(planned.control(), planned.dataPort());
    if (!problem.isEmpty()) {
      return List.of(
          Finding.fault(
              "peers",
              "not tested, because the test listens on the node's ports: " + problem,
              "stop the node on this machine, or choose other ports with --port"));
    }
    List<Finding> findings = new ArrayList<>();
    try (PeerProber prober = new PeerProber(planned, SystemNanoClock.INSTANCE)) {
      peers.forEach(peer -> examine(prober, peer, findings));
    } catch (NodeException | DataPlaneException fault) {
      findings.add(Finding.fault("peers", fault.getMessage(), ""));
    }
    return findings;
  }

  private static void examine(PeerProber prober, HostPort address, List<Finding> findings) {
    String subject = "peer tcp";
    try {
      PeerProber.Peer peer = prober.connect(address);
      String node = "node " + peer.route().node();
      findings.add(
          Finding.ok(
              subject,
              "%s accepts connections at %s, and connects back to %s"
                  .formatted(node, peer.control(), prober.controlAddress())));
      subject = "peer udp out";
      findings.add(udp(subject, THIS_MACHINE, node, prober.sendTo(peer)));
      subject = "peer udp in";
      findings.add(udp(subject, node, THIS_MACHINE, prober.receiveFrom(peer)));
    } catch (NodeException fault) {
      findings.add(Finding.fault(subject, fault.getMessage(), ""));
    }
  }

  private static Finding udp(String subject, String sender, String receiver, UdpPath path) {
    int port = path.target().port();
    String way =
        "from %s to UDP port %d of %s (%s)".formatted(sender, port, receiver, path.target().host());
    return switch (path.state()) {
      case OPEN ->
          Finding.ok(
              subject,
              String.format(
                  Locale.ROOT,
                  "%,.1f Mbit/s %s, in packets of %d bytes",
                  path.bytesPerSecond() * Byte.SIZE / 1e6,
                  way,
                  path.mtuBytes()));
      case BLOCKED ->
          Finding.fault(
              subject, "no packet arrives " + way, "open or forward UDP port " + port + " there");
      case ONE_WAY ->
          Finding.fault(
              subject,
              "packets arrive " + way + ", but the replies do not",
              "allow UDP from source port %d back to %s, and check the return route"
                  .formatted(port, sender));
      case LARGE_PACKETS_LOST ->
          Finding.fault(
              subject,
              "small packets arrive %s, but packets of %d bytes do not"
                  .formatted(way, path.mtuBytes()),
              "correct the MTU of the interface, or use a smaller --mtu, such as 1216");
    };
  }
}
