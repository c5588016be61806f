package dev.starling.cluster.joining;

import dev.starling.cluster.NodeException;

/** Thrown when a node of a cluster is expected at an address, and a site answers there. */
public final class SiteFoundException extends NodeException {
  /** A site's application protocol in a TLS handshake (ALPN), and the first bytes that it sends. */
  public static final String PROTOCOL_NAME = "starling-site";

  private static final long serialVersionUID = 1L;

  SiteFoundException(String node) {
    super(
        "the node at "
            + node
            + " is a site, which works with other sites only: submit with starling train --sites,"
            + " or join it with starling node --site",
        null);
  }
}
