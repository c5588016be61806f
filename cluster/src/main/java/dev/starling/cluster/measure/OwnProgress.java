package dev.starling.cluster.measure;

/**
 * The progress of one lane's learners. Immutable by convention: the arrays are not copied.
 *
 * @param mostUpdates the highest own update count among them, tracked or not
 * @param columns the {@link dev.starling.version.Origins} columns of the tracked ones
 * @param incarnations their incarnations, parallel to {@code columns}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record OwnProgress(long mostUpdates, int[] columns, int[] incarnations) {
  /** The progress of a lane without learners. */
  public static final OwnProgress NONE = new OwnProgress(0, new int[0], new int[0]);

  public OwnProgress {
    if (columns.length != incarnations.length) {
      throw new IllegalArgumentException(
          incarnations.length + " incarnations for " + columns.length + " columns");
    }
  }
}
