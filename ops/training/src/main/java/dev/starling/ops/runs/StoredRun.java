package dev.starling.ops.runs;

import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.saved.IoErrors;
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
import org.apache.commons.io.file.PathUtils;

/**
 * A run directory and the metadata shown in run listings.
 *
 * @param begun the start time, in the local time zone
 * @param bytes the total size of the run's files
 * @param summary empty until the run has finished, and for a run among sites
 * @param amongSites empty unless the run is a finished run among sites
 * @param damage why the file of the results cannot be read; empty if it can, or if there is none
 */
public record StoredRun(
    Path directory,
    LocalDateTime begun,
    long bytes,
    Optional<RunSummary> summary,
    Optional<SitesSummary> amongSites,
    Optional<String> damage) {
  private static final String DATED_FILE = "metrics-columns.csv";

  /**
   * Reads a run's metadata; a corrupt file of results is no error, so that the run can be listed
   * and removed.
   *
   * @throws UncheckedIOException if the directory cannot be read
   */
  public static StoredRun read(Path directory) {
    try {
      return Files.isRegularFile(RunDirectory.at(directory).summary())
          ? read(
              directory,
              Optional.of(RunDirectory.open(directory).readSummary()),
              Optional.empty(),
              Optional.empty())
          : read(directory, Optional.empty(), SitesSummary.read(directory), Optional.empty());
    } catch (IllegalArgumentException corrupt) {
      return read(directory, Optional.empty(), Optional.empty(), Optional.of(corrupt.getMessage()));
    }
  }

  private static StoredRun read(
      Path directory,
      Optional<RunSummary> summary,
      Optional<SitesSummary> amongSites,
      Optional<String> damage) {
    String id =
        summary
            .map(of -> of.run().id())
            .or(() -> amongSites.map(SitesSummary::runId))
            .orElse(name(directory));
    try {
      LocalDateTime begun = RunId.time(id, ZoneId.systemDefault()).orElse(null);
      return new StoredRun(
          directory,
          begun == null ? age(directory) : begun,
          bytes(directory),
          summary,
          amongSites,
          damage);
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot read " + directory + ": " + IoErrors.reason(fault), fault);
    }
  }

  /** Returns whether a run has started writing to {@code directory}. */
  static boolean isIn(Path directory) {
    return Files.isRegularFile(directory.resolve(DATED_FILE)) || SitesSummary.isIn(directory);
  }

  public boolean isFinished() {
    return summary.isPresent() || amongSites.isPresent();
  }

  /** Returns the directory's name, which identifies the run. */
  public String name() {
    return name(directory);
  }

  /** Returns whether a local process is currently training or following the run. */
  public boolean isUnderWay() {
    return RunLock.isHeld(RunDirectory.at(directory));
  }

  /** Deletes the directory recursively, without following symbolic links. */
  public void remove() {
    IoErrors.run("cannot remove " + directory, () -> PathUtils.deleteDirectory(directory));
  }

  private static String name(Path directory) {
    return directory.toAbsolutePath().normalize().getFileName().toString();
  }

  /** Returns the modification time of a file that is written once, at the start of the run. */
  private static LocalDateTime age(Path directory) throws IOException {
    Path file = directory.resolve(DATED_FILE);
    Path dated = Files.isRegularFile(file) ? file : directory;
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

    /** Ignores files that disappear: a run in progress renames files during the walk. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException gone) {
      return FileVisitResult.CONTINUE;
    }
  }
}
