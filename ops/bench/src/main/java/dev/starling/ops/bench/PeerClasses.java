package dev.starling.ops.bench;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the peers on the JVM are: built by the profile {@code bench} alone, into a folder beside
 * {@code starling-ops.jar} that is on no class path here. Stateless.
 */
final class PeerClasses {
  private static final String JAR = "peers/starling-ops-peers.jar";
  private static final String HOW = "mvn -P bench -DskipTests package";

  private PeerClasses() {}

  /**
   * The class path of a JVM in which a peer runs, Starling's own behind it.
   *
   * @param names of the peers that are asked for
   * @return empty, after a word on standard error, when they have not been built
   */
  static Optional<String> classPath(String names) {
    Optional<Path> jar = ProductJar.sibling(JAR).filter(Files::exists);
    if (jar.isEmpty()) {
      System.err.printf("SKIPPED: the peers on the JVM (%s) have not been built: %s%n", names, HOW);
      return Optional.empty();
    }
    return Optional.of(
        String.join(
            File.pathSeparator, jar.get().toString(), System.getProperty("java.class.path")));
  }
}
