package dev.starling.ops.options;

import static java.util.Objects.requireNonNullElse;

import dev.starling.check.Check;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.ops.terminal.ShellWord;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options for mutual TLS between nodes, and between a command and a node. */
public final class TlsOptions {
  @ArgGroup(exclusive = false)
  Files files;

  /** Key, certificate and certificate authority; either their directory or all three files. */
  public static final class Files {
    @Option(
        names = "--tls",
        paramLabel = "DIR",
        description =
            "Directory with tls.key, tls.pem and ca.pem, as 'starling certificate' writes them;"
                + " short for the next three options.")
    private Path directory;

    @Option(
        names = "--tls-key",
        paramLabel = "FILE",
        description =
            "Private key of this process (PEM). The certificate takes the place of the token.")
    private Path key;

    @Option(
        names = "--tls-certificate",
        paramLabel = "FILE",
        description = "The certificate of that key, then any intermediates (PEM).")
    private Path certificate;

    @Option(
        names = "--tls-authority",
        paramLabel = "FILE",
        description = "Certificates of one or more trusted certificate authorities (PEM).")
    private Path authority;

    public TlsSettings settings() {
      if (directory != null) {
        TlsSettings defaults = TlsSettings.of(directory);
        return new TlsSettings(
            requireNonNullElse(key, defaults.key()),
            requireNonNullElse(certificate, defaults.certificate()),
            requireNonNullElse(authority, defaults.authority()));
      }
      Check.argument(
          key != null && certificate != null && authority != null,
          "--tls-key, --tls-certificate and --tls-authority must be given together, or --tls DIR in their place");
      return new TlsSettings(key, certificate, authority);
    }

    /** Returns the given options for a suggested command, each after a space. */
    String text() {
      return word("--tls", directory)
          + word("--tls-key", key)
          + word("--tls-certificate", certificate)
          + word("--tls-authority", authority);
    }

    private static String word(String option, Path file) {
      return file == null ? "" : " " + option + " " + ShellWord.of(file.toString());
    }
  }

  /** Returns the TLS settings, or empty if no TLS option was given. */
  public Optional<TlsSettings> settings() {
    return Optional.ofNullable(files).map(Files::settings);
  }
}
