package dev.starling.summary;

/**
 * The membership events that did not fit into the summary's lists.
 *
 * @param departures further departures of nodes
 * @param arrivals further arrivals of nodes
 * @param outages further nodes with outages
 */
public record UnlistedEvents(int departures, int arrivals, int outages) {

  /** Returns null if all events are listed. */
  public static UnlistedEvents of(int departures, int arrivals, int outages) {
    return departures + arrivals + outages == 0
        ? null
        : new UnlistedEvents(departures, arrivals, outages);
  }
}
