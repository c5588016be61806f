package dev.starling.platform;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.commons.io.function.IORunnable;

/** An operating system, and the calls that differ on it. See docs/install.md#platforms. */
public enum Platform {
  LINUX("Linux"),
  MACOS("macOS"),
  WINDOWS("Windows"),
  OTHER("this operating system");

  /** The system property with which tests replace {@code os.name}, which the JDK also reads. */
  public static final String PROPERTY = "starling.os.name";

  /** Two seconds in all, which outlasts a virus scanner's look at a new file. */
  private static final int MAX_MOVE_TRIES = 40;

  private static final long MOVE_PAUSE_MILLIS = 50;

  private final String title;

  Platform(String title) {
    this.title = title;
  }

  public static Platform current() {
    return of(System.getProperty(PROPERTY, System.getProperty("os.name")));
  }

  static Platform of(String osName) {
    if (osName.startsWith("Linux")) {
      return LINUX;
    }
    if (osName.startsWith("Mac")) {
      return MACOS;
    }
    return osName.startsWith("Windows") ? WINDOWS : OTHER;
  }

  /** Returns the path of the {@code java} that runs this JVM, for starting another. */
  public static String javaCommand() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Returns whether this JVM may use its optimizing compiler, C2. */
  public static boolean hasOptimizingCompiler() {
    return !ManagementFactory.getRuntimeMXBean()
        .getInputArguments()
        .contains("-XX:TieredStopAtLevel=1");
  }

  /**
   * Returns {@code starling} in the directory that a variable of the XDG Base Directory
   * Specification names, or else in {@code fallback} below the home directory. As specified, a
   * relative path in a variable is ignored. The result is relative only for a user without a home.
   */
  public static Path userDirectory(
      Map<String, String> environment, String variable, String fallback) {
    Path given = Path.of(environment.getOrDefault(variable, ""));
    Path home = Path.of(environment.getOrDefault("HOME", ""));
    home = home.isAbsolute() ? home : Path.of(System.getProperty("user.home"));
    return (given.isAbsolute() ? given : home.resolve(fallback)).resolve("starling");
  }

  /** Returns {@code starling/NAME} in the user's cache directory. */
  public static Path userCache(String name) {
    return userDirectory(System.getenv(), "XDG_CACHE_HOME", ".cache").resolve(name);
  }

  /** Returns the name for messages. */
  public String title() {
    return title;
  }

  /**
   * Refuses a feature that works only on Linux.
   *
   * @param feature the subject of the message, such as "starling node"
   * @throws UnsupportedPlatformException unless this is Linux
   */
  public void requireLinux(String feature) {
    if (this != LINUX) {
      throw new UnsupportedPlatformException(
          "%s needs Linux and does not run on %s: use %s, or train on one node or simulate"
              .formatted(
                  feature, title, this == WINDOWS ? "WSL 2" : "a container or a virtual machine"));
    }
  }

  /**
   * Fsyncs a file, or a directory, which makes the creation or renaming of its files durable. Does
   * nothing on Windows, where Java cannot open a directory.
   */
  public void force(Path path) throws IOException {
    if (this != WINDOWS) {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /**
   * Creates a directory and its missing parents for their owner alone, whatever the umask. An
   * existing directory is restricted too, which protects all that is already in it. On Windows, the
   * directory inherits its access rights.
   *
   * @throws IOException also if the directory belongs to another user
   */
  public void createPrivateDirectory(Path directory) throws IOException {
    if (this == WINDOWS) {
      Files.createDirectories(directory);
      return;
    }
    Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rwx------");
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(mode));
    }
    Files.setPosixFilePermissions(directory, mode);
  }

  /**
   * Renames {@code source} to {@code target} and replaces any file there, atomically if the file
   * system can. Windows refuses that while another program has either file open, so there the call
   * retries for two seconds.
   */
  public void replace(Path source, Path target) throws IOException {
    retryWhileOpen(() -> move(source, target), new SleepingMillisIdleStrategy(MOVE_PAUSE_MILLIS));
  }

  void retryWhileOpen(IORunnable action, IdleStrategy pause) throws IOException {
    for (int tries = 1; this == WINDOWS && tries < MAX_MOVE_TRIES; tries++) {
      try {
        action.run();
        return;
      } catch (FileSystemException fault) {
        // A sharing violation has no subclass of its own.
        if (!(fault instanceof AccessDeniedException)
            && fault.getClass() != FileSystemException.class) {
          throw fault;
        }
        pause.idle();
      }
    }
    action.run();
  }

  private static void move(Path source, Path target) throws IOException {
    try {
      Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException networkFileSystem) {
      Files.move(source, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Creates or overwrites a file, and returns once its bytes are on the disk. */
  public static void writeDurably(Path file, ByteBuffer bytes) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
  }
}
