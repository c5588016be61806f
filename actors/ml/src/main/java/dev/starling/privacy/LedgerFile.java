package dev.starling.privacy;

import dev.starling.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A ledger's lines in a file. Each operation locks and reads the file, so processes that share a
 * ledger cannot overspend together. Thread-safe.
 */
final class LedgerFile implements LedgerStore {
  /** File locks exclude other processes, but throw if two threads of one process meet. */
  private static final Object IN_PROCESS = new Object();

  private final Path file;

  LedgerFile(Path file) {
    this.file = file.toAbsolutePath();
  }

  @Override
  public List<String> lines() {
    synchronized (IN_PROCESS) {
      // Files.notExists is false if the answer is unknown, so an unreadable ledger is not empty.
      if (Files.notExists(file)) {
        return List.of();
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        channel.lock(0, Long.MAX_VALUE, true);
        return split(completeLines(channel));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read the privacy ledger " + file + ": " + e, e);
      }
    }
  }

  @Override
  public void append(Function<List<String>, Optional<String>> next) {
    synchronized (IN_PROCESS) {
      try (FileChannel channel = openForWriting()) {
        channel.lock();
        ByteBuffer lines = completeLines(channel);
        int end = lines.remaining();
        Optional<String> text = next.apply(split(lines));
        if (text.isEmpty()) {
          return;
        }
        channel.truncate(end).position(end);
        String separator = end > 0 && lines.get(end - 1) != '\n' ? "\n" : "";
        ByteBuffer line = StandardCharsets.UTF_8.encode(separator + text.get() + "\n");
        while (line.hasRemaining()) {
          channel.write(line);
        }
        channel.force(true);
        if (end == 0) {
          Platform.current().force(file.getParent());
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write the privacy ledger " + file + ": " + e, e);
      }
    }
  }

  private FileChannel openForWriting() throws IOException {
    Files.createDirectories(file.getParent());
    return FileChannel.open(
        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /**
   * Reads the file without a torn last line. The write of such a line never returned, so nothing
   * was released for it. A last line that lacks only its newline, as an editor may leave it,
   * counts.
   */
  private static ByteBuffer completeLines(FileChannel channel) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(channel.size()));
    int read = 0;
    while (bytes.hasRemaining() && read >= 0) {
      read = channel.read(bytes);
    }
    int end = bytes.position();
    while (end > 0 && bytes.get(end - 1) != '\n' && bytes.get(end - 1) != '}') {
      end--;
    }
    return bytes.position(0).limit(end);
  }

  private static List<String> split(ByteBuffer bytes) {
    return StandardCharsets.UTF_8.decode(bytes).toString().lines().toList();
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
