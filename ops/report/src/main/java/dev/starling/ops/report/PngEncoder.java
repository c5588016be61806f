package dev.starling.ops.report;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Encodes an image as PNG with 8-bit RGB and unfiltered rows. ImageIO's writer passes each sample
 * through several general loops, which are slow in a JVM that draws only a few plots. Stateless.
 */
final class PngEncoder {
  private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};

  /** The end of IHDR: 8 bits per sample, RGB, deflate, the standard filters, no interlacing. */
  private static final byte[] FORMAT = {8, 2, 0, 0, 0};

  /** The highest level at which zlib skips over a long match, such as the background. */
  private static final int LEVEL = 3;

  private PngEncoder() {}

  /** Encodes an image of {@link BufferedImage#TYPE_INT_RGB}. */
  static byte[] encode(BufferedImage image) {
    ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES + FORMAT.length);
    header.putInt(image.getWidth()).putInt(image.getHeight()).put(FORMAT);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(SIGNATURE);
    file.writeBytes(chunk("IHDR", header.array()));
    file.writeBytes(chunk("IDAT", deflatedRows(image)));
    file.writeBytes(chunk("IEND", new byte[0]));
    return file.toByteArray();
  }

  private static byte[] deflatedRows(BufferedImage image) {
    int[] pixels = new int[image.getWidth()];
    int[] above = new int[pixels.length];
    byte[] row = new byte[1 + 3 * pixels.length];
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(LEVEL);
    try (DeflaterOutputStream rows = new DeflaterOutputStream(bytes, deflater)) {
      for (int y = 0; y < image.getHeight(); y++) {
        image.getRaster().getDataElements(0, y, pixels.length, 1, pixels);
        unpack(pixels, above, row);
        rows.write(row);
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } finally {
      deflater.end();
    }
    return bytes.toByteArray();
  }

  /**
   * Changes {@code row} and {@code above} where the pixels differ from those above, as few do.
   * Leaves the row's first byte, its filter type, at 0.
   */
  private static void unpack(int[] pixels, int[] above, byte[] row) {
    int end = pixels.length;
    for (int x = 0, equal; (equal = Arrays.mismatch(pixels, x, end, above, x, end)) >= 0; x++) {
      x += equal;
      above[x] = pixels[x];
      row[3 * x + 1] = (byte) (pixels[x] >> 16);
      row[3 * x + 2] = (byte) (pixels[x] >> 8);
      row[3 * x + 3] = (byte) pixels[x];
    }
  }

  private static byte[] chunk(String type, byte[] data) {
    ByteBuffer chunk = ByteBuffer.allocate(3 * Integer.BYTES + data.length);
    chunk.putInt(data.length).put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
    CRC32 checksum = new CRC32();
    checksum.update(chunk.array(), Integer.BYTES, type.length() + data.length);
    return chunk.putInt((int) checksum.getValue()).array();
  }
}
