package dev.starling.cluster.aeron;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A file lock that grants the exclusive right to start or stop the driver of one directory, among
 * all threads and processes of the machine. The kernel releases the lock when its process dies.
 */
final class DriverLock implements AutoCloseable {
  /** Longer than a driver takes to start. */
  private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(60);

  private static final long RETRY_MS = 10;

  /** A file lock belongs to the whole process, so this map provides exclusion between threads. */
  private static final Map<Path, Boolean> HELD = new ConcurrentHashMap<>();

  private final Path file;
  private final FileChannel channel;

  private DriverLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Acquires the lock, waiting if necessary.
   *
   * @throws DataPlaneException if the wait times out or the lock file cannot be used
   */
  static DriverLock take(Path file, NanoClock clock) {
    long beganNs = clock.nanoTime();
    IdleStrategy idle = new SleepingMillisIdleStrategy(RETRY_MS);
    while (true) {
      DriverLock lock = tryTake(file);
      if (lock != null) {
        return lock;
      }
      if (clock.nanoTime() - beganNs > MAX_WAIT_NS) {
        throw new DataPlaneException(
            "another process has held "
                + file
                + " for a minute, which blocks the start of a media driver: stop that"
                + " process");
      }
      if (Thread.currentThread().isInterrupted()) {
        throw new DataPlaneException("the wait for " + file + " was interrupted");
      }
      idle.idle();
    }
  }

  /** Acquires the lock without waiting; returns null if it is already held. */
  static DriverLock tryTake(Path file) {
    if (HELD.putIfAbsent(file, true) != null) {
      return null;
    }
    FileChannel channel = null;
    boolean taken = false;
    try {
      DriverDirectory.touch(file);
      Object created = keyOf(file);
      channel = FileChannel.open(file, StandardOpenOption.WRITE);
      // If the file was removed meanwhile, we locked a file that no other process can see.
      taken = channel.tryLock() != null && Objects.equals(created, keyOf(file));
      return taken ? new DriverLock(file, channel) : null;
    } catch (NoSuchFileException removed) {
      return null;
    } catch (IOException fault) {
      throw new DataPlaneException(
          "the lock file " + file + " cannot be used: " + fault.getMessage(), fault);
    } finally {
      if (!taken) {
        CloseHelper.quietClose(channel);
        HELD.remove(file);
      }
    }
  }

  /** Returns the file system's identity of a file. */
  private static Object keyOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  /** Deletes the lock file once it guards nothing. The caller must still close the lock. */
  void removeFile() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException fault) {
      throw new DataPlaneException(
          "the lock file " + file + " cannot be removed: " + fault.getMessage(), fault);
    }
  }

  @Override
  public void close() {
    CloseHelper.quietClose(channel);
    HELD.remove(file);
  }
}
