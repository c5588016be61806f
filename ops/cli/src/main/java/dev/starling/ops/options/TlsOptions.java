package dev.starling.ops.options;

import dev.starling.cluster.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options for mutual TLS between nodes, and between a command and a node. */
public final class TlsOptions {
  @ArgGroup(exclusive = false)
  private Files files;

  /** Key, certificate and certificate authority; all three must be given together. */
  public static final class Files {
    @Option(
        names = "--tls-key",
        paramLabel = "FILE",
        required = true,
        description = "Private key of this process (PEM). Enables mutual TLS on the control plane.")
    private Path key;

    @Option(
        names = "--tls-certificate",
        paramLabel = "FILE",
        required = true,
        description = "The certificate of that key, then any intermediates (PEM).")
    private Path certificate;

    @Option(
        names = "--tls-authority",
        paramLabel = "FILE",
        required = true,
        description = "Certificates of one or more trusted certificate authorities (PEM).")
    private Path authority;

    public TlsSettings settings() {
      return new TlsSettings(key, certificate, authority);
    }
  }

  /** Returns the TLS settings, or empty if no TLS option was given. */
  public Optional<TlsSettings> settings() {
    return Optional.ofNullable(files).map(Files::settings);
  }
}
