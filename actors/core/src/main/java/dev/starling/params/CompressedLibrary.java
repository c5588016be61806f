package dev.starling.params;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A native library stored in a jar as the entry {@code NAME.zst}, compressed with Zstandard. The
 * entry's comment is the library's length in bytes.
 *
 * <p>ND4J's library is 320 MB of C++ templates, instantiated for each data type. The instances lie
 * far beyond the 32 KiB window of a jar's own compression, so a window of 128 MiB more than halves
 * the jar.
 */
public final class CompressedLibrary {
  static final String SUFFIX = ".zst";

  private static final int LEVEL = 12;
  private static final int WINDOW_LOG = 27;
  private static final String ZSTD_DIRECTORY = "ZstdTempFolder";

  private CompressedLibrary() {}

  /** Copies a jar, compressing each entry with the file name {@code library}. Deterministic. */
  public static void compress(Path jar, String library, Path copy) throws IOException {
    try (ZipFile in = new ZipFile(jar.toFile());
        ZipOutputStream out =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
      for (ZipEntry entry : Collections.list(in.entries())) {
        boolean isLibrary = entry.getName().endsWith("/" + library);
        ZipEntry written = new ZipEntry(entry.getName() + (isLibrary ? SUFFIX : ""));
        written.setTimeLocal(entry.getTimeLocal());
        written.setComment(isLibrary ? Long.toString(entry.getSize()) : null);
        out.setLevel(isLibrary ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION);
        out.putNextEntry(written);
        try (InputStream content = in.getInputStream(entry);
            OutputStream sink = isLibrary ? compressing(currentEntry(out)) : currentEntry(out)) {
          content.transferTo(sink);
        }
      }
    }
  }

  private static OutputStream compressing(OutputStream out) throws IOException {
    return new ZstdOutputStream(out, LEVEL).setLong(WINDOW_LOG).setChecksum(true);
  }

  /** Returns a stream whose {@code close} ends the entry and leaves the jar open. */
  private static OutputStream currentEntry(ZipOutputStream jar) {
    return new FilterOutputStream(jar) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        jar.write(bytes, offset, length);
      }

      @Override
      public void close() throws IOException {
        jar.closeEntry();
      }
    };
  }

  /**
   * Decompresses a library into a subdirectory of {@code cache}, unless a file of its length is
   * there. Of processes that start together, one writes and the others wait.
   *
   * @param resource the {@code jar:} URL of the compressed entry
   * @return the library's file, in a directory named after the entry's checksum
   */
  static synchronized Path decompress(URL resource, Path cache) throws IOException {
    if (!(resource.openConnection() instanceof JarURLConnection connection)) {
      throw new IOException(resource + " is not in a jar");
    }
    ZipEntry entry = connection.getJarEntry();
    String path = entry.getName();
    String name = path.substring(path.lastIndexOf('/') + 1, path.length() - SUFFIX.length());
    Path directory = cache.resolve("%s-%08x".formatted(name, entry.getCrc()));
    Path library = directory.resolve(name);
    if (!isComplete(library, entry)) {
      Files.createDirectories(directory);
      try (FileChannel lockFile = openToWrite(directory.resolve(".lock"));
          FileLock lock = lockFile.lock()) {
        if (!isComplete(library, entry)) {
          write(connection, library);
        }
      }
    }
    return library;
  }

  private static boolean isComplete(Path library, ZipEntry entry) {
    return Long.toString(library.toFile().length()).equals(entry.getComment());
  }

  private static void write(JarURLConnection compressed, Path library) throws IOException {
    // zstd-jni loads its own native code from the temporary directory, which may be noexec.
    System.getProperties().putIfAbsent(ZSTD_DIRECTORY, library.getParent().toString());
    Path partial = library.resolveSibling(library.getFileName() + ".partial");
    try {
      try (InputStream in = new ZstdInputStream(compressed.getInputStream());
          FileChannel file = openToWrite(partial)) {
        in.transferTo(Channels.newOutputStream(file));
        file.force(true);
      }
      Files.move(partial, library, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private static FileChannel openToWrite(Path file) throws IOException {
    return FileChannel.open(
        file,
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE,
        StandardOpenOption.TRUNCATE_EXISTING);
  }
}
