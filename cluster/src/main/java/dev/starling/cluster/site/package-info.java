/**
 * Runs the protocol of {@link dev.starling.site} in real time, over one TCP port per site.
 *
 * <p>Sites use neither Akka nor Aeron. Akka Cluster needs a majority, and removes a member that was
 * silent for seconds; Akka's remoting needs a connection back to every client; and both tie all
 * parties to one build. A site's models are small, and TLS on an ordinary socket carries them.
 *
 * <p>Every connection is mutual TLS, unless all parties are on loopback. A site sends on the
 * connection that it has opened to a peer, and answers a command on the command's connection.
 */
package dev.starling.cluster.site;
