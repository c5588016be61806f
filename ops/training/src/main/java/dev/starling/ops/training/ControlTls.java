package dev.starling.ops.training;

import dev.starling.cluster.tls.TlsSettings;
import dev.starling.config.RunConfig;
import java.util.Optional;

/** Reads the control plane's TLS settings from a configuration. */
public final class ControlTls {
  private ControlTls() {}

  public static Optional<TlsSettings> of(RunConfig config) {
    return config
        .tls()
        .map(files -> new TlsSettings(files.key(), files.certificate(), files.authority()));
  }
}
