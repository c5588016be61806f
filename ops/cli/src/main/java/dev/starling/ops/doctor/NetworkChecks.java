package dev.starling.ops.doctor;

import dev.starling.cluster.aeron.DriverNeeds;
import dev.starling.cluster.aeron.tcp.TcpOptions;
import dev.starling.ops.doctor.MachineFacts.Address;
import dev.starling.ops.doctor.MachineFacts.Firewall;
import dev.starling.ops.doctor.MachineFacts.Network;
import dev.starling.ops.doctor.MachineFacts.TcpData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks socket buffers, ports, congestion control, the bind address and the firewall. Stateless.
 */
final class NetworkChecks {
  /** Buffers the frames that arrive at 1 Gbit/s while a lane pauses for several milliseconds. */
  private static final long GOOD_BUFFER_BYTES = 2L << 20;

  private NetworkChecks() {}

  static List<Finding> examine(Network network) {
    List<Finding> findings = new ArrayList<>();
    findings.add(
        buffer("net.core.rmem_max", network.maxReceive(), DriverNeeds.RECEIVE_WINDOW_BYTES));
    findings.add(buffer("net.core.wmem_max", network.maxSend(), DriverNeeds.MTU_BYTES));
    findings.add(port("control port", "tcp", network.controlPort(), network.controlPortProblem()));
    findings.add(port("data port", "udp", network.dataPort(), network.dataPortProblem()));
    network.tcp().ifPresent(tcp -> findings.addAll(List.of(tcpDataPort(tcp), bbr(tcp))));
    findings.add(address(network));
    findings.add(firewall(network.firewall(), portsToOpen(network)));
    return findings;
  }

  private static Finding buffer(String key, OptionalLong max, long needed) {
    String remedy =
        "sysctl -w " + key + "=" + GOOD_BUFFER_BYTES + ", and add the setting to /etc/sysctl.d";
    if (max.isEmpty()) {
      return Finding.warning(
          key, "cannot be read in this network namespace", "on the host: " + remedy);
    }
    String text = max.getAsLong() + " bytes";
    if (max.getAsLong() < needed) {
      return Finding.fault(key, text + ", less than the " + needed + " that Aeron needs", remedy);
    }
    return max.getAsLong() < GOOD_BUFFER_BYTES
        ? Finding.warning(key, text + ": enough to start, but UDP loses bursts of frames", remedy)
        : Finding.ok(key, text);
  }

  private static Finding port(String subject, String protocol, int port, String problem) {
    if (problem.isEmpty()) {
      return Finding.ok(subject, "%s %d is free".formatted(protocol, port));
    }
    return Finding.fault(
        subject,
        "%s %d is not available: %s".formatted(protocol, port, problem),
        "choose another with %s; to find its owner: ss -lnp%s 'sport = :%d'"
            .formatted(
                protocol.equals("tcp") ? "--port" : "--data-port", protocol.charAt(0), port));
  }

  /** A node whose TCP data port is taken still starts. */
  private static Finding tcpDataPort(TcpData tcp) {
    String subject = "tcp data port";
    if (tcp.portProblem().isEmpty()) {
      return Finding.ok(subject, "tcp " + tcp.port() + " is free");
    }
    return Finding.warning(
        subject,
        "tcp %d is not available: %s, so a node takes a random port, which a firewall may block"
            .formatted(tcp.port(), tcp.portProblem()),
        "choose another with --data-port; to find its owner: ss -lnpt 'sport = :%d'"
            .formatted(tcp.port()));
  }

  private static Finding bbr(TcpData tcp) {
    String subject = "congestion control";
    return switch (tcp.bbr()) {
      case SELECTED -> Finding.ok(subject, "data connections use BBR");
      case NOT_WANTED ->
          Finding.ok(subject, TcpOptions.CONGESTION_VARIABLE + " leaves the choice to the system");
      case UNAVAILABLE ->
          Finding.warning(
              subject,
              "BBR is not available: models wait longer before a slow link, and packet loss slows a long link down"
                  + (tcp.hasFallback() ? ", which then tries UDP" : ""),
              "on the host: modprobe tcp_bbr, add tcp_bbr to /etc/modules-load.d, and check that net.ipv4.tcp_allowed_congestion_control lists bbr");
    };
  }

  private static Finding address(Network network) {
    String subject = "address";
    List<Address> reachable =
        network.addresses().stream().filter(address -> !address.loopback()).toList();
    String others =
        reachable.isEmpty()
            ? "this machine has no other address: connect it to a network"
            : "use "
                + reachable.stream()
                    .map(address -> "--bind " + address.text() + " (" + address.device() + ")")
                    .collect(Collectors.joining(" or "));
    if (network.bind().isEmpty()) {
      return switch (reachable.size()) {
        case 0 ->
            Finding.warning(
                subject, "this machine has only loopback addresses", "connect it to a network");
        case 1 -> new Finding(Finding.Level.OK, subject, "others can reach this machine", others);
        default ->
            new Finding(
                Finding.Level.OK,
                subject,
                reachable.size() + " addresses; choose the one on the nodes' network",
                others);
      };
    }
    String asked = network.bind().get();
    if (network.bindAddress().isEmpty()) {
      return Finding.fault(
          subject, asked + " is neither an IP address nor a known host name", others);
    }
    String bound = network.bindAddress().get();
    String name = bound.equals(asked) ? asked : asked + " (" + bound + ")";
    if (network.bindIsLoopback()) {
      return Finding.fault(subject, name + " cannot be reached by other machines", others);
    }
    if (bound.matches("[0.:]+")) {
      return new Finding(
          Finding.Level.OK,
          subject,
          name + " listens on all addresses",
          "tell other nodes which one to use with --advertise");
    }
    boolean here = network.addresses().stream().anyMatch(each -> each.text().equals(bound));
    return here
        ? Finding.ok(subject, name + " is an address of this machine")
        : Finding.fault(subject, name + " is not an address of this machine", others);
  }

  private static List<Port> portsToOpen(Network network) {
    List<Port> ports = new ArrayList<>(List.of(new Port("tcp", network.controlPort())));
    network.tcp().ifPresent(tcp -> ports.add(new Port("tcp", tcp.port())));
    if (network.tcp().map(TcpData::hasFallback).orElse(true)) {
      ports.add(new Port("udp", network.dataPort()));
    }
    return ports;
  }

  private static Finding firewall(Optional<Firewall> firewall, List<Port> ports) {
    if (firewall.isEmpty()) {
      return new Finding(
          Finding.Level.OK,
          "firewall",
          "neither ufw nor firewalld is active",
          "if nft filters input: "
              + join(
                  ports,
                  " && ",
                  port ->
                      "nft add rule inet filter input %s dport %d accept"
                          .formatted(port.protocol(), port.number())));
    }
    return switch (firewall.get()) {
      case UFW ->
          Finding.warning(
              "firewall",
              "ufw is active and may block other nodes",
              join(ports, " && ", port -> "ufw allow " + port));
      case FIREWALLD ->
          Finding.warning(
              "firewall",
              "firewalld is active and may block other nodes",
              "firewall-cmd --permanent "
                  + join(ports, " ", port -> "--add-port=" + port)
                  + " && firewall-cmd --reload");
    };
  }

  private static String join(List<Port> ports, String separator, Function<Port, String> rule) {
    return ports.stream().map(rule).collect(Collectors.joining(separator));
  }

  private record Port(String protocol, int number) {
    @Override
    public String toString() {
      return number + "/" + protocol;
    }
  }
}
