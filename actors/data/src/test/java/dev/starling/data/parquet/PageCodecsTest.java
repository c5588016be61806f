package dev.starling.data.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.airlift.compress.Compressor;
import io.airlift.compress.lz4.Lz4Compressor;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.zstd.ZstdCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PageCodecsTest {
  private static final byte[] PAGE = "1.5,red;".repeat(100).getBytes(StandardCharsets.UTF_8);

  @ParameterizedTest
  @EnumSource(names = {"SNAPPY", "ZSTD", "LZ4_RAW", "GZIP"})
  void shouldExpandAPageOnlyToItsStatedSize(CompressionCodecName codec) throws IOException {
    byte[] compressed = compressed(codec);

    assertThat(expanded(codec, compressed, PAGE.length)).isEqualTo(PAGE);
    assertThatThrownBy(() -> expanded(codec, compressed, PAGE.length + 1))
        .isInstanceOf(IOException.class);
  }

  /** The frame is from {@code zstd --ultra -22} on a pipe, and states a window of 128 MiB. */
  @Test
  void shouldExpandZstandardOfTheHighestLevel() throws IOException {
    byte[] frame =
        HexFormat.of().parseHex("28b52ffd048885000048312e352c7265643b3101001457f708f53f1108");

    assertThat(expanded(CompressionCodecName.ZSTD, frame, PAGE.length)).isEqualTo(PAGE);
  }

  private static byte[] expanded(CompressionCodecName codec, byte[] page, int bytes)
      throws IOException {
    return new PageCodecs()
        .getDecompressor(codec)
        .decompress(BytesInput.from(page), bytes)
        .toInputStream()
        .readNBytes(bytes);
  }

  private static byte[] compressed(CompressionCodecName codec) throws IOException {
    return switch (codec) {
      case SNAPPY -> block(new SnappyCompressor());
      case ZSTD -> block(new ZstdCompressor());
      case LZ4_RAW -> block(new Lz4Compressor());
      default -> gzip();
    };
  }

  private static byte[] block(Compressor codec) {
    byte[] block = new byte[codec.maxCompressedLength(PAGE.length)];
    return Arrays.copyOf(block, codec.compress(PAGE, 0, PAGE.length, block, 0, block.length));
  }

  private static byte[] gzip() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(PAGE);
    }
    return bytes.toByteArray();
  }
}
