package dev.starling.federation;

import java.util.List;

/**
 * One site's part in a run, as some site has seen it. Depends on no row.
 *
 * @param progress the latest that the observer has heard
 * @param absences the periods in which the observer could not exchange models with the site
 * @param lastPresentMs when the observer last could, in milliseconds since the epoch
 */
public record Participation(
    String site, SiteProgress progress, List<Absence> absences, long lastPresentMs) {
  public Participation {
    absences = List.copyOf(absences);
  }

  /**
   * A period by the observer's clock, in milliseconds since the epoch.
   *
   * @param toMs the end of the observation if the site has not returned
   */
  public record Absence(long fromMs, long toMs, boolean hasReturned) {}

  public double absentSeconds() {
    return absences.stream().mapToLong(each -> each.toMs - each.fromMs).sum() / 1e3;
  }

  /** Returns whether the site was absent when the observation ended. */
  public boolean isLost() {
    return absences.stream().anyMatch(each -> !each.hasReturned);
  }
}
