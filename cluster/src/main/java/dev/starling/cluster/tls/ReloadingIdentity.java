package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The latest usable content of the TLS files. The three files cannot be replaced atomically, so
 * content that fails the checks of {@link TlsIdentity} is reported and the previous identity stays
 * in use. Thread-safe.
 */
public final class ReloadingIdentity {
  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

  private final TlsSettings files;
  private final Consumer<String> warnings;
  private TlsIdentity identity;
  private List<ByteBuffer> loadedContent;
  private String lastProblem = "";
  private Instant nextExpiryWarning = Instant.MIN;

  /**
   * Reads the files.
   *
   * @param warnings receives one line for each warning
   * @throws NodeException if the files are not usable at {@code now}
   */
  public ReloadingIdentity(TlsSettings files, Instant now, Consumer<String> warnings) {
    this.files = files;
    this.warnings = warnings;
    loadedContent = content();
    identity = TlsIdentity.read(files, now);
  }

  /**
   * Returns the identity to use, after loading the files again if their content or the set of valid
   * authorities has changed. An expired authority is dropped even if the files are unusable.
   */
  public synchronized TlsIdentity current(Instant now) {
    TlsIdentity filtered = identity.withAuthoritiesValidAt(now);
    if (!filtered.equals(identity)) {
      identity = filtered;
      // The path to the trust anchor, and with it the expiry, may have changed too.
      loadedContent = List.of();
    }
    List<ByteBuffer> content = content();
    if (content.equals(loadedContent)) {
      lastProblem = "";
      return identity;
    }
    try {
      identity = TlsIdentity.read(files, now);
      loadedContent = content;
      lastProblem = "";
      nextExpiryWarning = Instant.MIN;
    } catch (NodeException unusable) {
      if (!lastProblem.equals(unusable.getMessage())) {
        lastProblem = unusable.getMessage();
        warnings.accept("the previous TLS files stay in use, because " + lastProblem);
      }
    }
    return identity;
  }

  /** Warns if the current identity expires soon or has expired, at most once a day. */
  public synchronized void checkExpiry(Instant now) {
    Optional<String> warning = current(now).expiryWarning(now);
    if (warning.isPresent() && !now.isBefore(nextExpiryWarning)) {
      nextExpiryWarning = now.plus(WARNING_INTERVAL);
      warnings.accept(warning.get());
    }
  }

  private List<ByteBuffer> content() {
    return Stream.of(files.key(), files.certificate(), files.authority())
        .map(ReloadingIdentity::contentOrEmpty)
        .toList();
  }

  private static ByteBuffer contentOrEmpty(Path file) {
    try {
      return ByteBuffer.wrap(Files.readAllBytes(file));
    } catch (IOException reportedByTlsIdentity) {
      return ByteBuffer.allocate(0);
    }
  }
}
