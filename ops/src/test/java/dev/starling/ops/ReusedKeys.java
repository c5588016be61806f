package dev.starling.ops;

import dev.starling.cluster.tls.CertificateAuthority;
import dev.starling.cluster.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * RSA keys that the tests of one JVM share. Test JVMs run without the C2 compiler, where generating
 * a key takes seconds. Thread-safe.
 */
final class ReusedKeys {
  private static final Map<String, String> KEYS = new HashMap<>();
  private static final Map<String, String> AUTHORITY_FILES = new HashMap<>();

  private ReusedKeys() {}

  /** Writes the same authority at every call. The first call makes it with the command. */
  static synchronized void writeAuthority(Path directory) {
    try {
      if (AUTHORITY_FILES.isEmpty()) {
        Federation.succeed("certificate", "authority", directory.toString());
        for (String file : List.of(CertificateAuthority.KEY_FILE, TlsSettings.AUTHORITY_FILE)) {
          AUTHORITY_FILES.put(file, Files.readString(directory.resolve(file)));
        }
      } else {
        Files.createDirectories(directory);
        for (Map.Entry<String, String> file : AUTHORITY_FILES.entrySet()) {
          Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
      }
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  /** Writes the key of {@code owner}, which no other owner has. */
  static synchronized void writeKey(Path directory, String owner) {
    try {
      Files.createDirectories(directory);
      Files.writeString(
          TlsSettings.of(directory).key(), KEYS.computeIfAbsent(owner, _ -> newKey()));
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  private static String newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
      return "-----BEGIN PRIVATE KEY-----\n"
          + Base64.getMimeEncoder().encodeToString(key)
          + "\n-----END PRIVATE KEY-----\n";
    } catch (GeneralSecurityException absent) {
      throw new AssertionError(absent);
    }
  }
}
