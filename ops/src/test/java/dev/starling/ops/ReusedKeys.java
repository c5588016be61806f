package dev.starling.ops;

import dev.starling.cluster.tls.CertificateAuthority;
import dev.starling.cluster.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;

/**
 * RSA keys that all test JVMs of a build share, through files in {@code target}. Test JVMs run
 * without the C2 compiler, where generating a key takes seconds. Thread-safe.
 */
final class ReusedKeys {
  private static final Path STORE = Path.of("target", "test-keys").toAbsolutePath();

  private ReusedKeys() {}

  /** Writes the same authority at every call. The first call makes it with the command. */
  static void writeAuthority(Path directory) {
    copy(
        "authority",
        fresh -> Federation.succeed("certificate", "authority", fresh.toString()),
        directory,
        List.of(CertificateAuthority.KEY_FILE, TlsSettings.AUTHORITY_FILE));
  }

  /** Writes the key of {@code owner}, which no other owner has. */
  static void writeKey(Path directory, String owner) {
    copy(
        "key-of-" + owner,
        fresh -> Files.writeString(fresh.resolve(TlsSettings.KEY_FILE), newKey()),
        directory,
        List.of(TlsSettings.KEY_FILE));
  }

  private interface Generator {
    void writeInto(Path directory) throws IOException;
  }

  /** Copies the files of an entry of the store, and first generates them if they are missing. */
  private static synchronized void copy(
      String entry, Generator generator, Path directory, List<String> files) {
    Path stored = STORE.resolve(entry);
    try (FileChannel lock =
        FileChannel.open(
            Files.createDirectories(STORE).resolve("lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      // Closing the channel releases the lock.
      lock.lock();
      if (!Files.exists(stored)) {
        // A JVM that is killed must not leave half an entry.
        Path fresh = Files.createTempDirectory(STORE, "partial");
        generator.writeInto(fresh);
        Files.move(fresh, stored, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.createDirectories(directory);
      for (String file : files) {
        Files.writeString(directory.resolve(file), Files.readString(stored.resolve(file)));
      }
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
