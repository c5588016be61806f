package dev.starling.site;

/**
 * The port that signs a site's statements, so that other sites can pass them on but not forge them.
 * Without certificates, signatures are empty and prove nothing. Must be thread-safe.
 */
public interface SiteSignatures {
  /** Returns this site's signature. */
  byte[] signStatement(String statement);

  /** Returns whether a certificate with that name and the role site has made the signature. */
  boolean isSignedBy(String site, String statement, byte[] signature);
}
