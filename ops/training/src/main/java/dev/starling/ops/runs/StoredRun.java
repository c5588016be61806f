package dev.starling.ops.runs;

import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.saved.FileFault;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The directory of a run and what is told of it in a list.
 *
 * @param begun in local time
 * @param bytes of all its files
 * @param summary empty as long as it has not finished
 */
public record StoredRun(
    Path directory, LocalDateTime begun, long bytes, Optional<RunSummary> summary) {
  private static final String DATED_FILE = "metrics-columns.csv";

  /**
   * Reads what is there; a summary that is damaged counts as none.
   *
   * @throws UncheckedIOException when the directory cannot be read
   */
  public static StoredRun read(Path directory) {
    Optional<RunSummary> summary = summary(directory);
    String id = summary.map(of -> of.run().id()).orElse(name(directory));
    try {
      LocalDateTime begun = RunId.time(id).orElse(null);
      return new StoredRun(
          directory, begun == null ? age(directory) : begun, bytes(directory), summary);
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot read " + directory + ": " + FileFault.words(fault), fault);
    }
  }

  /** Whether a run has begun to write here. */
  static boolean isIn(Path directory) {
    return Files.isRegularFile(directory.resolve(DATED_FILE));
  }

  /** Name of its directory, by which it is called. */
  public String name() {
    return name(directory);
  }

  /** Whether a process of this machine trains or follows it now. */
  public boolean isUnderWay() {
    return RunLock.isHeld(RunDirectory.at(directory));
  }

  /** Deletes the directory with all that is in it; a link in it is deleted, not followed. */
  public void remove() {
    try {
      Files.walkFileTree(directory, new Removal());
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot remove " + directory + ": " + FileFault.words(fault), fault);
    }
  }

  private static String name(Path directory) {
    return directory.toAbsolutePath().normalize().getFileName().toString();
  }

  private static Optional<RunSummary> summary(Path directory) {
    try {
      return Optional.of(RunDirectory.open(directory).readSummary());
    } catch (IllegalArgumentException none) {
      return Optional.empty();
    }
  }

  /** This file is written once, when a run begins. */
  private static LocalDateTime age(Path directory) throws IOException {
    Path dated = isIn(directory) ? directory.resolve(DATED_FILE) : directory;
    return LocalDateTime.ofInstant(
        Files.getLastModifiedTime(dated).toInstant(), ZoneId.systemDefault());
  }

  private static long bytes(Path directory) throws IOException {
    Size size = new Size();
    Files.walkFileTree(directory, size);
    return size.bytes;
  }

  private static final class Size extends SimpleFileVisitor<Path> {
    private long bytes;

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      bytes += attributes.size();
      return FileVisitResult.CONTINUE;
    }

    /** A run that is under way renames files while it is looked at. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException gone) {
      return FileVisitResult.CONTINUE;
    }
  }

  private static final class Removal extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.delete(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path emptied, IOException fault) throws IOException {
      if (fault != null) {
        throw fault;
      }
      Files.delete(emptied);
      return FileVisitResult.CONTINUE;
    }
  }
}
