package dev.starling.rundir;

import dev.starling.saved.FileFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Shows other processes that this one writes into the directory of a run. The system lets go of it
 * when the process ends, however it ends: a file that is left behind means nothing. Two can have it
 * at once, since a process may take over the run that another follows. Where the file system knows
 * no locks, nobody has it. Used by one thread.
 */
public final class RunLock implements AutoCloseable {
  private final Path file;
  private final FileChannel channel;

  private RunLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Takes it.
   *
   * @throws UncheckedIOException when its file cannot be made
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
      throw new UncheckedIOException("cannot write " + file + ": " + FileFault.words(fault), fault);
    }
  }

  /** Whether a process writes into this directory now. */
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
   * @return false when somebody else has it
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

  /** Lets go of it, and takes its file away unless another process has it. */
  @Override
  public void close() {
    try {
      channel.close();
      if (!isHeld(file)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException left) {
      // The file means nothing without a process that holds it.
    }
  }
}
