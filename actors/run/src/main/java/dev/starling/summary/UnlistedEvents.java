package dev.starling.summary;

/**
 * How much more came and went in a run than its lists hold. Immutable.
 *
 * @param departures of nodes
 * @param arrivals of nodes
 * @param outages nodes that had any
 */
public record UnlistedEvents(int departures, int arrivals, int outages) {

  /** The same; null when all is listed. */
  public static UnlistedEvents of(int departures, int arrivals, int outages) {
    return departures + arrivals + outages == 0
        ? null
        : new UnlistedEvents(departures, arrivals, outages);
  }
}
