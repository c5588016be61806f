package dev.starling.checkpoint;

import dev.starling.platform.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Stores one run's checkpoints in a directory. Each learner alternates between two files, {@code
 * LEARNER-0.checkpoint} and {@code LEARNER-1.checkpoint}, and a new checkpoint replaces the older
 * one. A save writes a temporary file, fsyncs it, renames it and fsyncs the directory, so the
 * previous checkpoint survives any crash. A save inspects two files, regardless of the number of
 * learners. Used by one thread per learner.
 */
public final class CheckpointFiles {
  private static final int PLACES = 2;
  private static final int UNUSABLE = -1;
  private static final Pattern RUN_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

  private final Path directory;
  private final long run;

  /**
   * Creates a store in {@code directory}, which is created on the first save.
   *
   * @param run the run identifier that the images carry
   */
  public CheckpointFiles(Path directory, long run) {
    this.directory = directory;
    this.run = run;
  }

  /**
   * Creates the store for a run in its own subdirectory.
   *
   * @param directory the parent directory for all runs
   * @param id the run's name: letters, digits, '.', '-' and '_', starting with a letter or digit
   * @throws IllegalArgumentException if the id has another form and so could escape the directory
   */
  public static CheckpointFiles ofRun(Path directory, String id, long run) {
    if (!RUN_ID.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "checkpoints of run \"" + id + "\": its id must be letters, digits, '.', '-' and '_'");
    }
    return new CheckpointFiles(directory.resolve(id), run);
  }

  /**
   * Saves {@code image} and returns once it is durable.
   *
   * @throws DamagedCheckpointException if it is not a valid image of this run
   * @throws IOException if the write fails or an image at least as new exists; existing files are
   *     kept
   */
  public void save(ByteBuffer image) throws IOException {
    Checkpoint checkpoint = Checkpoint.of(image);
    requireOfThisRun(checkpoint);
    Files.createDirectories(directory);
    Path place = placeFor(checkpoint);
    Path unfinished = directory.resolve("." + place.getFileName() + ".tmp");
    try {
      Platform.writeDurably(unfinished, image.duplicate());
      Platform.current().replace(unfinished, place);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    Platform.current().force(directory);
  }

  /**
   * Like {@link #save}, but first deletes the learner's files with a damaged body, whose headers
   * could claim to be newer. Deletes nothing unless {@code image} is intact.
   *
   * @return the image's sequence number
   */
  public long saveOverDamaged(ByteBuffer image) throws IOException {
    Checkpoint checkpoint = Checkpoint.of(image);
    requireOfThisRun(checkpoint);
    for (Path file : bySequence(checkpoint.learner()).values()) {
      try {
        read(file, checkpoint.learner());
      } catch (DamagedCheckpointException damaged) {
        Files.delete(file);
      }
    }
    save(image);
    return checkpoint.sequence();
  }

  /**
   * Finds a learner's newest intact checkpoint.
   *
   * @throws IOException if a file exists but cannot be read
   */
  public Found newest(int learner) throws IOException {
    List<Saved> whole = new ArrayList<>();
    List<String> damaged = new ArrayList<>();
    for (int place = 0; place < PLACES; place++) {
      Path file = file(learner, place);
      try {
        whole.add(new Saved(read(file, learner), file));
      } catch (NoSuchFileException none) {
        // This file has not been written yet.
      } catch (DamagedCheckpointException fault) {
        damaged.add(file + ": " + fault.getMessage());
      }
    }
    Optional<Saved> newest =
        whole.stream().max(Comparator.comparingLong(saved -> saved.checkpoint().sequence()));
    return new Found(newest.map(Saved::checkpoint), newest.map(Saved::file), damaged);
  }

  /** Returns a learner's files of this run by sequence number. Verifies only their headers. */
  public NavigableMap<Long, Path> bySequence(int learner) throws IOException {
    NavigableMap<Long, Path> files = new TreeMap<>();
    for (int place = 0; place < PLACES; place++) {
      files.put(sequenceIn(file(learner, place), learner), file(learner, place));
    }
    return files.tailMap((long) UNUSABLE, false);
  }

  private Path file(int learner, int place) {
    return directory.resolve(learner + "-" + place + ".checkpoint");
  }

  private void requireOfThisRun(Checkpoint checkpoint) throws DamagedCheckpointException {
    if (checkpoint.run() != run) {
      throw new DamagedCheckpointException(
          "of run %016x, not of %016x".formatted(checkpoint.run(), run));
    }
  }

  /** Returns the file to overwrite: an unusable one, or else the older one. */
  private Path placeFor(Checkpoint checkpoint) throws IOException {
    int learner = checkpoint.learner();
    long[] sequences = new long[PLACES];
    for (int place = 0; place < PLACES; place++) {
      sequences[place] = sequenceIn(file(learner, place), learner);
    }
    int oldest = sequences[0] <= sequences[1] ? 0 : 1;
    long newest = sequences[1 - oldest];
    if (newest >= checkpoint.sequence()) {
      throw new IOException(
          "learner %d has checkpoint %d in %s already, and %d is not newer"
              .formatted(learner, newest, directory, checkpoint.sequence()));
    }
    return file(learner, oldest);
  }

  private long sequenceIn(Path file, int learner) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer header =
          ByteBuffer.allocate(CheckpointLayout.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      fill(header, channel);
      boolean isHeader =
          !header.hasRemaining()
              && header.getLong(0) == CheckpointLayout.FORMAT
              && header.getInt(CheckpointLayout.HEADER_CHECKSUM)
                  == CheckpointLayout.checksum(header, 0, CheckpointLayout.HEADER_CHECKSUM)
              && header.getLong(CheckpointLayout.RUN) == run
              && header.getInt(CheckpointLayout.LEARNER) == learner;
      return isHeader ? header.getLong(CheckpointLayout.SEQUENCE) : UNUSABLE;
    } catch (NoSuchFileException none) {
      return UNUSABLE;
    }
  }

  private Checkpoint read(Path file, int learner) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long bytes = channel.size();
      if (bytes > Checkpoint.MAX_BYTES) {
        throw new DamagedCheckpointException(bytes + " bytes, more than a checkpoint can have");
      }
      ByteBuffer image = ByteBuffer.allocate((int) bytes);
      fill(image, channel);
      Checkpoint checkpoint = Checkpoint.of(image.flip());
      requireOfThisRun(checkpoint);
      if (checkpoint.learner() != learner) {
        throw new DamagedCheckpointException("of learner " + checkpoint.learner());
      }
      return checkpoint;
    }
  }

  /** Reads until the buffer is full or the file ends; a single read may be short. */
  private static void fill(ByteBuffer target, FileChannel channel) throws IOException {
    while (target.hasRemaining() && channel.read(target) >= 0) {
      // Each read continues at the buffer's position.
    }
  }

  /**
   * The result of searching for a learner's checkpoint.
   *
   * @param checkpoint the newest intact checkpoint; empty if there is none
   * @param file the file that holds it
   * @param damaged the learner's unusable files, each with the reason
   */
  public record Found(Optional<Checkpoint> checkpoint, Optional<Path> file, List<String> damaged) {
    /** Copies the list. */
    public Found {
      damaged = List.copyOf(damaged);
    }
  }

  private record Saved(Checkpoint checkpoint, Path file) {}
}
