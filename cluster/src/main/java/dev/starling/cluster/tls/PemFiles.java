package dev.starling.cluster.tls;

import dev.starling.platform.Platform;
import dev.starling.platform.UnsupportedPlatformException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.util.Base64;

/** Writes keys, requests and certificates in PEM (RFC 7468). Stateless. */
final class PemFiles {
  private static final int LINE_CHARS = 64;

  private PemFiles() {}

  /** Writes a new file that only its owner can read. A key is never overwritten. */
  static void writeKey(Path file, PrivateKey key) {
    if (Platform.current() == Platform.WINDOWS) {
      throw new UnsupportedPlatformException(
          "a private key cannot be restricted to its owner on Windows: make it on Linux or macOS");
    }
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, text("PRIVATE KEY", key.getEncoded()));
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write " + file + ": " + unwritable, unwritable);
    }
  }

  /** Replaces a file atomically, because a running node may read it at any time. */
  static void write(Path file, String label, byte[] der) {
    Path partial = file.resolveSibling(file.getFileName() + ".partial");
    try {
      Files.writeString(partial, text(label, der));
      Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write " + file + ": " + unwritable, unwritable);
    }
  }

  static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  private static String text(String label, byte[] der) {
    Base64.Encoder encoder =
        Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII));
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(label, encoder.encodeToString(der));
  }
}
