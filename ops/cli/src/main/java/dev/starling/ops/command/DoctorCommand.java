package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.probe.PeerProber;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.ops.doctor.Finding;
import dev.starling.ops.doctor.Finding.Level;
import dev.starling.ops.doctor.MachineReader;
import dev.starling.ops.doctor.PeerChecks;
import dev.starling.ops.doctor.PlannedNode;
import dev.starling.ops.nodes.LocalAddress;
import dev.starling.ops.options.AdvertiseOptions;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.TlsOptions;
import dev.starling.ops.options.TransportOptions;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.platform.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code starling doctor}: checks whether this machine can run a node. */
@Command(
    name = "doctor",
    header = "Checks whether this machine can run a node, and suggests fixes.",
    description = {
      "",
      "Prints one line per check: ok, warning (a node would run less well than it"
          + " could) or fault (a node could not start or could not be reached). Changes"
          + " nothing. Exits with code 4 if there is a fault.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling doctor",
      "  starling doctor --bind 192.168.1.10 --port 25520",
      "  starling doctor --bind 192.168.1.10 --join 192.168.1.11,192.168.1.12"
    })
public final class DoctorCommand extends BaseCommand implements Callable<Integer> {
  private static final int MAX_PORT = 65_535;

  @Option(
      names = "--bind",
      paramLabel = "HOST",
      description =
          "Address at which other nodes will reach this machine. Default: list all" + " addresses")
  private String bind;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "TCP port of the control plane. Default: " + NodePorts.DEFAULT_CONTROL,
      defaultValue = "" + NodePorts.DEFAULT_CONTROL)
  private int port;

  @Option(
      names = "--data-port",
      paramLabel = "N",
      description =
          "UDP port of the data plane. The TCP data port is "
              + TcpPort.OFFSET
              + " higher. Default: the port after --port")
  private Integer dataPort;

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT]",
      split = ",",
      description =
          "Comma-separated running nodes. Tests the control port and both data ports to and from each, on the ports of the planned node, and measures the rate and the round trip. Skips this machine's own entry")
  private List<String> joins = List.of();

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      defaultValue = ClusterOption.DEFAULT_NAME,
      description = "Name that all nodes of the cluster share. Default: ${DEFAULT-VALUE}")
  private String cluster;

  @Mixin private TransportOptions transport;

  @Mixin private AdvertiseOptions advertise;

  @Mixin private TlsOptions tls;

  @Option(
      names = "--lanes",
      paramLabel = "N",
      description =
          "Number of worker threads (lanes) that run learners. Default: one per core,"
              + " or fewer if the transport buffers do not fit")
  private Integer lanes;

  @Option(
      names = "--aeron-directory",
      paramLabel = "DIR",
      description =
          "Directory for the files of Aeron's media driver. Default: /dev/shm, or else the temporary directory")
  private Path driverParent;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints one JSON object and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Override
  public Integer call() {
    Check.within("--port", port, 1, NodePorts.MAX_CONTROL);
    if (lanes != null) {
      Check.within("--lanes", lanes, 1, NodeSettings.MAX_LANES);
    }
    int udpPort = dataPort == null ? NodePorts.data(port) : dataPort;
    Check.within("--data-port", udpPort, 1, MAX_PORT);
    if (!joins.isEmpty()) {
      Platform.current().requireLinux("starling doctor --join");
    }
    NodeSettings.requireClusterName(cluster);
    transport.mtuBytes().ifPresent(UdpMtu::require);
    Optional<AdvertisedAddress> advertised = advertise.address(port, udpPort);
    List<HostPort> listed =
        joins.stream()
            .map(text -> HostPort.parse(text.strip(), NodePorts.DEFAULT_CONTROL))
            .distinct()
            .toList();
    OptionalInt threads = lanes == null ? OptionalInt.empty() : OptionalInt.of(lanes);
    Path parent = driverParent == null ? EmbeddedDriver.defaultParent() : driverParent;
    PlannedNode planned =
        new PlannedNode(
            cluster, Optional.ofNullable(bind), port, udpPort, transport.choice(), threads, parent);
    List<Finding> findings = new ArrayList<>(MachineReader.examine(planned));
    if (!listed.isEmpty()) {
      findings.addAll(examinePeers(planned, advertised, listed));
    }
    console.print((format == OutputFormat.JSON ? json(findings) : text(findings)) + "\n");
    return count(findings, Level.FAULT) == 0 ? ExitCode.OK.number() : ExitCode.ENVIRONMENT.number();
  }

  private List<Finding> examinePeers(
      PlannedNode planned, Optional<AdvertisedAddress> advertised, List<HostPort> listed) {
    // The same default as that of a node, so that the test takes the node's path.
    HostPort control =
        new HostPort(planned.bind().orElseGet(() -> LocalAddress.towards(joins)), port);
    HostPort self = advertised.map(AdvertisedAddress::control).orElse(control);
    return PeerChecks.examine(
        new PeerProber.Settings(
            cluster,
            control,
            planned.dataPort(),
            advertised,
            transport.mtuBytes().orElseGet(() -> UdpMtu.ofInterface(control.host())),
            planned.transport(),
            planned.driverParent(),
            TlsCredential.orToken(tls.settings())),
        listed.stream().filter(entry -> !SeedList.DNS.isSelf(entry, self)).toList());
  }

  static String text(List<Finding> findings) {
    StringBuilder text = new StringBuilder();
    for (Finding finding : findings) {
      text.append(
          String.format(
              Locale.ROOT,
              "%-8s %-18s %s%s\n",
              label(finding.level()),
              finding.subject(),
              finding.text(),
              finding.remedy().isEmpty() ? "" : "; " + finding.remedy()));
    }
    return text.append(
            "%d checks: ok %d, warning %d, fault %d"
                .formatted(
                    findings.size(),
                    count(findings, Level.OK),
                    count(findings, Level.WARNING),
                    count(findings, Level.FAULT)))
        .toString();
  }

  static String json(List<Finding> findings) {
    ObjectNode root = new ObjectMapper().createObjectNode();
    root.put("faults", count(findings, Level.FAULT));
    root.put("warnings", count(findings, Level.WARNING));
    ArrayNode checks = root.putArray("checks");
    for (Finding finding : findings) {
      ObjectNode check = checks.addObject();
      check.put("check", finding.subject());
      check.put("level", label(finding.level()));
      check.put("text", finding.text());
      if (!finding.remedy().isEmpty()) {
        check.put("remedy", finding.remedy());
      }
    }
    return root.toString();
  }

  private static String label(Level level) {
    return level.name().toLowerCase(Locale.ROOT);
  }

  private static long count(List<Finding> findings, Level level) {
    return findings.stream().filter(finding -> finding.level() == level).count();
  }
}
