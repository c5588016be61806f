package dev.starling.measure;

/**
 * One node's counters for a page of at most {@value #MOST_LINKS} links; serializable and mergeable
 * across nodes. The source's node knows the pushes sent, and the target's node knows the pushes
 * mixed and the staleness. After a migration, each node that hosted a learner contributes its
 * share. Immutable by convention: the arrays are not copied.
 *
 * @param from index of the first link; links are ordered by the source's column and then by target,
 *     self-links included
 * @param sent pushes sent, per link
 * @param mixed pushes mixed, per link
 * @param heardNs run time of the last push mixed, per link; 0 if there was none
 * @param stalenessSums staleness summed over grid rows, per link
 * @param rows number of those grid rows, per link
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LinkPart(
    long from, int[] sent, int[] mixed, long[] heardNs, long[] stalenessSums, int[] rows) {
  /** The most links that fit in one message, at 28 bytes each. */
  static final int MOST_LINKS = 1 << 12;

  /** Returns a page of zero counters. */
  public static LinkPart none(long from, int links) {
    return new LinkPart(
        from, new int[links], new int[links], new long[links], new long[links], new int[links]);
  }

  /** Merges two nodes' counters for the same page. */
  public LinkPart plus(LinkPart other) {
    if (from != other.from || sent.length != other.sent.length) {
      throw new IllegalArgumentException(
          "links from " + other.from + " on cannot be added to those from " + from + " on");
    }
    LinkPart both = none(from, sent.length);
    for (int i = 0; i < sent.length; i++) {
      both.sent[i] = sent[i] + other.sent[i];
      both.mixed[i] = mixed[i] + other.mixed[i];
      both.heardNs[i] = Math.max(heardNs[i], other.heardNs[i]);
      both.stalenessSums[i] = stalenessSums[i] + other.stalenessSums[i];
      both.rows[i] = rows[i] + other.rows[i];
    }
    return both;
  }

  /** Returns the mean staleness of link {@code i} in updates; NaN if not measured. */
  double staleness(int i) {
    return (double) stalenessSums[i] / rows[i];
  }
}
