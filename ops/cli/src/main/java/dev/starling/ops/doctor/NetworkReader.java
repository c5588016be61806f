package dev.starling.ops.doctor;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.aeron.tcp.TcpOptions;
import dev.starling.ops.doctor.MachineFacts.Address;
import dev.starling.ops.doctor.MachineFacts.Bbr;
import dev.starling.ops.doctor.MachineFacts.Firewall;
import dev.starling.ops.doctor.MachineFacts.Network;
import dev.starling.ops.doctor.MachineFacts.TcpData;
import dev.starling.platform.LocalPorts;
import dev.starling.platform.SystemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the network configuration and tests whether the ports can be bound. Stateless. */
final class NetworkReader {
  private static final Path CORE = Path.of("/proc/sys/net/core");

  private NetworkReader() {}

  static Network read(PlannedNode wanted) {
    Optional<InetAddress> bound = wanted.bind().flatMap(NetworkReader::resolve);
    int control = wanted.controlPort();
    return new Network(
        wanted.bind(),
        bound.map(InetAddress::getHostAddress),
        bound.map(InetAddress::isLoopbackAddress).orElse(false),
        addresses(),
        control,
        wanted.dataPort(),
        tcpProblem(bound, control),
        udpProblem(bound, wanted.dataPort()),
        tcpData(bound, wanted),
        SystemFiles.number(CORE.resolve("rmem_max")),
        SystemFiles.number(CORE.resolve("wmem_max")),
        firewall());
  }

  private static Optional<TcpData> tcpData(Optional<InetAddress> bound, PlannedNode wanted) {
    if (!wanted.transport().allows(LinkTransport.TCP)) {
      return Optional.empty();
    }
    int port = TcpPort.beside(wanted.dataPort());
    return Optional.of(
        new TcpData(
            port, tcpProblem(bound, port), wanted.transport().allows(LinkTransport.UDP), bbr()));
  }

  private static Bbr bbr() {
    if ("system".equals(System.getenv(TcpOptions.CONGESTION_VARIABLE))) {
      return Bbr.NOT_WANTED;
    }
    return TcpOptions.canUseBbr() ? Bbr.SELECTED : Bbr.UNAVAILABLE;
  }

  /** Returns why one of the two ports that a node needs cannot be bound; empty if both can. */
  static String portProblem(HostPort control, int dataPort) {
    Optional<InetAddress> bound = resolve(control.host());
    String tcp = tcpProblem(bound, control.port());
    return tcp.isEmpty() ? udpProblem(bound, dataPort) : tcp;
  }

  private static Optional<InetAddress> resolve(String name) {
    try {
      return Optional.of(InetAddress.getByName(name));
    } catch (UnknownHostException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns the addresses that a node can advertise, IPv4 first. Link-local addresses are skipped
   * because they need an interface name.
   */
  private static List<Address> addresses() {
    List<Address> found = new ArrayList<>();
    try {
      for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        if (network.isUp()) {
          for (InetAddress address : Collections.list(network.getInetAddresses())) {
            if (!address.isLinkLocalAddress()) {
              found.add(
                  new Address(
                      network.getName(),
                      address.getHostAddress().replaceFirst("%.*", ""),
                      address.isLoopbackAddress()));
            }
          }
        }
      }
    } catch (SocketException none) {
      return List.of();
    }
    found.sort(Comparator.comparing(address -> address.text().contains(":")));
    return List.copyOf(found);
  }

  private static String tcpProblem(Optional<InetAddress> bound, int port) {
    try {
      LocalPorts.probeTcp(at(bound, port));
      return "";
    } catch (IOException taken) {
      return problem(taken);
    }
  }

  private static String udpProblem(Optional<InetAddress> bound, int port) {
    try {
      LocalPorts.probeUdp(at(bound, port));
      return "";
    } catch (SocketException taken) {
      return problem(taken);
    }
  }

  private static InetSocketAddress at(Optional<InetAddress> bound, int port) {
    return bound
        .map(address -> new InetSocketAddress(address, port))
        .orElseGet(() -> new InetSocketAddress(port));
  }

  private static String problem(IOException fault) {
    return String.valueOf(fault.getMessage()).replaceFirst(" \\(Bind failed\\)", "");
  }

  private static Optional<Firewall> firewall() {
    if (SystemFiles.text(Path.of("/etc/ufw/ufw.conf"))
        .lines()
        .anyMatch(line -> line.strip().equalsIgnoreCase("ENABLED=yes"))) {
      return Optional.of(Firewall.UFW);
    }
    return SystemFiles.answer("firewall-cmd", "--state").map(running -> Firewall.FIREWALLD);
  }
}
