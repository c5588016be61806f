package dev.starling.cluster.site;

import dev.starling.site.RunMessage;
import dev.starling.site.SiteMessage;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses the frequent small messages of one connection as one DEFLATE stream, since each is
 * much like the one before. They hold only what every peer of the run is sent, so a peer learns
 * nothing from their lengths on other links. One thread may compress while another decompresses.
 */
final class LinkCompression {
  /** Larger messages are mostly parameters, which do not compress. */
  static final int MAX_BYTES = 4096;

  private final Inflater inflater = new Inflater();

  /** Null until it is needed, because it takes 256 kB. */
  private Deflater deflater;

  static boolean suits(SiteMessage message, int bytes) {
    return bytes <= MAX_BYTES
        && (message instanceof RunMessage.Heartbeat
            || message instanceof RunMessage.Push
            || message instanceof RunMessage.Receipt);
  }

  byte[] compress(byte[] message) {
    deflater = deflater == null ? new Deflater() : deflater;
    deflater.setInput(message);
    byte[] room = new byte[2 * MAX_BYTES];
    return Arrays.copyOf(room, deflater.deflate(room, 0, room.length, Deflater.SYNC_FLUSH));
  }

  byte[] decompress(byte[] compressed) throws ProtocolException {
    inflater.setInput(compressed);
    byte[] room = new byte[MAX_BYTES + 1];
    try {
      int bytes = inflater.inflate(room);
      if (bytes > MAX_BYTES) {
        throw new ProtocolException("a compressed message exceeds " + MAX_BYTES + " bytes");
      }
      return Arrays.copyOf(room, bytes);
    } catch (DataFormatException malformed) {
      throw new ProtocolException("a compressed message is malformed: " + malformed.getMessage());
    }
  }
}
