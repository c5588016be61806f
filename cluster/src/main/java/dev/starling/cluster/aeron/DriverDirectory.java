package dev.starling.cluster.aeron;

import dev.starling.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Names, measures and cleans up the directories of media drivers. An embedded driver's directory is
 * named after its process; a shared driver's has a lock file beside it.
 */
final class DriverDirectory {
  static final String LOCK_SUFFIX = ".lock";
  static final String LOG_SUFFIX = ".log";

  /** Disables Aeron's low-storage warning; the required space is checked beforehand. */
  static final long NO_WARNING = 0;

  /**
   * A driver with a clock other than {@link DriverClock} looks dead, so it needs another prefix.
   */
  static final String PREFIX = "starling-driver-";

  /**
   * The subdirectory with the files of a driver that runs inside a node. Aeron creates its
   * directory anew with the process's umask, so only a parent can keep other users out.
   */
  static final String EMBEDDED = "aeron";

  private DriverDirectory() {}

  /** Creates an empty directory for this user alone, and returns its {@link #EMBEDDED}. */
  static Path createPrivate(Path directory) throws IOException {
    remove(directory);
    Platform.current().createPrivateDirectory(directory);
    requireOwn(directory);
    return directory.resolve(EMBEDDED);
  }

  /** Creates a lock file or a log file for this user alone, unless it exists. */
  static void touch(Path file) throws IOException {
    if (!Files.exists(file)) {
      FileChannel.open(
              file,
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
          .close();
    }
  }

  /** The names of drivers are predictable, and every user may create one in {@code /dev/shm}. */
  static void requireOwn(Path directory) {
    try {
      UserPrincipal owner = Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS);
      if (Platform.current() == Platform.LINUX
          && !owner.equals(Files.getOwner(Path.of("/proc/self")))) {
        throw new IOException(
            "it belongs to the user %s: remove it, or set aeron.directory to another directory"
                .formatted(owner));
      }
    } catch (IOException fault) {
      throw unusable(directory, fault);
    }
  }

  /** Returns the directory of an embedded driver. */
  static Path ofProcess(Path parent, String node, long pid) {
    return parent.resolve(ownPrefix() + asFileName(node) + "-" + pid);
  }

  /** Returns the directory of the driver that a cluster's nodes share on one host address. */
  static Path ofHost(Path parent, String cluster, String host) {
    return parent.resolve(ownPrefix() + asFileName(cluster + "-" + host));
  }

  static Path beside(Path directory, String suffix) {
    return directory.resolveSibling(directory.getFileName() + suffix);
  }

  /** Returns whether {@code directory} belongs to a shared driver, not to an embedded one. */
  static boolean isShared(Path directory) {
    return Files.exists(beside(directory, LOCK_SUFFIX));
  }

  static void requireUsable(Path parent) {
    if (!Files.isDirectory(parent)) {
      throw new DataPlaneException(
          "the media driver's directory "
              + parent
              + " does not exist: create it, or set aeron.directory to an existing"
              + " directory");
    }
  }

  /** Returns the file key of a directory, which is the same for all paths that lead to it. */
  static String keyOf(Path parent) {
    requireUsable(parent);
    try {
      return String.valueOf(Files.readAttributes(parent, BasicFileAttributes.class).fileKey());
    } catch (IOException fault) {
      throw unusable(parent, fault);
    }
  }

  /**
   * Returns the free bytes in {@code parent}, plus those held by this user's dead drivers, which a
   * starting driver removes, and by the driver directory that {@code isShared} accepts.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  static long availableBytes(Path parent, Predicate<Path> isShared) {
    requireUsable(parent);
    try (Stream<Path> entries = Files.list(parent)) {
      long heldBytes =
          entries
              .filter(entry -> isOurs(entry) && Files.isDirectory(entry))
              .filter(entry -> isShared.test(entry) || DriverLife.isLeftover(entry))
              .mapToLong(entry -> sizeBytes(entry.toFile()))
              .sum();
      FileStore store = Files.getFileStore(parent);
      return Math.min(store.getTotalSpace(), store.getUsableSpace() + heldBytes);
    } catch (IOException fault) {
      throw unusable(parent, fault);
    }
  }

  /** Uses {@link File}, for which a log that its driver deletes meanwhile has length 0. */
  private static long sizeBytes(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(DriverDirectory::sizeBytes).sum();
  }

  /**
   * Returns the bytes that are free for a driver's files.
   *
   * @throws DataPlaneException if the free space cannot be determined
   */
  static long usableBytes(Path parent) {
    try {
      return Files.getFileStore(parent).getUsableSpace();
    } catch (IOException fault) {
      throw unusable(parent, fault);
    }
  }

  private static DataPlaneException unusable(Path parent, IOException fault) {
    return new DataPlaneException(
        "the media driver's directory " + parent + " cannot be used: " + fault.getMessage(), fault);
  }

  /** Removes what dead drivers of this user left behind. */
  static void removeLeftovers(Path parent) {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(parent)) {
      entries = listed.filter(DriverDirectory::isOurs).toList();
    } catch (IOException fault) {
      throw new DataPlaneException(
          "the media driver's directory " + parent + " cannot be read: " + fault.getMessage(),
          fault);
    }
    for (Path entry : entries) {
      String name = entry.getFileName().toString();
      if (name.endsWith(LOCK_SUFFIX)) {
        String guarded = name.substring(0, name.length() - LOCK_SUFFIX.length());
        removeUnlessAlive(parent.resolve(guarded));
      } else if (Files.isDirectory(entry) && !Files.exists(beside(entry, LOCK_SUFFIX))) {
        removeOfDeadProcess(entry);
      }
    }
  }

  static void remove(Path directory) {
    IoUtil.delete(directory.toFile(), true);
  }

  private static void removeOfDeadProcess(Path directory) {
    String name = directory.getFileName().toString();
    String pid = name.substring(name.lastIndexOf('-') + 1);
    if (pid.matches("[0-9]{1,9}") && !DriverLife.isProcess(Long.parseLong(pid))) {
      remove(directory);
    }
  }

  /** Skips a locked directory: the lock holder is about to start or stop a driver there. */
  private static void removeUnlessAlive(Path directory) {
    Path lockFile = beside(directory, LOCK_SUFFIX);
    // The files of a user whose name starts with this user's name also match our prefix.
    if (DriverLife.isAlive(directory) || !Files.isWritable(lockFile)) {
      return;
    }
    try (DriverLock lock = DriverLock.tryTake(lockFile)) {
      if (lock != null && !DriverLife.isAlive(directory)) {
        removeAll(directory, lock);
      }
    }
  }

  /** Removes a shared driver's directory, its log file and its lock file. */
  static void removeAll(Path directory, DriverLock lock) {
    remove(directory);
    IoUtil.delete(beside(directory, LOG_SUFFIX).toFile(), true);
    lock.removeFile();
  }

  private static boolean isOurs(Path path) {
    return path.getFileName().toString().startsWith(ownPrefix());
  }

  private static String ownPrefix() {
    return PREFIX + asFileName(System.getProperty("user.name", "unknown")) + "-";
  }

  private static String asFileName(String text) {
    return text.replaceAll("[^a-zA-Z0-9._-]", "_");
  }
}
