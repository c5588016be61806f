package dev.starling.cluster.admission;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/**
 * A request to stop a site or a run. A site refuses a request that is too old, or whose id its
 * audit log holds already.
 *
 * @param runId the run to stop; "" to stop the site that signed the request
 * @param id random
 * @param signedMs time of signing, in milliseconds since the epoch
 */
public record StopRequest(String runId, String id, long signedMs) {
  static final String PURPOSE = "stop";

  /** Largest difference between the time of signing and the site's clock. */
  static final Duration VALIDITY = Duration.ofMinutes(10);

  /** Returns a signed request that stops the signer's own site. */
  public static byte[] ofSite(Credentials signer, long nowMs) {
    return ofRun("", signer, nowMs);
  }

  /** Returns a signed request that stops a run. */
  public static byte[] ofRun(String runId, Credentials signer, long nowMs) {
    return signer.sign(
        PURPOSE,
        Fields.join(
            runId.getBytes(StandardCharsets.UTF_8),
            UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8),
            ByteBuffer.allocate(Long.BYTES).putLong(nowMs).array()));
  }

  static StopRequest decode(byte[] payload) {
    byte[][] fields = Fields.split(payload, 3);
    if (fields[2].length != Long.BYTES) {
      throw Fields.malformed();
    }
    return new StopRequest(
        new String(fields[0], StandardCharsets.UTF_8),
        new String(fields[1], StandardCharsets.UTF_8),
        ByteBuffer.wrap(fields[2]).getLong());
  }

  boolean isFreshAt(long nowMs) {
    return signedMs >= nowMs - VALIDITY.toMillis() && signedMs <= nowMs + VALIDITY.toMillis();
  }
}
