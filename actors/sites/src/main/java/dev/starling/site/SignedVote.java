package dev.starling.site;

/**
 * A site's vote for a mean.
 *
 * @param meanSha256 the {@link FinalMix#sha256} of the mean
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SignedVote(String site, String meanSha256, byte[] signature) {
  static SignedVote of(Site voter, String ticketSha256, FinalMix mean) {
    String sha256 = mean.sha256();
    return new SignedVote(
        voter.name(), sha256, voter.signatures().signStatement(statement(ticketSha256, sha256)));
  }

  boolean isAuthentic(SiteSignatures signatures, String ticketSha256) {
    return signatures.isSignedBy(site, statement(ticketSha256, meanSha256), signature);
  }

  private static String statement(String ticketSha256, String meanSha256) {
    return "vote " + ticketSha256 + " " + meanSha256;
  }
}
