package dev.starling.rundir;

import dev.starling.saved.IoErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Advisory file lock by which a command claims its output. The operating system releases the lock
 * however the process ends, so a leftover lock file means nothing. A file system without locks
 * grants every claim, and never reports one. Thread-safe.
 *
 * <p>The owner locks one byte exclusively. Every writer shares the lock of a second byte, because
 * one process may take over a cluster's run that another is following.
 */
public final class RunLock implements AutoCloseable {
  private static final int OWNER = 0;
  private static final int WRITERS = 1;

  /**
   * The lock files that this process has open, by real path. Closing any other descriptor of such a
   * file would release its POSIX locks, so none is opened. Guards all opening and closing.
   */
  private static final Set<Path> OPEN = new HashSet<>();

  private final Path file;
  private final FileChannel channel;
  private FileLock writing;

  /** The directory that the claim has created; null if none. */
  private Path created;

  private RunLock(Path file) throws IOException {
    this.file = file;
    channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    OPEN.add(file);
  }

  /** Returns null if this process has the file open. */
  private static RunLock open(Path file) throws IOException {
    Path real = realPathOf(file);
    synchronized (OPEN) {
      return OPEN.contains(real) ? null : new RunLock(real);
    }
  }

  private static Path realPathOf(Path file) throws IOException {
    return file.toAbsolutePath().resolveSibling("").toRealPath().resolve(file.getFileName());
  }

  private void closeChannel() throws IOException {
    synchronized (OPEN) {
      OPEN.remove(file);
      channel.close();
    }
  }

  /**
   * Claims the directory of a new run, like {@link #claim(RunDirectory)}.
   *
   * @throws IllegalArgumentException also if it is not empty
   */
  public static RunLock claimEmpty(RunDirectory directory) {
    RunLock lock = claim(directory);
    try {
      RunDirectory.requireFresh(directory.root());
      return lock;
    } catch (RuntimeException notEmpty) {
      lock.close();
      throw notEmpty;
    }
  }

  /**
   * Claims a directory. Creates it if necessary, and {@link #close} then removes it if it is empty.
   *
   * @throws IllegalArgumentException if another command has claimed it
   * @throws UncheckedIOException if it cannot be written
   */
  public static RunLock claim(RunDirectory directory) {
    boolean isNew = !Files.isDirectory(directory.root());
    if (isNew) {
      RunDirectory.create(directory.root());
    }
    try {
      RunLock lock = claim(directory.root(), directory.lock());
      lock.created = isNew ? directory.root() : null;
      return lock;
    } catch (IOException fault) {
      throw unwritable(directory, fault);
    }
  }

  /**
   * Claims {@code output} through the lock file {@code file}.
   *
   * @throws IllegalArgumentException if another command has claimed it
   */
  public static RunLock claim(Path output, Path file) throws IOException {
    RunLock lock = open(file);
    // A file that has vanished was deleted by the last owner, and its lock excludes nobody.
    if (lock != null && lock.tryLock(OWNER, false) && Files.exists(file)) {
      lock.tryLock(WRITERS, true);
      return lock;
    }
    if (lock != null) {
      lock.closeChannel();
    }
    throw new IllegalArgumentException(
        output + " is in use by another command: wait for it to end, or name another output");
  }

  /**
   * Joins the writers of a cluster's run, among which the cluster chooses; null if this process is
   * one.
   */
  public static RunLock share(RunDirectory directory) {
    try {
      RunLock lock = open(directory.lock());
      if (lock != null) {
        lock.tryLock(WRITERS, true);
      }
      return lock;
    } catch (IOException fault) {
      throw unwritable(directory, fault);
    }
  }

  private static UncheckedIOException unwritable(RunDirectory directory, IOException fault) {
    return new UncheckedIOException(
        "cannot write to " + directory.root() + ": " + IoErrors.reason(fault), fault);
  }

  /** Returns true if a process is currently writing to the directory. */
  public static boolean isHeld(RunDirectory directory) {
    synchronized (OPEN) {
      try (FileChannel channel =
          OPEN.contains(realPathOf(directory.lock()))
              ? null
              : FileChannel.open(directory.lock(), StandardOpenOption.WRITE)) {
        return channel == null || channel.tryLock(WRITERS, 1, false) == null;
      } catch (IOException absentOrWithoutLocks) {
        return false;
      }
    }
  }

  /** Locks a byte until the channel is closed; returns false if a conflicting lock is held. */
  private synchronized boolean tryLock(int position, boolean isShared) {
    try {
      FileLock lock = channel.tryLock(position, 1, isShared);
      writing = isShared ? lock : writing;
      return lock != null;
    } catch (IOException noLocks) {
      return true;
    }
  }

  /** Releases the lock, and deletes the lock file unless another process writes. Idempotent. */
  @Override
  public synchronized void close() {
    if (!channel.isOpen()) {
      return;
    }
    try {
      try (Closeable closing = this::closeChannel) {
        if (writing != null) {
          writing.release();
        }
        if (tryLock(WRITERS, false)) {
          Files.deleteIfExists(file);
        }
      }
      if (created != null) {
        Files.delete(created);
      }
    } catch (IOException left) {
      // The directory has results, or a lock file is left, which is harmless.
    }
  }
}
