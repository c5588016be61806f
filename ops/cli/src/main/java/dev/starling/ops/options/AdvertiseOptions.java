package dev.starling.ops.options;

import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.aeron.TcpPort;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for a node behind port forwarding. */
public final class AdvertiseOptions {
  @Option(
      names = "--advertise",
      paramLabel = "HOST[:PORT]",
      description =
          "Public address and TCP port that a router or container host forwards to --bind and"
              + " --port. Other nodes use this address, also in --join.")
  private String address;

  @Option(
      names = "--advertise-data-port",
      paramLabel = "PORT",
      description =
          "Public UDP port that is forwarded to --data-port. Default: the same number, or the"
              + " port after that of --advertise if that differs from --port. Also forward the public TCP port "
              + TcpPort.OFFSET
              + " higher to the TCP data port.")
  private Integer dataPort;

  /** Returns the public address of a node that binds these ports; empty without forwarding. */
  public Optional<AdvertisedAddress> address(int boundPort, int boundDataPort) {
    if (address == null && dataPort != null) {
      throw new IllegalArgumentException("--advertise-data-port needs --advertise HOST[:PORT]");
    }
    return Optional.ofNullable(address)
        .map(text ->
            AdvertisedAddress.parse(text, Optional.ofNullable(dataPort), boundPort, boundDataPort));
  }
}
