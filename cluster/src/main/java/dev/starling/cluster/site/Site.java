package dev.starling.cluster.site;

import dev.starling.cluster.admission.Credentials;
import dev.starling.cluster.admission.SiteGate;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.data.DataException;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteTables;
import dev.starling.federation.SitePrivacy;
import dev.starling.policy.AuditLog;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemEpochClock;

/**
 * A site's directory, policy, identity and audit log. Outlives the restarts of its node within one
 * process.
 *
 * @param version the Starling version, for {@code model.json}
 */
public record Site(
    Path directory,
    SitePolicy policy,
    SiteMapping mapping,
    Credentials credentials,
    AuditLog audit,
    SiteGate gate,
    String version) {

  /**
   * Opens a site, and reads its {@code site.conf}.
   *
   * @throws RuntimeException with a one-line message if the directory is not that of a site
   */
  public static Site open(Path directory, Optional<TlsSettings> tls, String version) {
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException("--site " + directory + " is not a directory");
    }
    SitePolicy policy = SitePolicy.read(directory);
    SiteMapping mapping = SiteMapping.of(policy.mapping().root().unwrapped());
    if (!Files.isRegularFile(SiteTables.in(directory, mapping).trainFile())) {
      throw new DataException(
          "--site " + directory + " has no train.csv: put the site's training rows there");
    }
    Credentials credentials = Credentials.of(tls);
    AuditLog audit = new AuditLog(directory, SystemEpochClock.INSTANCE);
    SiteGate gate = new SiteGate(policy, credentials, audit, SystemEpochClock.INSTANCE);
    return new Site(directory, policy, mapping, credentials, audit, gate, version);
  }

  /** Returns the tables that the directory holds now. */
  SiteTables tables() {
    return SiteTables.in(directory, mapping);
  }

  PrivacyLedger ledger() {
    return new PrivacyLedger(directory.resolve(SitePrivacy.LEDGER_FILE), SystemEpochClock.INSTANCE);
  }

  /** Returns the directory of a run's results; the id must have been checked. */
  RunDirectory results(String runId) {
    return RunDirectory.at(directory.resolve("runs").resolve(runId));
  }

  /** Returns the SHA-256 of each table, which changes with any byte of them. Never leaves. */
  String dataHash() {
    SiteTables tables = tables();
    return Stream.concat(Stream.of(tables.trainFile()), tables.testFile().stream())
        .filter(Files::isRegularFile)
        .map(file -> AuditLog.sha256(file) + "  " + file.getFileName() + "\n")
        .collect(Collectors.joining());
  }
}
