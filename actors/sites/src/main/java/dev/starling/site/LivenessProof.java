package dev.starling.site;

import java.util.List;

/** A site's signed statement that it took part in a run after these nonces had been drawn. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LivenessProof(String site, List<Long> nonces, byte[] signature) {
  static LivenessProof of(Site signer, String ticketSha256, List<Long> nonces) {
    return new LivenessProof(
        signer.name(), nonces, signer.signatures().signStatement(statement(ticketSha256, nonces)));
  }

  boolean isAuthentic(SiteSignatures signatures, String ticketSha256) {
    return signatures.isSignedBy(site, statement(ticketSha256, nonces), signature);
  }

  private static String statement(String ticketSha256, List<Long> nonces) {
    return "alive " + ticketSha256 + " " + nonces;
  }
}
