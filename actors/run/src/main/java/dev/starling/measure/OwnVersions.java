package dev.starling.measure;

import dev.starling.check.Check;

/**
 * The own versions of one node's tracked learners at some grid rows. Other nodes need them to
 * compute their learners' staleness about these origins. Immutable by convention: the arrays are
 * not copied.
 *
 * @param rows row indices, ascending
 * @param learners ids of tracked learners
 * @param versions their own {@link dev.starling.version.Version}s in row-major order, {@code
 *     rows.length × learners.length}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record OwnVersions(long[] rows, int[] learners, long[] versions) {
  /** The empty report. */
  public static final OwnVersions NONE = new OwnVersions(new long[0], new int[0], new long[0]);

  /** Rejects a {@code versions} array whose length is not rows × learners. */
  public OwnVersions {
    Check.argument(
        (long) rows.length * learners.length == versions.length,
        "%s versions for %s rows of %s learners",
        versions.length,
        rows.length,
        learners.length);
  }

  public boolean isEmpty() {
    return versions.length == 0;
  }

  long version(int row, int learner) {
    return versions[row * learners.length + learner];
  }
}
