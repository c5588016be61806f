package dev.starling.site;

/** The port that checks a submitter's signature on a ticket, the signed form of a request. */
@FunctionalInterface
public interface TicketVerifier {
  /**
   * @param payload the request, as {@link SiteCodec#write} encodes it
   */
  record Verified(String submitter, byte[] payload) {}

  /**
   * Returns the content of a ticket. Must be thread-safe.
   *
   * @throws dev.starling.policy.RefusedException unless a submitter of the site's authority signed
   *     the ticket
   */
  Verified verify(byte[] ticket);
}
