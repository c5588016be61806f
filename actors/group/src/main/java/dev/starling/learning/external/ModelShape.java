package dev.starling.learning.external;

/**
 * The length of a member's θ, and the sizes of the buffers that follow from it. All counts are
 * float32 values.
 *
 * @param mixedLength the values that members exchange, at the start of θ
 * @param length those and the values that are only copied with a whole model
 */
public record ModelShape(int mixedLength, int length) {
  /** A model up to this size can be under way as a whole. */
  private static final int WHOLE_WINDOW = 1 << 22;

  /** A larger model needs this many round trips, and its buffers stay below its own size. */
  private static final int WINDOWS_PER_MODEL = 8;

  /** Room for the replies to the own request, and for the answers to two others. */
  private static final int INBOX_WINDOWS = 3;

  /** A small model affords more, which lets a slow member answer several requests per step. */
  private static final int SMALL_INBOX_WINDOWS = 8;

  private static final int OUTBOX_WINDOWS = 2;

  private static final int MAX_FRAGMENTS = 4;

  /** Below this many values, a fragment's versions and headers would add more than a tenth. */
  private static final int MIN_FRAGMENT = 1 << 14;

  /** Returns the number of parts in which the mixed values are exchanged. */
  public int fragments() {
    return Math.max(1, Math.min(MAX_FRAGMENTS, mixedLength / MIN_FRAGMENT));
  }

  /** Returns where a fragment begins, at a whole block; for {@link #fragments}, the end. */
  public int startOf(int fragment) {
    long blocks =
        Math.round((double) mixedLength / SharedModel.BLOCK_LENGTH * fragment / fragments());
    return fragment == fragments() ? mixedLength : (int) blocks * SharedModel.BLOCK_LENGTH;
  }

  /** Returns the most values that the request for a fragment may have under way. */
  public int windowOfFragment(int fragment) {
    return (int) ((long) (startOf(fragment + 1) - startOf(fragment)) * window() / mixedLength);
  }

  /** Returns the length of θ in blocks of {@link SharedModel#BLOCK_LENGTH}. */
  public int blocks() {
    return (length - 1) / SharedModel.BLOCK_LENGTH + 1;
  }

  /** Returns the most values that all requests together may have under way. */
  public int window() {
    return windowOf(mixedLength);
  }

  public int inboxCapacity() {
    int window = windowOf(length);
    return Math.max(INBOX_WINDOWS * window, Math.min(WHOLE_WINDOW, SMALL_INBOX_WINDOWS * window));
  }

  public int outboxCapacity() {
    return OUTBOX_WINDOWS * windowOf(length);
  }

  private static int windowOf(int values) {
    return Math.min(values, Math.max(WHOLE_WINDOW, values / WINDOWS_PER_MODEL));
  }
}
