package dev.starling.site;

import java.util.Set;

/** The port through which a site reaches other sites. No method may block. */
public interface SiteNetwork {
  /**
   * Sends a message to the site whose certificate has that name, confidentially. Any message may be
   * lost, but those that arrive must arrive in order.
   */
  void send(String site, RunMessage message);

  /** Returns the names of the other sites to which this one has a connection. */
  Set<String> connected();

  /** Starts trying to reach a site at {@code HOST:PORT}. */
  void connect(String address);
}
