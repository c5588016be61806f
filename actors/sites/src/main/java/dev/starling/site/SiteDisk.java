package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteTables;
import dev.starling.data.table.format.PartFolder;
import dev.starling.federation.SiteResults;
import dev.starling.policy.AuditLog;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.saved.ModelDescription;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The port to a site's files. A file is named by its path below the site's directory, with "/" as
 * the separator. Every method throws an {@link java.io.UncheckedIOException} if the disk fails.
 * Implementations must be thread-safe.
 */
public interface SiteDisk {
  AuditLog audit();

  PrivacyLedger ledger();

  /** Returns the tables as they are now. */
  SiteTables tables();

  /** Returns the content of {@code schema.json}; empty if the site has none. */
  Optional<AgreedSchema> schema();

  /** Returns a file's content; empty if there is no such file. */
  Optional<byte[]> read(String file);

  /** Replaces a file. After a crash, the file must have either the old or the new content. */
  void write(String file, byte[] content);

  /** Writes θ in NumPy's format, like {@link #write}. */
  void writeModel(String file, float[] theta);

  /**
   * Writes a directory from which other commands and programs can use a model. After a crash, the
   * directory must be either complete or absent. Replaces an earlier one.
   */
  void writeModelDirectory(String directory, ModelDescription model, float[] theta);

  /** Adds the formats for other programs to a directory that holds a model. */
  void exportModel(String directory, ModelDescription model);

  /** Writes a run's results as an HTML page, like {@link #write}, if this program has reports. */
  void writePage(String file, SiteResults results);

  /**
   * Reverses {@link #writeModel}; empty if there is no such file.
   *
   * @throws IllegalArgumentException if the file is malformed
   */
  Optional<float[]> readModel(String file);

  /** Returns the SHA-256 of each table, which changes with any byte of them. Never leaves. */
  default String dataHash() {
    SiteTables tables = tables();
    return Stream.concat(Stream.of(tables.trainFile()), tables.testFile().stream())
        .flatMap(table ->
            Stream.concat(
                    Stream.of(table),
                    PartFolder.of(table).parts().stream().map(PartFolder.Part::path))
                .filter(Files::isRegularFile)
                .map(file ->
                    Digests.sha256(file)
                        + "  "
                        + table.getFileName().resolve(table.relativize(file))
                        + "\n"))
        .collect(Collectors.joining());
  }
}
