package dev.starling.ops;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the command that starts Starling in a child JVM. Under the Maven profile {@code system} it
 * runs the packaged jars with the class data archive of {@link ClusterWarmUp}, and otherwise the
 * tests' class path.
 */
public final class StarlingJvm {
  /** A value of STARLING_JAVA_OPTS with which the real start script's JVMs start sooner. */
  static final String SHORT_LIVED_OPTIONS =
      "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions"
          + " -XX:ArchiveRelocationMode=0";

  private static final String ARCHIVE = System.getProperty("starling.test.class.archive");
  private static final String PACKAGED_JAR = System.getProperty("starling.test.jar");

  private StarlingJvm() {}

  /** Returns a mutable command, to which the caller appends the arguments of {@code starling}. */
  public static List<String> command(String... jvmFlags) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JvmFlags.inherited());
    command.addAll(List.of(jvmFlags));
    if (ARCHIVE == null) {
      command.addAll(List.of("-cp", testClassPath()));
    } else {
      command.addAll(List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:cds*=off,aot*=off"));
      command.add(System.getProperty("starling.test.boot.option"));
      // Relocating the archive would take 0.2 s of each start.
      command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"));
      command.addAll(List.of("-cp", packagedClassPath()));
    }
    command.add(Starling.class.getName());
    return command;
  }

  /**
   * Writes {@code bin/starling} into {@code home}, for scripts, and returns its path. It runs
   * {@link #command}, and passes on STARLING_JAVA_OPTS as the real start script does.
   */
  static Path writeLauncher(Path home, String... jvmFlags) throws IOException {
    List<String> words = new ArrayList<>();
    command(jvmFlags).forEach(word -> words.add("'" + word + "'"));
    words.add(1, "$STARLING_JAVA_OPTS");
    // After the inherited flags, because the last value of a flag wins.
    words.add(words.size() - 1, "$compiler");
    String script =
        """
        #!/bin/sh
        # Generating an RSA key is slow without the C2 compiler's intrinsics.
        compiler=
        [ "$1" != certificate ] || compiler=-XX:TieredStopAtLevel=4
        exec %s "$@"
        """
            .formatted(String.join(" ", words));
    Path launcher = Files.createDirectories(home.resolve("bin")).resolve("starling");
    Files.writeString(launcher, script);
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    return launcher;
  }

  private static String packagedClassPath() {
    return PACKAGED_JAR + File.pathSeparator + Path.of(PACKAGED_JAR).resolveSibling("lib") + "/*";
  }

  private static String testClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
