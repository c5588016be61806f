package dev.starling.cluster.seal;

import java.security.SecureRandom;

/**
 * The shared secret of one run's nodes: 256 random bits, generated per run and distributed only
 * over the control plane. {@link #toString()} does not reveal it.
 */
public record RunSecret(long first, long second, long third, long fourth) {
  /** Marks a run whose frames are not encrypted. */
  public static final RunSecret NONE = new RunSecret(0, 0, 0, 0);

  public static RunSecret draw() {
    SecureRandom random = new SecureRandom();
    return new RunSecret(
        random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
  }

  public boolean isNone() {
    return equals(NONE);
  }

  @Override
  public String toString() {
    return isNone() ? "no secret" : "a secret";
  }
}
