package dev.starling.data.text;

import io.airlift.compress.zstd.ZstdInputStream;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/**
 * The compression of a written file. Each of these formats allows streams to be concatenated, so
 * threads can compress the pieces of one file independently, as bgzip and pbzip2 do.
 */
public enum OutputCodec {
  GZIP(".gz"),
  BZIP2(".bz2"),
  XZ(".xz"),
  ZSTD(".zst"),
  NONE("");

  /** Its dictionary of 1 MiB covers a piece. The default preset needs 94 MiB per thread. */
  private static final int XZ_PRESET = 1;

  private final String extension;

  OutputCodec(String extension) {
    this.extension = extension;
  }

  /** Returns the codec that a file's extension names, in any case. */
  public static OutputCodec of(Path file) {
    String name = file.toString().toLowerCase(Locale.ROOT);
    return Stream.of(values())
        .filter(codec -> name.endsWith(codec.extension))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the first {@code length} bytes as one complete stream. */
  public byte[] compress(byte[] plain, int length) {
    if (this == NONE) {
      return Arrays.copyOf(plain, length);
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = compressing(packed)) {
      out.write(plain, 0, length);
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
    return packed.toByteArray();
  }

  /** Opens the decompressed content of a written file. */
  public static InputStream open(Path file) throws IOException {
    return of(file) == ZSTD ? new ZstdInputStream(DataFile.open(file)) : DataFile.open(file);
  }

  private OutputStream compressing(OutputStream out) throws IOException {
    return switch (this) {
      case GZIP -> new GZIPOutputStream(out);
      case BZIP2 -> new BZip2CompressorOutputStream(out);
      case XZ -> new XZOutputStream(out, new LZMA2Options(XZ_PRESET));
      case ZSTD -> new ZstdOutputStream(out);
      case NONE -> out;
    };
  }
}
