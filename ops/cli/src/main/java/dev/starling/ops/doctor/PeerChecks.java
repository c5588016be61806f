package dev.starling.ops.doctor;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.DriverNeeds;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.probe.DataPath;
import dev.starling.cluster.probe.PeerProber;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    return List.copyOf(findings);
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
      subject = "peer transport";
      if (peer.transports().isEmpty()) {
        findings.add(
            Finding.fault(
                subject,
                "%s has --transport %s, which this machine's --transport excludes"
                    .formatted(node, lowerCase(peer.route().transport())),
                "give both the same, or one of them auto"));
        return;
      }
      findings.addAll(diagnose("out", THIS_MACHINE, node, peer.roundTripNs(), prober.sendTo(peer)));
      findings.addAll(
          diagnose("in", node, THIS_MACHINE, peer.roundTripNs(), prober.receiveFrom(peer)));
    } catch (SiteFoundException site) {
      findings.add(
          Finding.ok(
              subject,
              "a site accepts connections at "
                  + address
                  + "; node --site tests the way back when it starts"));
    } catch (NodeException fault) {
      findings.add(Finding.fault(subject, fault.getMessage(), ""));
    }
  }

  /**
   * Returns a finding for each transport of one direction. A closed transport is a fault only if no
   * other is open.
   *
   * @param roundTripNs negative if unknown
   */
  static List<Finding> diagnose(
      String direction, String sender, String receiver, long roundTripNs, List<DataPath> paths) {
    Optional<DataPath> used = paths.stream().filter(DataPath::isOpen).findFirst();
    List<Finding> findings = new ArrayList<>();
    for (DataPath path : paths) {
      String subject = "peer " + lowerCase(path.transport()) + " " + direction;
      String way =
          "from %s to %s port %d of %s (%s)"
              .formatted(
                  sender, path.transport(), path.target().port(), receiver, path.target().host());
      if (path.isOpen()) {
        boolean isUsed = path.equals(used.orElseThrow());
        findings.add(
            Finding.ok(
                subject,
                isUsed
                    ? rate(path, way, roundTripNs)
                    : "open as the fallback " + way + packets(path)));
      } else if (used.isPresent()) {
        findings.add(
            Finding.warning(
                subject,
                problem(path, way) + ", so " + consequence(used.get()),
                remedy(path, sender)));
      } else {
        findings.add(Finding.fault(subject, problem(path, way), remedy(path, sender)));
      }
    }
    return findings;
  }

  private static String rate(DataPath path, String way, long roundTripNs) {
    return String.format(
            Locale.ROOT,
            "%,.1f Mbit/s %s%s",
            path.bytesPerSecond() * Byte.SIZE / 1e6,
            way,
            packets(path))
        + (roundTripNs < 0
            ? ""
            : String.format(Locale.ROOT, ", round trip %.1f ms", roundTripNs / 1e6));
  }

  private static String packets(DataPath path) {
    return path.transport() == LinkTransport.UDP
        ? ", in packets of " + path.mtuBytes() + " bytes"
        : "";
  }

  private static String problem(DataPath path, String way) {
    return switch (path.state()) {
      case ONE_WAY -> "packets arrive " + way + ", but the replies do not";
      case LARGE_PACKETS_LOST ->
          "small packets arrive %s, but packets of %d bytes do not".formatted(way, path.mtuBytes());
      default ->
          (path.transport() == LinkTransport.TCP ? "no connection opens " : "no packet arrives ")
              + way;
    };
  }

  private static String consequence(DataPath used) {
    return used.transport() == LinkTransport.TCP
        ? "a run uses TCP without a fallback"
        : "a run uses UDP, which is much slower: about %d KiB per round trip and stream at most"
            .formatted(DriverNeeds.udpWindowBytes(used.mtuBytes()) >> 10);
  }

  private static String remedy(DataPath path, String sender) {
    int port = path.target().port();
    return switch (path.state()) {
      case ONE_WAY ->
          "allow %s from source port %d back to %s, and check the return route"
              .formatted(path.transport(), port, sender);
      case LARGE_PACKETS_LOST ->
          "correct the MTU of the interface, or use a smaller --mtu, such as 1216";
      default -> "open or forward %s port %d there".formatted(path.transport(), port);
    };
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
