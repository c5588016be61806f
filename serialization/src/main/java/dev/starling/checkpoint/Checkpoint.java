package dev.starling.checkpoint;

import dev.starling.params.StateReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A serialized learner state (an image) whose checksums have been verified. Immutable. */
public final class Checkpoint {
  /** Maximum size of an image. */
  public static final int MAX_BYTES = 1 << 30;

  private static final int VERSION_SHIFT = Long.SIZE - Byte.SIZE;

  private final ByteBuffer image;

  private Checkpoint(ByteBuffer image) {
    this.image = image;
  }

  /**
   * Validates an entire image.
   *
   * @param image its remaining bytes are the image; they are not copied and must not be modified.
   *     The position is unchanged.
   * @throws DamagedCheckpointException if the image is corrupt; the message says where
   */
  public static Checkpoint of(ByteBuffer image) throws DamagedCheckpointException {
    ByteBuffer whole = image.slice().order(ByteOrder.LITTLE_ENDIAN);
    requireHeader(whole);
    requireSections(whole);
    return new Checkpoint(whole);
  }

  public long run() {
    return image.getLong(CheckpointLayout.RUN);
  }

  public int learner() {
    return image.getInt(CheckpointLayout.LEARNER);
  }

  /** Returns the sequence number, which increases with each checkpoint of a learner. */
  public long sequence() {
    return image.getLong(CheckpointLayout.SEQUENCE);
  }

  /** Returns the run time, in nanoseconds, at which the state was captured. */
  public long runNs() {
    return image.getLong(CheckpointLayout.RUN_TIME);
  }

  /** Returns the number of updates that the learner had made to the saved model. */
  public long updates() {
    return image.getLong(CheckpointLayout.UPDATES);
  }

  /** Returns a new reader positioned at the start of the state. */
  public StateReader state() {
    return new CheckpointState(image.duplicate().order(ByteOrder.LITTLE_ENDIAN));
  }

  private static void requireHeader(ByteBuffer image) throws DamagedCheckpointException {
    int bytes = image.limit();
    if (bytes < CheckpointLayout.HEADER_BYTES || bytes > MAX_BYTES) {
      throw new DamagedCheckpointException(
          "%s bytes, where %s to %s can be"
              .formatted(bytes, CheckpointLayout.HEADER_BYTES, MAX_BYTES));
    }
    long format = image.getLong(0);
    // The last of the eight bytes is the version.
    if (format != CheckpointLayout.FORMAT
        && format << Byte.SIZE == CheckpointLayout.FORMAT << Byte.SIZE) {
      throw new DamagedCheckpointException(
          "the checkpoint has format %d, and this Starling reads format %d: use the version that wrote it"
              .formatted(format >>> VERSION_SHIFT, CheckpointLayout.FORMAT >>> VERSION_SHIFT));
    }
    if (format != CheckpointLayout.FORMAT) {
      throw new DamagedCheckpointException(
          "not a checkpoint of format %x but %x".formatted(CheckpointLayout.FORMAT, format));
    }
    requireChecksum(image, 0, CheckpointLayout.HEADER_CHECKSUM, "the header");
    if (image.getLong(CheckpointLayout.BYTES) != bytes) {
      throw new DamagedCheckpointException(
          "truncated or extended: %d bytes where %d were written"
              .formatted(bytes, image.getLong(CheckpointLayout.BYTES)));
    }
    if (image.getInt(CheckpointLayout.RESERVED) != 0) {
      throw new DamagedCheckpointException("the header's reserved field is not 0");
    }
    if (image.getInt(CheckpointLayout.LEARNER) < 0
        || image.getLong(CheckpointLayout.SEQUENCE) < 0
        || image.getLong(CheckpointLayout.RUN_TIME) < 0
        || image.getLong(CheckpointLayout.UPDATES) < 0) {
      throw new DamagedCheckpointException("learner, sequence, run time or updates are negative");
    }
  }

  private static void requireSections(ByteBuffer image) throws DamagedCheckpointException {
    int sections = image.getInt(CheckpointLayout.SECTIONS);
    int start = CheckpointLayout.HEADER_BYTES;
    for (int index = 0; index < sections; index++) {
      int room = image.limit() - start - CheckpointLayout.SECTION_HEAD_BYTES;
      long length =
          room < CheckpointLayout.CHECKSUM_BYTES
              ? -1
              : image.getLong(start + CheckpointLayout.LENGTH);
      if (length < 0 || length > room - CheckpointLayout.CHECKSUM_BYTES) {
        throw new DamagedCheckpointException("section " + index + " does not end in the image");
      }
      int end = start + CheckpointLayout.SECTION_HEAD_BYTES + (int) length;
      requireChecksum(image, start, end, "section " + index);
      requireKind(image, start, index);
      start = end + CheckpointLayout.CHECKSUM_BYTES;
    }
    if (start != image.limit()) {
      throw new DamagedCheckpointException("bytes follow the last section");
    }
  }

  private static void requireKind(ByteBuffer image, int start, int index)
      throws DamagedCheckpointException {
    int kind = image.getInt(start);
    boolean known = kind == CheckpointLayout.VALUES || kind == CheckpointLayout.PARAMETERS;
    if (!known || image.getInt(start + CheckpointLayout.INDEX) != index) {
      throw new DamagedCheckpointException("section " + index + " is of an unknown kind or place");
    }
  }

  private static void requireChecksum(ByteBuffer image, int from, int to, String part)
      throws DamagedCheckpointException {
    if (image.getInt(to) != CheckpointLayout.checksum(image, from, to)) {
      throw new DamagedCheckpointException("the checksum of " + part + " is wrong");
    }
  }
}
