package dev.starling.cluster.aeron;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

/** Checks a media driver's liveness by the heartbeat in its CnC file and its process. Stateless. */
final class DriverLife {
  /** A driver without a heartbeat for this long is dead, even if its process exists. */
  static final long LIVENESS_MS = TimeUnit.SECONDS.toMillis(10);

  /** Heartbeat timeout if the driver's process is not found; it may only be invisible from here. */
  private static final long GONE_MS = 2_500;

  private DriverLife() {}

  /** Returns whether a live driver uses {@code directory}. */
  static boolean isAlive(Path directory) {
    return isAlive(directory, DriverClock.INSTANCE);
  }

  /**
   * Returns whether a live driver uses {@code directory}.
   *
   * @param clock the clock that the driver uses for its heartbeat
   */
  static boolean isAlive(Path directory, EpochClock clock) {
    OptionalLong beatMs = beatMs(directory);
    if (beatMs.isEmpty()) {
      return false;
    }
    // Absolute value, because the file may date from before a reboot.
    long silentMs = Math.abs(clock.time() - beatMs.getAsLong());
    return silentMs <= GONE_MS || (silentMs <= LIVENESS_MS && hasProcess(directory));
  }

  /** Returns whether {@code directory} was left behind by a dead driver. */
  static boolean isLeftover(Path directory) {
    Path embedded = directory.resolve(DriverDirectory.EMBEDDED);
    Path files = Files.exists(embedded) ? embedded : directory;
    // An unreadable CnC file is being created or removed, or is of another user or Aeron version.
    return beatMs(files).isPresent()
        ? !isAlive(files)
        : Files.notExists(files.resolve(CncFileDescriptor.CNC_FILE));
  }

  /** Returns the process id of the driver that last used {@code directory}. */
  static OptionalLong pidOf(Path directory) {
    return read(
        directory, file -> CncFileDescriptor.pid(CncFileDescriptor.createMetaDataBuffer(file)));
  }

  static boolean isProcess(long pid) {
    return ProcessHandle.of(pid).isPresent();
  }

  private static boolean hasProcess(Path directory) {
    OptionalLong pid = pidOf(directory);
    return pid.isPresent() && isProcess(pid.getAsLong());
  }

  /** Returns the driver's last heartbeat on its own clock; empty before the first heartbeat. */
  private static OptionalLong beatMs(Path directory) {
    OptionalLong beatMs = read(directory, DriverLife::beatMs);
    return beatMs.isPresent() && beatMs.getAsLong() == 0 ? OptionalLong.empty() : beatMs;
  }

  private static long beatMs(MappedByteBuffer file) {
    UnsafeBuffer head = CncFileDescriptor.createMetaDataBuffer(file);
    int version = head.getIntVolatile(CncFileDescriptor.cncVersionOffset(0));
    if (version == 0) {
      // The driver is about to start.
      return 0;
    }
    CncFileDescriptor.checkVersion(version);
    return new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(file, head))
        .consumerHeartbeatTime();
  }

  private static OptionalLong read(Path directory, ToLongFunction<MappedByteBuffer> reader) {
    File cnc = directory.resolve(CncFileDescriptor.CNC_FILE).toFile();
    if (cnc.length() < CncFileDescriptor.META_DATA_LENGTH) {
      return OptionalLong.empty();
    }
    MappedByteBuffer file = null;
    try {
      file = IoUtil.mapExistingFile(cnc, FileChannel.MapMode.READ_ONLY, "the media driver's file");
      return OptionalLong.of(reader.applyAsLong(file));
    } catch (Exception vanished) {
      // A stopping driver removes its file, and Agrona throws undeclared checked exceptions.
      return OptionalLong.empty();
    } finally {
      IoUtil.unmap(file);
    }
  }
}
