package dev.starling.rundir;

import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Advisory file lock that tells other processes that this one is writing to a run directory. The
 * operating system releases the lock however the process ends, so a leftover lock file means
 * nothing. The lock is shared, because one process may take over a run that another is following.
 * On a file system without locks it is never reported as held. Used by one thread.
 */
public final class RunLock implements AutoCloseable {
  private final Path file;
  private final FileChannel channel;

  private RunLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Acquires the shared lock.
   *
   * @throws UncheckedIOException if the lock file cannot be created
   */
  public static RunLock take(RunDirectory directory) {
    Path file = directory.lock();
    try {
      FileChannel channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      lock(channel, true);
      return new RunLock(file, channel);
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot write " + file + ": " + IoErrors.reason(fault), fault);
    }
  }

  /** Returns true if a process is currently writing to the directory. */
  public static boolean isHeld(RunDirectory directory) {
    return isHeld(directory.lock());
  }

  private static boolean isHeld(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return !lock(channel, false);
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Locks the file for as long as the channel is open.
   *
   * @return false if a conflicting lock is held
   */
  private static boolean lock(FileChannel channel, boolean isShared) {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
    } catch (OverlappingFileLockException here) {
      return false;
    } catch (IOException noLocks) {
      return true;
    }
  }

  /** Releases the lock, and deletes the lock file unless another process holds it. */
  @Override
  public void close() {
    try {
      channel.close();
      if (!isHeld(file)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException left) {
      // A leftover lock file is harmless when no process holds it.
    }
  }
}
