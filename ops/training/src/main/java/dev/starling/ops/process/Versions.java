package dev.starling.ops.process;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Versions of Starling, Java and the main libraries, for {@code --version} and the run directory.
 * Stateless.
 */
public final class Versions {
  private static final String UNPACKAGED = "development";

  /**
   * Matches a jar's name and version, except platform-specific jars, which repeat their library's.
   */
  private static final Pattern JAR =
      Pattern.compile("(?!.*(?:linux|macosx|windows))(.+?)-(\\d[\\w.-]*)\\.jar");

  private static final List<String> LIBRARIES =
      List.of(
          "akka-actor-typed_2.13",
          "akka-cluster-sharding-typed_2.13",
          "aeron-client",
          "aeron-driver",
          "agrona",
          "nd4j-native",
          "openblas",
          "kryo");

  private Versions() {}

  /**
   * Prints {@code --version} for the launcher script; a JVM that loads nothing else starts quickly.
   */
  public static void main(String[] args) {
    lines().forEach(System.out::println);
  }

  public static List<String> lines() {
    return List.of("starling " + starling(), "java " + java());
  }

  /** Returns Starling's version; {@code development} if it was not started from its jar. */
  public static String starling() {
    String version = Versions.class.getPackage().getImplementationVersion();
    return version == null ? UNPACKAGED : version;
  }

  public static String java() {
    return System.getProperty("java.version") + " (" + System.getProperty("java.vendor") + ")";
  }

  /** Returns the version listing for the run directory, ending with the seed. */
  public static String text(long seed) {
    StringBuilder text =
        new StringBuilder()
            .append("starling ")
            .append(starling())
            .append("\njava ")
            .append(java())
            .append("\nsystem ")
            .append(System.getProperty("os.name"))
            .append(' ')
            .append(System.getProperty("os.version"))
            .append(' ')
            .append(System.getProperty("os.arch"))
            .append(", ")
            .append(Runtime.getRuntime().availableProcessors())
            .append(" processors\n");
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path file = Path.of(entry).getFileName();
      Matcher jar = JAR.matcher(file == null ? "" : file.toString());
      if (jar.matches() && LIBRARIES.contains(jar.group(1))) {
        text.append(jar.group(1)).append(' ').append(jar.group(2)).append('\n');
      }
    }
    return text.append("seed ").append(seed).append('\n').toString();
  }
}
