package dev.starling.cluster.files;

import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.data.Digests;
import dev.starling.data.LoadProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Files on this machine with their checksums.
 *
 * @param paths by the names in {@code listing}
 */
record ListedFiles(List<FileEntry> listing, Map<String, Path> paths) {
  static final ListedFiles NONE = new ListedFiles(List.of(), Map.of());

  /** Reads all files to compute their checksums. */
  static ListedFiles of(Map<String, Path> paths) {
    return new ListedFiles(
        paths.entrySet().stream()
            .map(file ->
                new FileEntry(
                    file.getKey(),
                    file.getValue().toFile().length(),
                    0,
                    Digests.sha256(file.getValue())))
            .toList(),
        paths);
  }

  /** Returns the listed files as they would lie in {@code folder}. */
  static ListedFiles in(Path folder, List<FileEntry> listing) {
    Map<String, Path> paths = new TreeMap<>();
    listing.forEach(file -> paths.put(file.name(), folder.resolve(file.name())));
    return new ListedFiles(listing, paths);
  }

  /** Returns whether the paths are exactly the listed files, with the listed content. */
  boolean areIntact() {
    return paths.size() == listing.size() && listing.stream().allMatch(this::isIntact);
  }

  private boolean isIntact(FileEntry entry) {
    LoadProgress.report(0, 0);
    Path file = paths.get(entry.name());
    return file != null
        && Files.isRegularFile(file)
        && Files.isReadable(file)
        && file.toFile().length() == entry.bytes()
        && Digests.sha256(file).equals(entry.sha256());
  }
}
