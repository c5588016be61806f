package dev.starling.cluster.files;

import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.data.Digests;
import dev.starling.data.LoadProgress;
import dev.starling.platform.Platform;
import dev.starling.saved.IoErrors;
import dev.starling.summary.NumberFormats;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemEpochClock;

/**
 * A node's copies of sent data, with least-recently-used eviction. An entry is a folder that is
 * named by the SHA-256 of its files' names and checksums, and appears only when complete. Nodes of
 * one name, such as those with {@code --port 0}, share the entries.
 *
 * @param root holds the caches of the nodes of this machine
 * @param owner identifies the node among them
 * @param maxBytes 0 forbids sent data
 */
public record DataCache(Path root, String owner, long maxBytes) {
  private static final String PARTIAL = ".partial-";
  private static final Pattern PARTIAL_OF_PID =
      Pattern.compile(Pattern.quote(PARTIAL) + "(\\d{1,18})-.*");

  public DataCache {
    root = root.toAbsolutePath().normalize();
  }

  /** Returns {@code starling/received} in the user's cache directory. */
  public static Path defaultRoot() {
    return Platform.userCache("received");
  }

  private Path directory() {
    return root.resolve("node-" + owner.replaceAll("[^\\w.-]", "_"));
  }

  /** Removes what the transfers of this process, and of dead ones, have left. */
  void deletePartial() {
    for (File folder : childrenOf(directory().toFile())) {
      Matcher name = PARTIAL_OF_PID.matcher(folder.getName());
      if (name.matches()
          && ProcessHandle.of(Long.parseLong(name.group(1)))
              .map(ProcessHandle.current()::equals)
              .orElse(true)) {
        IoUtil.delete(folder, true);
      }
    }
  }

  /**
   * Returns the folder with the listed files, and downloads them unless it is intact.
   *
   * @param inUse folders that must not be evicted
   * @param onDownload runs before a download
   * @throws NodeException if the source fails
   * @throws IOException if this node cannot or must not store the files
   */
  Path fetch(
      RemoteFiles source,
      FileSet set,
      List<FileEntry> listing,
      Set<Path> inUse,
      Runnable onDownload)
      throws IOException {
    if (maxBytes == 0) {
      throw new IOException(
          "its owner forbids sent data (node --data-cache-size 0); copy the files to the node");
    }
    Path entry = directory().resolve(keyOf(listing));
    listing.forEach(file -> source.targetOf(file, entry));
    boolean isPresent = Files.exists(entry);
    if (!isPresent || !ListedFiles.in(entry, listing).areIntact()) {
      if (isPresent) {
        IoUtil.delete(entry.toFile(), true);
      }
      long bytes = listing.stream().mapToLong(FileEntry::bytes).reduce(0, Math::addExact);
      requireWithinBound(bytes, inUse);
      try {
        Platform.current().createPrivateDirectory(directory());
        evictFor(entry, bytes, inUse);
        onDownload.run();
        download(source, set, listing, bytes, entry);
      } catch (IOException error) {
        throw new IOException(
            "cannot write %s to its cache (%s); free some space, or choose another node --data-cache"
                .formatted(NumberFormats.bytes(bytes), IoErrors.reason(error)),
            error);
      }
    }
    Files.setLastModifiedTime(entry, FileTime.fromMillis(SystemEpochClock.INSTANCE.time()));
    return entry;
  }

  private void download(
      RemoteFiles source, FileSet set, List<FileEntry> listing, long totalBytes, Path entry)
      throws IOException {
    Path partial =
        Files.createTempDirectory(directory(), PARTIAL + ProcessHandle.current().pid() + "-");
    try {
      long doneBytes = 0;
      for (FileEntry file : listing) {
        long before = doneBytes;
        source.download(
            set, file, partial, offset -> LoadProgress.report(before + offset, totalBytes));
        doneBytes += file.bytes();
      }
      Files.move(partial, entry, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException error) {
      // Another node may have completed the entry first.
      if (!ListedFiles.in(entry, listing).areIntact()) {
        throw error;
      }
    } finally {
      IoUtil.delete(partial.toFile(), true);
    }
  }

  private void requireWithinBound(long bytes, Set<Path> inUse) throws IOException {
    long needed = bytes;
    for (Path entry : inUse) {
      needed = Math.addExact(needed, bytesOf(entry));
    }
    if (needed > maxBytes) {
      throw new IOException(
          "the files have %s, and its cache holds at most %s; raise node --data-cache-size"
              .formatted(NumberFormats.bytes(needed), NumberFormats.bytes(maxBytes)));
    }
  }

  private void evictFor(Path wanted, long bytes, Set<Path> inUse) throws IOException {
    long excess = bytesOf(directory()) + bytes - maxBytes;
    try (Stream<Path> entries = Files.list(directory())) {
      for (Path entry :
          entries.sorted(Comparator.comparingLong(each -> each.toFile().lastModified())).toList()) {
        if (excess > 0
            && !entry.equals(wanted)
            && !inUse.contains(entry)
            && entry.getFileName().toString().matches("\\p{XDigit}{64}")) {
          excess -= bytesOf(entry);
          IoUtil.delete(entry.toFile(), true);
        }
      }
    }
  }

  /** Unlike {@link Files#walk}, tolerates files that another node deletes meanwhile. */
  private static long bytesOf(Path path) {
    return Files.isDirectory(path)
        ? childrenOf(path.toFile()).stream().mapToLong(child -> bytesOf(child.toPath())).sum()
        : path.toFile().length();
  }

  private static List<File> childrenOf(File folder) {
    File[] children = folder.listFiles();
    return children == null ? List.of() : List.of(children);
  }

  private static String keyOf(List<FileEntry> listing) {
    return Digests.sha256(
        listing.stream()
            .map(file -> file.sha256() + "  " + file.name() + "\n")
            .collect(Collectors.joining()));
  }
}
