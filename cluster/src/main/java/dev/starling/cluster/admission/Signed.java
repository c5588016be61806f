package dev.starling.cluster.admission;

import dev.starling.cluster.tls.Role;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A message whose signature has been verified.
 *
 * @param name the signer's name, or {@value Credentials#LOCAL} in a cluster without certificates
 * @param role the signer's role; null in a cluster without certificates
 * @param id random; the same in every copy of the message
 * @param signedMs time of signing by the signer's clock, in milliseconds since the epoch
 * @param certificate the signer's certificate; empty in a cluster without certificates
 */
public record Signed(
    String name,
    Role role,
    byte[] payload,
    String id,
    long signedMs,
    Optional<X509Certificate> certificate) {

  /** Returns whether the signer may act in a role. Without certificates, anyone may. */
  public boolean hasRole(Role required) {
    return certificate.isEmpty() || role == required;
  }
}
