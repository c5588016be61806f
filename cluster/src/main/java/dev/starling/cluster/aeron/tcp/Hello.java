package dev.starling.cluster.aeron.tcp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * The first bytes of a connection: a magic text that ends in the protocol's version, and the
 * sender's random id.
 *
 * <p>Aeron replies to the address from which a stream first came, but a connection that is made
 * again has another source port. The receiver therefore presents each sender to Aeron under an
 * address that it derives from the id. That address lies in the discard-only prefix 100::/64 (RFC
 * 6666), so it is never the address of a UDP sender.
 */
final class Hello {
  static final int BYTES = 2 * Long.BYTES;

  private static final long MAGIC =
      ByteBuffer.wrap("STARTCP1".getBytes(StandardCharsets.US_ASCII)).getLong();
  private static final long DISCARD_PREFIX = 0x0100L << 48;
  private static final SecureRandom IDS = new SecureRandom();

  private Hello() {}

  /** Returns the hello of a new sender, ready to be read. Nobody else can guess the id. */
  static ByteBuffer draw() {
    return ByteBuffer.allocate(BYTES).putLong(MAGIC).putLong(IDS.nextLong()).flip();
  }

  /**
   * Returns the address under which Aeron knows the sender of a hello.
   *
   * @throws ProtocolException if the bytes are no hello
   */
  static InetSocketAddress senderOf(ByteBuffer hello) throws IOException {
    if (hello.getLong(0) != MAGIC) {
      throw new ProtocolException("the connection does not begin with Starling's hello");
    }
    byte[] address =
        ByteBuffer.allocate(BYTES).putLong(DISCARD_PREFIX).putLong(hello.getLong(8)).array();
    return new InetSocketAddress(InetAddress.getByAddress(address), 0);
  }

  /** Returns whether {@link #senderOf} made this address: no datagram comes from port 0. */
  static boolean isSender(InetSocketAddress address) {
    return address.getPort() == 0;
  }
}
