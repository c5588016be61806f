package dev.starling.data.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/**
 * Makes pipes readable more than once, as the readers' passes require. The first read copies a pipe
 * to a temporary file that has no name, so that the copy ends with the process at the latest.
 * Thread-safe.
 */
public final class Pipes {
  // S_IFMT and S_IFIFO of stat(2).
  private static final int TYPE_BITS = 0xF000;
  private static final int FIFO = 0x1000;

  private static final Map<Path, FileChannel> COPIES = new ConcurrentHashMap<>();

  private Pipes() {}

  /** Returns whether {@code file} is a named pipe, or leads to a pipe as /dev/stdin may. */
  public static boolean isPipe(Path file) {
    try {
      return ((Integer) Files.getAttribute(file, "unix:mode") & TYPE_BITS) == FIFO;
    } catch (IOException | UnsupportedOperationException noPipe) {
      return false;
    }
  }

  /**
   * Returns whether {@code file} names a descriptor that another process had, as a stored run does
   * that read {@code <(command)}. In this JVM that number is free or belongs to a library.
   */
  static boolean isGone(Path file) throws IOException {
    return file.startsWith("/dev/fd")
        && (!Files.exists(file)
            || (Files.isSymbolicLink(file)
                && Files.readSymbolicLink(file).toString().endsWith(".jar")));
  }

  /** Deletes the copy of a pipe, if there is one, so that the next run reads the pipe anew. */
  public static void release(Path pipe) {
    FileChannel copy = COPIES.remove(pipe.toAbsolutePath());
    CloseHelper.close(copy);
  }

  /** Deletes the copies of all pipes, which nothing may be reading. */
  public static void releaseAll() {
    COPIES.keySet().forEach(Pipes::release);
  }

  /** Opens the content of a pipe from its start. The first call blocks until the pipe ends. */
  static InputStream open(Path pipe) throws IOException {
    try {
      return new CopyStream(COPIES.computeIfAbsent(pipe.toAbsolutePath(), Pipes::copy));
    } catch (UncheckedIOException error) {
      throw error.getCause();
    }
  }

  /** Opens a file that only its owner may read, and that is deleted when it is closed. */
  public static FileChannel temporaryFile() throws IOException {
    return FileChannel.open(
        Files.createTempFile(SpillDirectory.get(), "starling-data", ""),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  private static FileChannel copy(Path pipe) {
    try (InputStream in = Files.newInputStream(pipe)) {
      FileChannel copy = temporaryFile();
      try {
        in.transferTo(Channels.newOutputStream(copy));
        return copy;
      } catch (IOException error) {
        copy.close();
        throw new IOException(
            "copying it to " + SpillDirectory.get() + " failed: " + error.getMessage(), error);
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Reads a shared channel at a position of its own, and leaves the channel open. */
  private static final class CopyStream extends InputStream {
    private final FileChannel copy;
    private long position;

    CopyStream(FileChannel copy) {
      this.copy = copy;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = copy.read(ByteBuffer.wrap(buffer, offset, length), position);
      position += Math.max(0, count);
      return count;
    }

    /** GZIPInputStream asks this to find out whether another member follows. */
    @Override
    public int available() throws IOException {
      return (int) Math.min(Integer.MAX_VALUE, copy.size() - position);
    }
  }
}
