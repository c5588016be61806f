package dev.starling.measure;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The data-plane link from one node to another, as the sender has seen it during a run. A silence
 * is a period in which the receiver acknowledged no data although it answered on the control plane.
 *
 * @param from the sender's name
 * @param to the receiver's name
 * @param transport {@link #TCP}, {@link #UDP} or {@link #SHARED_MEMORY}, whichever was used last
 * @param roundTripMs NaN if it was not measured
 * @param state {@link #OK}, {@link #SILENT}, or {@link #CLOSED} once either node has left
 * @param silences number of silences, including one in progress
 * @param silentSeconds their total duration
 * @param silentUntilSeconds the latest run time at which the link was silent; NaN if it never was
 */
@RecordBuilder
public record NodeLink(
    String from,
    String to,
    String transport,
    @OptionalNumber double roundTripMs,
    String state,
    int silences,
    double silentSeconds,
    @OptionalNumber double silentUntilSeconds)
    implements NodeLinkBuilder.With {
  public static final String TCP = "tcp";
  public static final String UDP = "udp";
  public static final String SHARED_MEMORY = "shared-memory";

  public static final String OK = "ok";
  public static final String SILENT = "silent";
  public static final String CLOSED = "closed";

  /** Returns a link that has never been silent, without a round trip. */
  public static NodeLink of(String from, String to, String transport) {
    return new NodeLink(from, to, transport, Double.NaN, OK, 0, 0, Double.NaN);
  }

  public boolean hasState(String wanted) {
    return state.equals(wanted);
  }

  public boolean hasBeenSilent() {
    return silences > 0;
  }

  /** Returns the transport as it is written in a sentence. */
  public String transportText() {
    return switch (transport) {
      case TCP -> "TCP";
      case UDP -> "UDP";
      default -> "shared memory";
    };
  }
}
