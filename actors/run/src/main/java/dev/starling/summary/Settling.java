package dev.starling.summary;

import java.util.List;

/**
 * The step response of staleness to each scheduled change. Staleness is averaged over a sliding
 * window of metrics rows. It has settled at the first row from which that average stays within the
 * band around the target until the next change.
 *
 * @param windowSeconds length of the sliding window
 * @param band half-width of the band, as a fraction of the target
 * @param changes in time order
 */
public record Settling(double windowSeconds, double band, List<Change> changes) {
  public Settling {
    changes = List.copyOf(changes);
  }

  /**
   * The response to one change.
   *
   * @param atSeconds run time of the change
   * @param event a short description of the change
   * @param settlingSeconds settling time; 0 if staleness never left the band; null if it did not
   *     settle, or was observed for less than one window
   * @param overshoot largest relative excess over the target until settling, observed for at least
   *     one window; 0 if there was none
   * @param undershoot largest relative shortfall in the same time; 0 if there was none
   */
  public record Change(
      double atSeconds,
      String event,
      Double settlingSeconds,
      double overshoot,
      double undershoot) {}
}
