package dev.starling.data.parquet;

import io.airlift.compress.Decompressor;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.airlift.compress.zstd.ZstdDecompressor;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/** Decompresses pages in Java; parquet-java's own codecs need Hadoop or native libraries. */
final class PageCodecs implements CompressionCodecFactory {
  private static final int ZSTD_FLAGS_AT = 4;
  private static final int ZSTD_WINDOW_AT = 5;

  /** The flag of a frame that states no window size. */
  private static final int ZSTD_SINGLE_SEGMENT = 0x20;

  static boolean supports(CompressionCodecName codec) {
    return switch (codec) {
      case UNCOMPRESSED, SNAPPY, GZIP, ZSTD, LZ4_RAW -> true;
      default -> false;
    };
  }

  @Override
  public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
    return new BytesInputDecompressor() {
      @Override
      public BytesInput decompress(BytesInput page, int bytes) throws IOException {
        if (codec == CompressionCodecName.UNCOMPRESSED) {
          return page;
        }
        byte[] plain = new byte[bytes];
        byte[] packed = new byte[Math.toIntExact(page.size())];
        new DataInputStream(page.toInputStream()).readFully(packed);
        if (bytes > 0 && expand(codec, packed, plain) != bytes) {
          throw new IOException("a page is shorter than its header states");
        }
        return BytesInput.from(plain);
      }

      @Override
      public void decompress(ByteBuffer page, int pageBytes, ByteBuffer plain, int bytes) {
        throw new UnsupportedOperationException("pages are read on the heap");
      }

      @Override
      public void release() {}
    };
  }

  private static int expand(CompressionCodecName codec, byte[] page, byte[] plain)
      throws IOException {
    return switch (codec) {
      case SNAPPY -> block(new SnappyDecompressor(), page, plain);
      case ZSTD -> block(new ZstdDecompressor(), withoutWindow(page), plain);
      case LZ4_RAW -> block(new Lz4Decompressor(), page, plain);
      case GZIP -> gzip(page, plain);
      default -> throw new IOException("unsupported codec " + codec);
    };
  }

  /**
   * Clears the window size in the header of a Zstandard frame (RFC 8878, 3.1.1.1). Aircompressor
   * refuses more than 8 MiB, which streaming writers such as Spark state from level 20 on, although
   * it needs no window to expand a whole page. No checksum of the frame covers its header.
   */
  private static byte[] withoutWindow(byte[] page) {
    if (page.length > ZSTD_WINDOW_AT && (page[ZSTD_FLAGS_AT] & ZSTD_SINGLE_SEGMENT) == 0) {
      page[ZSTD_WINDOW_AT] = 0;
    }
    return page;
  }

  private static int block(Decompressor codec, byte[] page, byte[] plain) {
    return codec.decompress(page, 0, page.length, plain, 0, plain.length);
  }

  private static int gzip(byte[] page, byte[] plain) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(page))) {
      int bytes = in.readNBytes(plain, 0, plain.length);
      return in.read() < 0 ? bytes : -1; // Reaching the end verifies the checksum.
    }
  }

  @Override
  public BytesInputCompressor getCompressor(CompressionCodecName codec) {
    throw new UnsupportedOperationException("Parquet files are only read");
  }

  @Override
  public void release() {}
}
