package dev.starling.data.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

/** Decompresses gzip, bzip2 and xz, which are recognized by their magic numbers. Stateless. */
public final class Compression {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int MAGIC_BYTES = 10;
  private static final String GZIP = "\u001F\u008B";
  private static final String XZ = "\u00FD7zXZ\0";

  /** Includes the magic number of the first block or of the end, since text may start with BZh. */
  private static final Pattern BZIP2 = Pattern.compile("BZh[1-9](1AY&SY|\u0017rE8P\u0090)");

  private static final Pattern EXTENSION = Pattern.compile("(?i)\\.(gz|bz2|xz)$");

  private Compression() {}

  /** Returns a file name without the extension of a compression: a.csv for a.csv.xz. */
  public static String withoutExtension(String fileName) {
    return EXTENSION.matcher(fileName).replaceFirst("");
  }

  /** Wraps {@code raw}, decompressing all its concatenated streams if it is compressed. */
  static InputStream decompressed(InputStream raw) throws IOException {
    BufferedInputStream in = new BufferedInputStream(raw, BUFFER_BYTES);
    in.mark(MAGIC_BYTES);
    String magic = new String(in.readNBytes(MAGIC_BYTES), StandardCharsets.ISO_8859_1);
    in.reset();
    if (magic.startsWith(GZIP)) {
      return new GZIPInputStream(in, BUFFER_BYTES);
    }
    if (BZIP2.matcher(magic).matches()) {
      return new BZip2CompressorInputStream(in, true);
    }
    if (magic.startsWith(XZ)) {
      // The header names the size of the dictionary, which is allocated at once.
      long limitKibibytes = Runtime.getRuntime().maxMemory() / 2 / 1024;
      return new XZInputStream(in, (int) Math.min(Integer.MAX_VALUE, limitKibibytes));
    }
    return in;
  }
}
