package dev.starling.ops.options;

import dev.starling.cluster.aeron.TransportChoice;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that set how models travel between machines. */
public final class TransportOptions {
  @Option(
      names = "--transport",
      paramLabel = "auto|tcp|udp",
      defaultValue = "auto",
      description =
          "Protocol for models to and from other machines. auto: TCP, and UDP to a peer whose TCP"
              + " data port cannot be reached. A link uses what both of its ends allow. Default:"
              + " ${DEFAULT-VALUE}.")
  private String transport;

  @Option(
      names = "--mtu",
      paramLabel = "BYTES",
      description =
          "Maximum payload of a packet to or from another machine, a multiple of 32 from 512 to"
              + " 65504. Two nodes use the smaller of their values. Default: what fits the MTU of"
              + " the interface of --bind.")
  private Integer mtu;

  /**
   * Parses {@code --transport}. A member reports a bad value to its trainer, which picocli's own
   * conversion would preclude.
   */
  public TransportChoice choice() {
    if (!transport.matches("(?i)auto|tcp|udp")) {
      throw new IllegalArgumentException("--transport must be auto, tcp or udp, was " + transport);
    }
    return TransportChoice.valueOf(transport.toUpperCase(Locale.ROOT));
  }

  /** Returns the value of {@code --mtu}; empty if the interface decides. */
  public Optional<Integer> mtuBytes() {
    return Optional.ofNullable(mtu);
  }
}
