package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.federation.SiteFault;
import dev.starling.platform.Daemons;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.site.Answer;
import dev.starling.site.Caller;
import dev.starling.site.LinkMessage;
import dev.starling.site.SiteCodec;
import dev.starling.site.SiteMessage;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One connection to or from a site. Each side first sends {@link SiteFoundException#PROTOCOL_NAME}
 * and its {@link LinkMessage.Hello}; a site that refuses another's link sends a failure in its
 * place. A message is its length as a big-endian int, and its bytes; a length of 0 only shows that
 * the sender is alive, and a negative one is that of a message under {@link LinkCompression}.
 *
 * <p>A connection on which nothing arrives for {@value #SILENCE_MS} ms is given up, because TCP
 * backs off for as long as an outage has lasted, and a new connection works at once. One thread may
 * receive while others send.
 */
final class SiteConnection implements AutoCloseable {
  static final int SILENCE_MS = 10_000;
  static final long KEEP_ALIVE_MS = 3_000;

  /** Covers two lost SYNs. */
  private static final int CONNECT_MS = 4_000;

  /** A JVM that has just started on a loaded machine takes long for its first handshake. */
  private static final int HANDSHAKE_MS = 30_000;

  private static final int CHUNK_BYTES = 16 << 10;
  private static final byte[] GREETING =
      SiteFoundException.PROTOCOL_NAME.getBytes(StandardCharsets.UTF_8);

  private final Socket plain;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final LinkCompression compression = new LinkCompression();
  private final Caller caller;
  private final LinkMessage.Hello hello;
  private long keptAliveNs = SystemNanoClock.INSTANCE.nanoTime();

  private SiteConnection(Socket plain, Party self, Predicate<String> admits, boolean isClient)
      throws IOException {
    this.plain = plain;
    plain.setTcpNoDelay(true);
    plain.setSoTimeout(HANDSHAKE_MS);
    SSLSocket socket = self.credentials().secure(plain, isClient);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), CHUNK_BYTES));
    caller = self.credentials().callerOf(socket);
    out.write(GREETING);
    out.flush();
    if (isClient) {
      send(self.hello());
    }
    hello = readHello(self);
    boolean isExcluded = isOfSite() && !admits.test(siteName());
    if (!isClient) {
      send(
          isExcluded
              ? new Answer.Failure(new SiteFault(SiteFault.REFUSED, PolicyRule.PEERS.key()))
              : self.hello());
    }
    if (isExcluded) {
      throw new ExcludedException(
          "this site does not link with site %s: add it to peers in site.conf, or join another site"
              .formatted(RefusedException.quote(siteName())));
    }
    requireFit(self);
    plain.setSoTimeout(SILENCE_MS);
  }

  private LinkMessage.Hello readHello(Party self) throws IOException {
    SiteMessage first =
        Arrays.equals(in.readNBytes(GREETING.length), GREETING) ? receive(() -> {}) : null;
    if (first instanceof LinkMessage.Hello other) {
      return other;
    }
    if (first instanceof Answer.Failure) {
      throw new ExcludedException(
          "the site at %s refuses a link by its rule peers: its owner must add %s to site.conf, or this site must join another"
              .formatted(
                  new HostPort(plain.getInetAddress().getHostAddress(), plain.getPort()),
                  self.name()));
    }
    throw new ProtocolException("the other side does not speak the protocol of sites");
  }

  private void requireFit(Party self) throws MisfitException {
    String other =
        hello.address().isEmpty()
            ? "a command"
            : "site %s at %s"
                .formatted(
                    RefusedException.quote(siteName()), RefusedException.quote(hello.address()));
    if (hello.protocol() != SiteCodec.PROTOCOL) {
      throw new MisfitException(
          "%s has Starling %s with site protocol %d, and this is Starling %s with protocol %d: upgrade the older one"
              .formatted(
                  other,
                  RefusedException.quote(hello.version()),
                  hello.protocol(),
                  self.version(),
                  SiteCodec.PROTOCOL),
          null);
    }
    if (!hello.cluster().equals(self.cluster())) {
      throw new MisfitException(
          "%s has the cluster name %s, not '%s': set --cluster-name"
              .formatted(other, RefusedException.quote(hello.cluster()), self.cluster()),
          null);
    }
  }

  /**
   * Takes over an accepted socket, and closes it on failure.
   *
   * @param admits whether a site of that name may have a link
   */
  static SiteConnection accept(Socket plain, Party self, Predicate<String> admits)
      throws IOException {
    try {
      return new SiteConnection(plain, self, admits, false);
    } catch (IOException fault) {
      plain.close();
      throw fault;
    }
  }

  /**
   * Connects to a site, at the first of its host's addresses that accepts.
   *
   * @throws MisfitException if something else answers there
   */
  static SiteConnection open(HostPort address, Party self) throws IOException {
    return open(address, self, any -> true);
  }

  /**
   * Connects one site to another.
   *
   * @throws ExcludedException if {@code admits} rejects the other site's name, or that site refuses
   */
  static SiteConnection open(HostPort address, Party self, Predicate<String> admits)
      throws IOException {
    Socket plain = connect(address);
    try {
      SiteConnection connection = new SiteConnection(plain, self, admits, true);
      if (!connection.isOfSite()) {
        throw new MisfitException(
            "the node at " + address + " has no certificate with the role site", null);
      }
      return connection;
    } catch (MisfitException | ExcludedException | SocketTimeoutException fault) {
      plain.close();
      throw fault;
    } catch (IOException fault) {
      plain.close();
      throw diagnosis(address, self, fault);
    }
  }

  private static Socket connect(HostPort address) throws IOException {
    IOException first = null;
    for (InetAddress each : InetAddress.getAllByName(address.host())) {
      Socket socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(each, address.port()), CONNECT_MS);
        return socket;
      } catch (IOException fault) {
        socket.close();
        first = first == null ? fault : first;
      }
    }
    throw first;
  }

  /** Explains a failed handshake. The explanation is {@code fault} itself if the cause may pass. */
  private static IOException diagnosis(HostPort address, Party self, IOException fault) {
    try {
      JoinProbe.require(address, self.credentials().credential(), CONNECT_MS);
      return new MisfitException(
          "the node at %s is not a site: a site starts with --site DIR".formatted(address), fault);
    } catch (SiteFoundException isSite) {
      return fault;
    } catch (NodeException problem) {
      boolean mayPass =
          problem.getCause() instanceof SocketTimeoutException
              || problem.getCause() instanceof ConnectException;
      return mayPass ? fault : new MisfitException(problem.getMessage(), fault);
    }
  }

  /** Returns the other side, as its certificate names it. */
  Caller caller() {
    return caller;
  }

  /** Returns whether the other side runs as a site, and has the right to. */
  boolean isOfSite() {
    return caller.isSite() && !hello.address().isEmpty();
  }

  /**
   * Returns the other site's name: that in its certificate, or without certificates its own claim.
   */
  String siteName() {
    return caller.equals(Caller.LOCAL) ? hello.name() : caller.name();
  }

  /** Returns the address at which the other site says that it accepts connections. */
  String siteAddress() {
    return hello.address();
  }

  void send(SiteMessage message) throws IOException {
    byte[] bytes = SiteCodec.encode(message);
    write(bytes, LinkCompression.suits(message, bytes.length));
  }

  private synchronized void write(byte[] message, boolean compresses) throws IOException {
    byte[] bytes = compresses ? compression.compress(message) : message;
    out.writeInt(compresses ? -bytes.length : bytes.length);
    out.write(bytes);
    out.flush();
  }

  /** Shows the other side that this one is alive, at most twice in {@value #KEEP_ALIVE_MS} ms. */
  void keepAlive() throws IOException {
    long nowNs = SystemNanoClock.INSTANCE.nanoTime();
    if (TimeUnit.NANOSECONDS.toMillis(nowNs - keptAliveNs) >= KEEP_ALIVE_MS / 2) {
      keptAliveNs = nowNs;
      write(new byte[0], false);
    }
  }

  /** Runs while a long message arrives. */
  @FunctionalInterface
  interface Progress {
    void onChunk() throws IOException;
  }

  /** Blocks until the next message has arrived. */
  SiteMessage receive(Progress progress) throws IOException {
    int length = 0;
    while (length == 0) {
      length = in.readInt();
    }
    boolean isCompressed = length < 0;
    length = Math.abs(length);
    if (length < 0 || length > SiteCodec.MAX_MESSAGE_BYTES) {
      throw new ProtocolException("a message claims " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    for (int read = 0; read < length; read += CHUNK_BYTES) {
      if (read > 0) {
        progress.onChunk();
      }
      in.readFully(bytes, read, Math.min(CHUNK_BYTES, length - read));
    }
    try {
      return SiteCodec.decode(isCompressed ? compression.decompress(bytes) : bytes);
    } catch (IllegalArgumentException malformed) {
      throw new IOException(malformed.getMessage(), malformed);
    }
  }

  /**
   * Sends a message, and returns the reply. The other side shows that it is alive while it reads
   * and works, so both may take any time.
   */
  SiteMessage call(SiteMessage message) throws IOException {
    byte[] bytes = SiteCodec.encode(message);
    // A write has no timeout, so it must not keep the read from timing out.
    Daemons.start("site-call", () -> writeOrClose(bytes));
    return receive(() -> {});
  }

  private void writeOrClose(byte[] bytes) {
    try {
      write(bytes, false);
    } catch (IOException broken) {
      close();
    }
  }

  /** Closes the TCP socket, which unlike the TLS socket never waits for a blocked writer. */
  @Override
  public void close() {
    CloseHelper.quietClose(plain);
  }
}
