package dev.starling.measure;

/**
 * One node's push totals, since the start of the run, for learners hosted elsewhere: the pushes it
 * sent to them, and the pushes they mixed while it hosted them. Their current nodes need these
 * totals to compute loss rates. Immutable by convention: the arrays are not copied.
 *
 * @param targets learner ids, ascending
 * @param sent pushes sent to each target
 * @param mixed pushes mixed by each target
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LinkTotals(int[] targets, long[] sent, long[] mixed) {
  /** The empty report. */
  public static final LinkTotals NONE = new LinkTotals(new int[0], new long[0], new long[0]);

  /** Rejects arrays of different lengths. */
  public LinkTotals {
    if (targets.length != sent.length || targets.length != mixed.length) {
      throw new IllegalArgumentException(
          sent.length + " sent and " + mixed.length + " mixed for " + targets.length + " targets");
    }
  }
}
