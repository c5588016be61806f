package dev.starling.baseline;

import dev.starling.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * On-disk cache of baselines, one small JSON file per key, so that a repeated run need not
 * recompute them. Files are written by atomic rename. An unreadable file, or one with another key,
 * is a cache miss and is overwritten. Keeps the newest {@value #MAX_FILES} files. Several processes
 * may share a directory. The θ fingerprints are valid only for the machine and BLAS kernel that
 * produced them.
 */
public final class BaselineCache {
  private static final int MAX_FILES = 256;
  private static final String SUFFIX = ".bounds.json";

  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .defaultPrettyPrinter(
              new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")))
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final Path directory;

  /**
   * @param directory created on the first store
   */
  public BaselineCache(Path directory) {
    this.directory = directory;
  }

  /** Returns the baselines stored under {@code key}; empty if they are absent or unreadable. */
  public Optional<Baselines> find(BaselineKey key) {
    Path file = fileOf(key);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      Entry entry = JSON.readValue(file.toFile(), Entry.class);
      // A file that contains JSON null parses to a null entry.
      return Optional.ofNullable(entry)
          .filter(found -> found.key().equals(key.hex()))
          .map(Entry::bounds);
    } catch (JacksonException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Stores baselines under {@code key}.
   *
   * @throws IOException if the directory cannot be written; the baselines themselves remain valid
   */
  public void store(BaselineKey key, Baselines bounds) throws IOException {
    Files.createDirectories(directory);
    Path fresh = Files.createTempFile(directory, key.hex(), ".tmp");
    try {
      Files.write(fresh, JSON.writeValueAsBytes(new Entry(key.hex(), bounds)));
      Platform.current().replace(fresh, fileOf(key));
    } finally {
      Files.deleteIfExists(fresh);
    }
    deleteOldest();
  }

  private Path fileOf(BaselineKey key) {
    return directory.resolve(key.hex() + SUFFIX);
  }

  private void deleteOldest() throws IOException {
    List<Path> files;
    try (Stream<Path> listed = Files.list(directory)) {
      files =
          listed
              .filter(file -> file.getFileName().toString().endsWith(SUFFIX))
              .sorted(Comparator.comparing(BaselineCache::modified).reversed())
              .toList();
    }
    for (int i = MAX_FILES; i < files.size(); i++) {
      Files.deleteIfExists(files.get(i));
    }
  }

  private static FileTime modified(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException gone) {
      // Another process has deleted the file.
      return FileTime.fromMillis(0);
    }
  }

  /** The contents of a cache file. The key guards against a file that was renamed by hand. */
  record Entry(String key, Baselines bounds) {}
}
