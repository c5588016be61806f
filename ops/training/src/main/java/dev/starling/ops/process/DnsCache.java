package dev.starling.ops.process;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache, which Akka follows too. By default the JVM keeps an address for 30
 * s and a failed lookup for 10 s, and a node would miss a pod that returns under its name for that
 * long. {@code -Dsun.net.inetaddr.ttl} overrides the limit for successful lookups, and {@code
 * -Dsun.net.inetaddr.negative.ttl} for failed ones.
 */
public final class DnsCache {
  private static final String TTL = "networkaddress.cache.ttl";
  private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";
  private static final String JDK_NEGATIVE_TTL_SECONDS = "10";
  private static final String TTL_SECONDS = "2";

  private DnsCache() {}

  /** Sets both TTLs unless the user has; takes effect only before the JVM's first lookup. */
  public static void shorten() {
    if (Security.getProperty(TTL) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
      Security.setProperty(TTL, TTL_SECONDS);
    }
    if (JDK_NEGATIVE_TTL_SECONDS.equals(Security.getProperty(NEGATIVE_TTL))) {
      Security.setProperty(
          NEGATIVE_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", TTL_SECONDS));
    }
  }
}
