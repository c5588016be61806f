package dev.starling.site;

import dev.starling.data.DataException;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteTables;
import dev.starling.data.table.format.PartFolder;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteResults;
import dev.starling.platform.Platform;
import dev.starling.policy.AuditLog;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.IoErrors;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;

/** A site's files in a directory of this machine. Thread-safe. */
public final class SiteDirectory implements SiteDisk {
  private final Path directory;
  private final SitePolicy policy;
  private final SiteMapping mapping;
  private final AuditLog audit;
  private final PrivacyLedger ledger;
  private final SiteExports exports;

  /**
   * Opens a site's directory, closes it to other users, and reads its {@code site.conf}.
   *
   * @throws RuntimeException with a one-line message if the directory is not that of a site
   */
  public SiteDirectory(Path directory, EpochClock clock, SiteExports exports) {
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException(directory + " is not the directory of a site");
    }
    this.directory = directory;
    this.exports = exports;
    policy = SitePolicy.read(directory);
    mapping = SiteMapping.of(policy.mapping().root().unwrapped());
    if (!Files.isRegularFile(tables().trainFile())
        && !PartFolder.of(tables().trainFile()).isTable()) {
      throw new DataException(
          "the site "
              + directory
              + " has no train.csv: put the site's training rows there, or in train.parquet");
    }
    try {
      Platform.current().createPrivateDirectory(directory);
    } catch (IOException foreign) {
      throw new IllegalArgumentException(
          "cannot close the site %s to other users (%s): run this command as the directory's owner, or change the owner with chown"
              .formatted(directory, IoErrors.reason(foreign)),
          foreign);
    }
    audit = new AuditLog(directory, clock);
    ledger = new PrivacyLedger(directory.resolve(SitePrivacy.LEDGER_FILE), clock);
  }

  public Path root() {
    return directory;
  }

  public SitePolicy policy() {
    return policy;
  }

  @Override
  public AuditLog audit() {
    return audit;
  }

  @Override
  public PrivacyLedger ledger() {
    return ledger;
  }

  @Override
  public SiteTables tables() {
    return SiteTables.in(directory, mapping);
  }

  @Override
  public Optional<AgreedSchema> schema() {
    Path file = directory.resolve(SiteRules.SCHEMA_FILE);
    return Files.notExists(file) ? Optional.empty() : Optional.of(SchemaJson.read(file));
  }

  @Override
  public Optional<byte[]> read(String file) {
    try {
      return Optional.of(Files.readAllBytes(directory.resolve(file)));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + directory.resolve(file), unreadable);
    }
  }

  @Override
  public synchronized void write(String file, byte[] content) {
    Path root = directory.toAbsolutePath();
    Path path = root.resolve(file);
    // The directories of a new file may be new too, and a name is durable once its parent is
    // synced.
    Path top = Files.exists(path) ? path.getParent() : root;
    RunDirectory.at(root).write(path, content);
    try {
      for (Path child = path; !child.equals(top); child = child.getParent()) {
        Platform.current().force(child.getParent());
      }
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write " + path, unwritable);
    }
  }

  @Override
  public void writeModel(String file, float[] theta) {
    RunDirectory.at(directory).writeModel(directory.resolve(file), theta);
  }

  @Override
  public void writeModelDirectory(String name, ModelDescription model, float[] theta) {
    Path target = directory.resolve(name);

    // An earlier attempt has left at most the files that are replaced here.
    RunDirectory unfinished =
        RunDirectory.at(target.resolveSibling("." + target.getFileName() + ".tmp"));
    unfinished.writeModel(unfinished.model(), theta);
    unfinished.write(unfinished.modelDescription(), ModelJson.write(model));
    exports.exportModel(unfinished, model);
    try {
      Platform.current().force(unfinished.root());
      if (Files.exists(target)) {
        // Only after a crash just before the run's state was saved.
        Path outdated = Files.createTempDirectory(target.toAbsolutePath().getParent(), ".outdated");
        Platform.current().replace(target, outdated);
        IoUtil.delete(outdated.toFile(), true);
      }
      Platform.current().replace(unfinished.root(), target);
      Platform.current().force(target.toAbsolutePath().getParent());
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write " + target, unwritable);
    }
  }

  @Override
  public void exportModel(String name, ModelDescription model) {
    exports.exportModel(RunDirectory.at(directory.resolve(name)), model);
  }

  @Override
  public void writePage(String file, SiteResults results) {
    exports.page(results).ifPresent(html -> write(file, html.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Optional<float[]> readModel(String file) {
    Path path = directory.resolve(file);
    return Files.exists(path) ? Optional.of(NpyFile.read(path)) : Optional.empty();
  }
}
