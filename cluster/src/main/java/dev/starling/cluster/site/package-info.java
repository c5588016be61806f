/**
 * Runs the protocol of {@link dev.starling.site} in real time, over one TCP port per site.
 *
 * <p>Sites use neither Akka nor Aeron. Akka Cluster needs a majority, and removes a member that was
 * silent for seconds; Akka's remoting needs a connection back to every client; and both tie all
 * parties to one build. A site's models are small, and TLS on an ordinary socket carries them.
 *
 * <p>Every connection is mutual TLS, on loopback also with a token. A site sends on the connection
 * that it has opened to a peer, and answers a command on the command's connection.
 *
 * <p>A site reopens a connection when it fails, with back-off. A connection on which nothing has
 * arrived for 10 s is replaced. TCP would back off for as long as the outage has lasted, whereas a
 * new connection works at once.
 *
 * <p>Messages are dropped while a link has no connection, and the protocol tolerates the loss of
 * any message between sites. A command may repeat any question. Models travel as pushes or, with
 * {@code tabular}, as exchanges, in slices so small that a heartbeat never waits long behind one.
 *
 * <p>The protocol runs on one thread, with two worker threads for slow tasks such as reading a
 * table.
 */
package dev.starling.cluster.site;
