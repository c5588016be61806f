package dev.starling.site;

import java.util.List;

/** The messages that set up connections, and by which sites find each other. */
public sealed interface LinkMessage extends SiteMessage {
  /**
   * The first message in each direction. Its form must stay the same in every protocol.
   *
   * @param protocol the sender's {@link SiteCodec#PROTOCOL}
   * @param version the sender's release, such as {@code 0.7.0}
   * @param name the sender's name, which counts only if there are no certificates
   * @param address at which the sender accepts connections; empty unless it is a site
   */
  record Hello(int protocol, String version, String cluster, String name, String address)
      implements LinkMessage {}

  /** Keeps a connection open, and lists the sender's links that it has not listed there yet. */
  record Presence(List<String> addresses) implements LinkMessage {}

  /** Says that the sending site shuts down. The receiver acknowledges it by hanging up. */
  record Goodbye() implements LinkMessage {}

  /** Asks a site to connect to the address in the sender's {@link Hello}. */
  record CallBack() implements LinkMessage {}

  /** Answers a {@link CallBack}; a site without room for a link sends a failure instead. */
  record CalledBack(boolean isReached) implements LinkMessage {}
}
