package dev.starling.ops.process;

import dev.starling.params.NativeLibraries;
import dev.starling.platform.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The directory from which JavaCPP loads native libraries, inspected to diagnose load failures.
 *
 * @param directory the path; empty if JavaCPP could not create a directory
 * @param isNoexec whether its file system is mounted {@code noexec}
 * @param freeBytes free space on its file system
 */
public record NativeCache(String directory, boolean isNoexec, long freeBytes) {
  /** The size of all unpacked libraries, rounded up. */
  private static final long NEEDED_MIB = 400;

  /** Inspects the directory that this JVM uses. */
  public static NativeCache read() {
    return NativeLibraries.cacheDirectory()
        .map(path ->
            new NativeCache(
                path.toString(), isNoexec(path, mounts()), path.toFile().getUsableSpace()))
        .orElseGet(() -> new NativeCache("", false, 0));
  }

  /** Returns the likeliest reason why the libraries did not load, and what to do about it. */
  public String remedy() {
    String move =
        "choose another directory with STARLING_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=DIR";
    if (directory.isEmpty()) {
      return "no directory for native libraries can be created: " + move;
    }
    String unpacked = "native libraries are unpacked to " + directory;
    if (isNoexec) {
      return unpacked + ", which is mounted noexec: " + move;
    }
    if (freeBytes >> 20 < NEEDED_MIB) {
      return "%s, which has %d MiB free and needs up to %d MiB: free some, or %s"
          .formatted(unpacked, freeBytes >> 20, NEEDED_MIB, move);
    }
    return "%s and need %s; if programs may not run from there, %s"
        .formatted(unpacked, requirements(Platform.current(), System.getProperty("os.arch")), move);
  }

  /**
   * @param architecture a value of {@code os.arch}
   */
  static String requirements(Platform platform, String architecture) {
    String build = "a build of Starling for %s on %s".formatted(platform.title(), architecture);
    return switch (platform) {
      case LINUX ->
          build
              + ", with glibc 2.27 and GLIBCXX 3.4.22 or later"
              + (architecture.equals("aarch64") ? ", and libgomp1" : "");
      case MACOS, WINDOWS -> build;
      case OTHER -> "Linux, macOS or Windows";
    };
  }

  /**
   * Returns whether the innermost mount that holds {@code directory} has the option noexec.
   *
   * @param mounts the text of {@code /proc/self/mounts}, in which later lines cover earlier ones
   */
  static boolean isNoexec(Path directory, String mounts) {
    boolean isNoexec = false;
    int depth = -1;
    for (String line : mounts.lines().toList()) {
      String[] fields = line.split(" ", -1);
      if (fields.length < 4) {
        continue;
      }
      String mountPoint = fields[1].replace("\\040", " ");
      String prefix = mountPoint.endsWith("/") ? mountPoint : mountPoint + "/";
      if ((directory + "/").startsWith(prefix) && prefix.length() >= depth) {
        depth = prefix.length();
        isNoexec = List.of(fields[3].split(",", -1)).contains("noexec");
      }
    }
    return isNoexec;
  }

  private static String mounts() {
    try {
      return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "";
    }
  }
}
