package dev.starling.data.text;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.MissingDataException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZIOException;

/** Opens files and pipes that may be compressed; see {@link Compression} and {@link Pipes}. */
public final class DataFile {
  private DataFile() {}

  public static InputStream open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new DataException(file + " is a folder; expected a file");
    }
    if (Pipes.isGone(file)) {
      throw new DataException(
          file + " was a pipe of another command, and its data are gone; name a file instead");
    }
    if (!Files.exists(file)) {
      throw new MissingDataException(file);
    }
    InputStream raw = Pipes.isPipe(file) ? Pipes.open(file) : Files.newInputStream(file);
    try {
      return unzipped(raw);
    } catch (IOException error) {
      raw.close();
      throw error;
    }
  }

  /** Returns up to {@code bytes} from the start of a file, after decompression. */
  public static byte[] head(Path file, int bytes) {
    try (InputStream in = open(file)) {
      return in.readNBytes(bytes);
    } catch (IOException error) {
      throw unreadable(file.toString(), error);
    }
  }

  /** Returns the entries of a folder, sorted by their paths. */
  public static List<Path> list(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException error) {
      throw unreadable(folder.toString(), error);
    }
  }

  /** Wraps {@code raw}, decompressing it if necessary. The caller closes the returned stream. */
  public static InputStream unzipped(InputStream raw) throws IOException {
    return Compression.decompressed(raw);
  }

  /** Returns an exception that explains in one line why {@code name} could not be read. */
  public static DataException unreadable(String name, IOException cause) {
    if (cause instanceof EOFException) {
      return new DataException(name + " is truncated: it ends in the middle of its data", cause);
    }
    if (cause instanceof ZipException) {
      return new DataException(name + " is damaged: not valid gzip", cause);
    }
    if (cause instanceof MemoryLimitException limit) {
      return HeapFullException.of(
          name + ": decompressing it", 2048L * limit.getMemoryNeeded(), null);
    }
    if (cause instanceof XZIOException) {
      return new DataException(name + " is damaged: not valid xz", cause);
    }
    return new DataException(name + " cannot be read: " + cause, cause);
  }
}
