package dev.starling.measure;

import java.util.Comparator;
import java.util.List;

/**
 * Per-link traffic and staleness at the end of a run. Immutable.
 *
 * @param learners n
 * @param links number of links from tracked origins to other learners
 * @param rows one per link, sorted by source and target; only the stalest {@value #MOST_ROWS} if
 *     there are more, and empty if links were not counted
 */
public record LinkTable(int learners, long links, List<Link> rows) {
  /** Keeps the file small enough to open; covers all links of 256 learners. */
  static final int MOST_ROWS = 1 << 16;

  private static final Comparator<Link> STALEST_FIRST =
      Comparator.comparingDouble((Link link) -> rank(link.staleness)).reversed();

  /**
   * @param source the sender
   * @param target the receiver
   * @param sent complete pushes handed to the transport
   * @param mixed how many of them were mixed completely
   * @param staleness the target's mean staleness about the source over the window, in updates,
   *     counting indirect paths too; NaN if not measured
   * @param lastHeardSeconds run time of the last push mixed; NaN if there was none
   */
  public record Link(
      int source, int target, long sent, long mixed, double staleness, double lastHeardSeconds) {}

  /** Copies the list. */
  public LinkTable {
    rows = List.copyOf(rows);
  }

  /** Returns whether every learner is a tracked origin, even if some links have no row. */
  public boolean isOfAllOrigins() {
    return links == (long) learners * (learners - 1);
  }

  /** Returns whether every link of the run has a row. */
  public boolean isComplete() {
    return rows.size() == (long) learners * (learners - 1);
  }

  /** Returns the links with the highest mean staleness, in descending order. */
  public List<Link> stalest(int count) {
    return rows.stream()
        .filter(link -> !Double.isNaN(link.staleness()))
        .sorted(STALEST_FIRST)
        .limit(count)
        .toList();
  }

  /** Returns a sort key that ranks unmeasured links as the least stale. */
  static double rank(double staleness) {
    return Double.isNaN(staleness) ? -1 : staleness;
  }
}
