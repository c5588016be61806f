package dev.starling.cluster.client;

import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsCredential;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Names the owner of a run. The client states the name and nobody verifies it, so it guards against
 * accidents only.
 */
public final class Owner {
  /** Unlike {@link InetAddress#getLocalHost}, needs no name lookup, which may stall or fail. */
  private static final Path LINUX_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  private Owner() {}

  /** Returns the name in the certificate, or else {@code USER@HOST}. */
  public static String of(TlsCredential credential) {
    String user = System.getenv().getOrDefault("USER", System.getProperty("user.name"));
    return credential
        .certificates()
        .flatMap(files -> files.endpoint().subject())
        .map(Subject::name)
        .orElseGet(() -> (user + "@" + host()).replaceAll("[^\\p{L}\\p{N}._@-]", "_"));
  }

  /** Returns whether two owners differ at most in their host. */
  public static boolean isSameUser(String first, String second) {
    return first.replaceFirst("@[^@]*$", "").equals(second.replaceFirst("@[^@]*$", ""));
  }

  private static String host() {
    try {
      return Files.isReadable(LINUX_HOST_NAME)
          ? Files.readAllLines(LINUX_HOST_NAME).get(0)
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException unknown) {
      return "localhost";
    }
  }
}
