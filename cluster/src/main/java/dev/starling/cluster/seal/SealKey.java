package dev.starling.cluster.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The AES key and the nonces of one sender. The key is the first half of
 *
 * <pre>  HMAC-SHA256(secret of the run, "starling frames" | sender | stream | session)</pre>
 *
 * so that a frame authenticates only on the stream on which it was sent. The nonce is the frame's
 * sequence number, which a sender never repeats. Used by one thread.
 */
final class SealKey {
  private static final byte[] PURPOSE = "starling frames".getBytes(StandardCharsets.US_ASCII);
  private static final String MAC = "HmacSHA256";
  private static final int KEY_BYTES = 16;
  private static final int NONCE_BYTES = 12;

  private final SecretKeySpec key;
  private final byte[] nonce = new byte[NONCE_BYTES];
  private final ByteBuffer numbers = ByteBuffer.wrap(nonce);

  /**
   * @param sender id of the sender, unique within the run
   * @param stream Aeron stream id, chosen by the receiving lane
   * @param session Aeron session id of the publication
   */
  SealKey(RunSecret secret, long sender, int stream, int session) {
    byte[] input =
        ByteBuffer.allocate(PURPOSE.length + Long.BYTES + 2 * Integer.BYTES)
            .put(PURPOSE)
            .putLong(sender)
            .putInt(stream)
            .putInt(session)
            .array();
    key = new SecretKeySpec(Arrays.copyOf(mac(secret, input), KEY_BYTES), "AES");
  }

  private static byte[] mac(RunSecret secret, byte[] input) {
    byte[] bytes =
        ByteBuffer.allocate(4 * Long.BYTES)
            .putLong(secret.first())
            .putLong(secret.second())
            .putLong(secret.third())
            .putLong(secret.fourth())
            .array();
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(new SecretKeySpec(bytes, MAC));
      return mac.doFinal(input);
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("every JDK has " + MAC, absent);
    }
  }

  SecretKeySpec key() {
    return key;
  }

  /** Returns the GCM parameters for a frame. The JDK copies the nonce, so the array is reused. */
  GCMParameterSpec nonceOf(long number) {
    numbers.putLong(0, number);
    return new GCMParameterSpec(SealLayout.TAG_BYTES * Byte.SIZE, nonce);
  }
}
