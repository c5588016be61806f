package dev.starling.measure;

import dev.starling.version.Origins;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Traffic counters per link, that is, per ordered pair of learners. The host keeps them for reports
 * only; learners never see them. Only links from tracked origins are counted, at 20 bytes each, and
 * none if there would be more than {@value PairAccumulator#MOST_PAIRS}.
 *
 * <p>Threads: each learner's own thread records what it sent and mixed, so each counter has a
 * single writer. The exception is the total sent to a learner, which all its senders increment
 * atomically. {@link #lostShare} and {@link #totals} may be called from any thread at any time;
 * per-link counters may be read only after all learners have stopped.
 */
public final class LinkLog {
  private final Origins origins;
  private final int columns;
  private final int[] sent;

  /** Two adjacent entries per link: the number of pushes mixed, and the time of the last. */
  private final long[] heard;

  /** Totals per target, over its incoming links. */
  private final AtomicLongArray sentTo;

  private final AtomicLongArray mixedBy;

  /** The per-target totals reported by other nodes. */
  private final AtomicLongArray sentElsewhere;

  private final AtomicLongArray mixedElsewhere;

  public LinkLog(Origins origins) {
    this.origins = origins;
    columns = origins.count();
    int links = keeps(origins) ? origins.learners() * columns : 0;
    sent = new int[links];
    heard = new long[2 * links];
    sentTo = new AtomicLongArray(links == 0 ? 0 : origins.learners());
    mixedBy = new AtomicLongArray(sentTo.length());
    sentElsewhere = new AtomicLongArray(sentTo.length());
    mixedElsewhere = new AtomicLongArray(sentTo.length());
  }

  static boolean keeps(Origins origins) {
    return (long) origins.learners() * origins.count() <= PairAccumulator.MOST_PAIRS;
  }

  /** Records that {@code source} handed a complete push for {@code target} to the transport. */
  public void onSent(int source, int target) {
    int column = columnOf(source);
    if (column >= 0) {
      sent[column * origins.learners() + target]++;
      sentTo.getAndIncrement(target);
    }
  }

  /**
   * Records that {@code target} mixed a complete push from {@code source}.
   *
   * @param sinceStartNs time since the start of the run, 0 or more
   */
  public void onMixed(int source, int target, long sinceStartNs) {
    int column = columnOf(source);
    if (column >= 0) {
      int link = target * columns + column;
      heard[2 * link]++;
      heard[2 * link + 1] = sinceStartNs;
      mixedBy.setRelease(target, mixedBy.getPlain(target) + 1);
    }
  }

  /**
   * Returns the fraction of the pushes from tracked origins that {@code target} has not mixed;
   * pushes in flight count as lost until they are mixed. Other nodes' sends count as of their last
   * report, so the result errs low. NaN if nothing was sent. Takes constant time.
   */
  public double lostShare(int target) {
    if (sent.length == 0) {
      return Double.NaN;
    }
    // Read the mixed count first, so that every push it includes is also in the sent count.
    long arrived = mixedBy.getAcquire(target) + mixedElsewhere.get(target);
    long all = sentTo.get(target) + sentElsewhere.get(target);
    return all == 0 ? Double.NaN : Math.max(0, (double) (all - arrived) / all);
  }

  /**
   * Returns this node's totals for learners hosted elsewhere, to be reported to their nodes.
   *
   * @param hosted the learners of this node
   */
  public LinkTotals totals(BitSet hosted) {
    int[] targets =
        IntStream.range(0, sentTo.length())
            .filter(target -> !hosted.get(target))
            .filter(target -> sentTo.get(target) > 0 || mixedBy.getAcquire(target) > 0)
            .toArray();
    return new LinkTotals(
        targets,
        IntStream.of(targets).mapToLong(sentTo::get).toArray(),
        IntStream.of(targets).mapToLong(mixedBy::getAcquire).toArray());
  }

  /**
   * Replaces another node's previous totals with its new ones. A departed node's last report stays
   * counted.
   *
   * @param before that node's previous report; initially {@link LinkTotals#NONE}
   */
  public void hear(LinkTotals latest, LinkTotals before) {
    count(latest, 1);
    count(before, -1);
  }

  private void count(LinkTotals latest, int sign) {
    for (int i = 0; i < latest.targets().length; i++) {
      int target = latest.targets()[i];
      if (target < sentElsewhere.length()) {
        sentElsewhere.getAndAdd(target, sign * latest.sent()[i]);
        mixedElsewhere.getAndAdd(target, sign * latest.mixed()[i]);
      }
    }
  }

  /** Returns the traffic and staleness of the page of links that starts at {@code from}. */
  LinkPart part(long from, PairAccumulator pairs) {
    LinkPart part = LinkPart.none(from, LinkGathering.lengthAt(origins, from));
    for (int i = 0; i < part.sent().length; i++) {
      int column = (int) ((from + i) / origins.learners());
      int target = (int) ((from + i) % origins.learners());
      int link = target * columns + column;
      part.sent()[i] = sent[column * origins.learners() + target];
      part.mixed()[i] = (int) heard[2 * link];
      part.heardNs()[i] = heard[2 * link + 1];
      part.stalenessSums()[i] = pairs.sum(target, column);
      part.rows()[i] = pairs.rows(target, column);
    }
    return part;
  }

  private int columnOf(int source) {
    return sent.length == 0 ? -1 : origins.columnOf(source);
  }
}
