package dev.starling.site;

import dev.starling.federation.AddedKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Stores a site's records as JSON objects whose first key is the format version. Stateless. */
final class RecordFiles {
  static final int FORMAT = 1;

  private static final byte[] PREFIX =
      ("{\"format\":" + FORMAT + ",").getBytes(StandardCharsets.UTF_8);

  private RecordFiles() {}

  /**
   * @param format 0 if the key is absent, as in most files of Starling 0.4, which have format 1
   */
  record Version(@AddedKey int format) {}

  /** Replaces a file with a record that has at least one component. */
  static void write(SiteDisk disk, String file, Record value) {
    byte[] json = SiteCodec.write(value);
    ByteBuffer bytes = ByteBuffer.allocate(PREFIX.length + json.length - 1);
    disk.write(file, bytes.put(PREFIX).put(json, 1, json.length - 1).array());
  }

  /**
   * Returns the record in a file; empty if there is no such file.
   *
   * @throws UnusableFileException if the file is malformed or has another format
   */
  static <T> Optional<T> read(SiteDisk disk, String file, Class<T> type) {
    return disk.read(file)
        .map(json -> {
          int format = parse(file, json, Version.class).format();
          if (format != 0 && format != FORMAT) {
            throw UnusableFileException.ofFormat(file, format, FORMAT);
          }
          return parse(file, json, type);
        });
  }

  private static <T> T parse(String file, byte[] json, Class<T> type) {
    try {
      return SiteCodec.read(json, type);
    } catch (IllegalArgumentException malformed) {
      throw UnusableFileException.damaged(file, "it is incomplete or malformed", malformed);
    }
  }
}
