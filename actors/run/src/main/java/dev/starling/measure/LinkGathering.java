package dev.starling.measure;

import dev.starling.version.Origins;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Assembles a run's {@link LinkTable} page by page. Until {@link #isComplete}, the caller fetches
 * every node's {@link StalenessGrid#linkPart} starting at {@link #next}, merges the parts and
 * passes the result to {@link #add}. Memory is bounded by the table's rows, whatever the number of
 * links. Used by one thread.
 */
public final class LinkGathering {
  private static final double NS_PER_SECOND = 1e9;

  /** Eviction order: least stale first, then highest source and target. */
  private static final Comparator<LinkTable.Link> LEAST_STALE_FIRST =
      Comparator.comparingDouble((LinkTable.Link link) -> LinkTable.rank(link.staleness()))
          .thenComparing(
              Comparator.comparingInt(LinkTable.Link::source)
                  .thenComparingInt(LinkTable.Link::target)
                  .reversed());

  private final Origins origins;
  private final long end;
  private final PriorityQueue<LinkTable.Link> stalest = new PriorityQueue<>(LEAST_STALE_FIRST);
  private long next;

  /**
   * @param origins the run's tracked origins
   */
  public LinkGathering(Origins origins) {
    this.origins = origins;
    end = countOf(origins);
  }

  /** Returns the number of links in all pages. */
  public static long countOf(Origins origins) {
    return LinkLog.keeps(origins) ? (long) origins.learners() * origins.count() : 0;
  }

  /** Returns whether all links have been added; true from the start if links were not counted. */
  public boolean isComplete() {
    return next >= end;
  }

  /** Returns the index of the first link of the next page. */
  public long next() {
    return next;
  }

  /** Adds the page that starts at {@link #next}, merged over all nodes. */
  public void add(LinkPart part) {
    if (part.from() != next || part.sent().length != lengthAt(origins, next)) {
      throw new IllegalArgumentException(
          "wanted the links from " + next + " on, not from " + part.from());
    }
    for (int i = 0; i < part.sent().length; i++) {
      int source = origins.learnerAt((int) ((next + i) / origins.learners()));
      int target = (int) ((next + i) % origins.learners());
      if (source != target) {
        offer(
            new LinkTable.Link(
                source,
                target,
                part.sent()[i],
                part.mixed()[i],
                part.staleness(i),
                part.mixed()[i] == 0 ? Double.NaN : part.heardNs()[i] / NS_PER_SECOND));
      }
    }
    next += part.sent().length;
  }

  /** Returns the table of the links added so far. */
  public LinkTable table() {
    List<LinkTable.Link> rows =
        stalest.stream()
            .sorted(
                Comparator.comparingInt(LinkTable.Link::source)
                    .thenComparingInt(LinkTable.Link::target))
            .toList();
    return new LinkTable(
        origins.learners(), (long) origins.count() * (origins.learners() - 1), rows);
  }

  /** Returns the number of links in the page that starts at {@code from}. */
  static int lengthAt(Origins origins, long from) {
    long left = (long) origins.learners() * origins.count() - from;
    return (int) Math.max(0, Math.min(LinkPart.MOST_LINKS, left));
  }

  private void offer(LinkTable.Link link) {
    if (stalest.size() < LinkTable.MOST_ROWS) {
      stalest.add(link);
    } else if (LEAST_STALE_FIRST.compare(stalest.peek(), link) < 0) {
      stalest.poll();
      stalest.add(link);
    }
  }
}
