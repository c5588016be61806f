package dev.starling.ops.command;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.config.RunConfig;
import dev.starling.data.SourceKind;
import dev.starling.keys.Keys;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.TlsOptions;
import dev.starling.ops.training.ControlTls;
import dev.starling.run.RunDescription;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options with which a command submits runs to a long-running cluster. */
class SubmitOptions {

  enum Seal {
    ON,
    OFF
  }

  @Option(
      names = "--cluster",
      paramLabel = "HOST[:PORT]",
      required = true,
      description =
          "Submits the run to the long-running cluster of this node, and downloads the"
              + " results.")
  String node;

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      defaultValue = ClusterOption.DEFAULT_NAME,
      description = "Name that the cluster's nodes were started with. Default: ${DEFAULT-VALUE}.")
  String name;

  @ArgGroup(exclusive = false)
  TlsOptions.Files tls;

  @Option(
      names = "--seal",
      paramLabel = "on|off",
      description =
          "Authenticated encryption of models sent between machines. Default: on. With off, which is faster, anyone on the network can read and inject models.")
  Seal seal;

  @Option(
      names = "--send-data",
      description =
          "Sends the files of --data, --validation and --test to the nodes that lack them. The nodes keep them in a cache. Not for --sites or --placement local.")
  boolean sendsData;

  @Option(
      names = "--no-wait",
      description = "Fails if the cluster is busy. Default: the run waits for its turn.")
  private boolean refusesToWait;

  Optional<TlsSettings> identity(RunConfig config) {
    return tls == null ? ControlTls.of(config) : Optional.of(tls.settings());
  }

  /** Returns whether the nodes download a run's data, as data from Python imply. */
  boolean sends(RunDescription run, boolean hasSentBefore) {
    SourceKind kind = run.data().source().kind();
    return (sendsData || hasSentBefore || kind == SourceKind.DATASET) && kind.namesFiles();
  }

  ClusterClient connect(RunConfig config) {
    // The default of cluster.host, the loopback address, is of no use to another machine.
    ClientAddress own =
        new ClientAddress(
            Optional.of(config.clusterHost()).filter(host -> !host.equals(Keys.LOOPBACK_HOST)),
            config.clusterPort());
    ClusterClient client =
        ClusterClient.connect(
            name,
            HostPort.parse(node, NodePorts.DEFAULT_CONTROL),
            own,
            TlsCredential.orToken(identity(config)),
            config.akka());
    if (seal == Seal.OFF) {
      client.leaveFramesOpen();
    }
    if (refusesToWait) {
      client.refuseToWait();
    }
    return client;
  }
}
