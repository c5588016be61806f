package dev.starling.ops.bench.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Locates the JVM baselines (peers). Only the Maven profile {@code bench} builds them, into a
 * folder next to {@code starling-ops.jar} that is not on this JVM's class path. Stateless.
 */
public final class PeerClasses {
  private static final String JAR = "peers/starling-ops-peers.jar";
  private static final String HOW = "mvn -P bench -DskipTests package";

  private PeerClasses() {}

  /**
   * Returns the class path for a baseline's JVM: the baselines' jar, then Starling's class path.
   *
   * @param names the requested baselines, for the notice
   * @return empty, after a notice on standard error, if the baselines have not been built
   */
  public static Optional<String> classPath(String names) {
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
