package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.federation.SiteFault;
import dev.starling.platform.Daemons;
import dev.starling.policy.RefusedException;
import dev.starling.site.Answer;
import dev.starling.site.LinkMessage;
import dev.starling.site.Question;
import dev.starling.site.RunMessage;
import dev.starling.site.SiteMessage;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts a site's connections, and serves each on a thread of its own. Thread-safe. */
final class SiteListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SiteListener.class);

  /** Connections that have not shown a certificate yet; the oldest gives way to a new one. */
  private static final int MAX_HANDSHAKES = 64;

  private static final int MAX_CONNECTIONS = 4 * SiteLinks.MAX_SITES;

  private final ServerSocket server;
  private final Party self;
  private final SiteLinks links;
  private final SiteLoop loop;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final BlockingQueue<Socket> handshakes = new ArrayBlockingQueue<>(MAX_HANDSHAKES);

  SiteListener(ServerSocket server, Party self, SiteLinks links, SiteLoop loop) {
    this.server = server;
    this.self = self;
    this.links = links;
    this.loop = loop;
    Daemons.start("site-listener", this::listen);
  }

  private void listen() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        if (sockets.size() >= MAX_CONNECTIONS) {
          socket.close();
          continue;
        }
        while (!handshakes.offer(socket)) {
          CloseHelper.quietClose(handshakes.poll());
        }
        sockets.add(socket);
        if (server.isClosed()) {
          // A blocked accept can still return a socket, which close() has missed. Its handshake
          // would make the other site list this one again after the goodbye.
          socket.close();
          return;
        }
        Daemons.start("site-connection", () -> serve(socket));
      } catch (IOException fault) {
        LOG.debug("cannot accept a connection", fault);
      }
    }
  }

  private void serve(Socket socket) {
    try (SiteConnection connection = SiteConnection.accept(socket, self, links.filter()::admits)) {
      handshakes.remove(socket);
      if (connection.isOfSite()) {
        links.connect(connection.siteAddress());
      }
      while (!server.isClosed()) {
        handle(connection, connection.receive(() -> onChunk(connection)));
        connection.keepAlive();
      }
    } catch (IOException ended) {
      // The other side has seen the cause too, and tells its user.
      LOG.debug("a connection from {} has ended", socket.getRemoteSocketAddress(), ended);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      handshakes.remove(socket);
      sockets.remove(socket);
    }
  }

  private void onChunk(SiteConnection connection) throws IOException {
    connection.keepAlive();
    if (connection.isOfSite()) {
      loop.offer(protocol -> protocol.onTraffic(connection.siteName()));
    }
  }

  private void handle(SiteConnection connection, SiteMessage message)
      throws IOException, InterruptedException {
    if (message instanceof Question question) {
      connection.send(answer(connection, question));
      if (question instanceof Question.StopSite) {
        loop.stopIfAsked();
      }
    } else if (!connection.isOfSite()) {
      throw new ProtocolException("only a site may send a " + message.getClass().getSimpleName());
    } else if (message instanceof RunMessage ofRun) {
      loop.put(protocol -> protocol.onMessage(connection.siteName(), ofRun));
    } else if (message instanceof LinkMessage.Presence presence) {
      links.hearOf(presence.addresses());
    } else if (message instanceof LinkMessage.Goodbye) {
      LOG.info("site {} has shut down", connection.siteName());
      links.onGoodbye(connection.siteName());
      // The other site waits for this as the acknowledgement.
      connection.close();
    } else if (message instanceof LinkMessage.CallBack
        && !links.hasRoomFor(connection.siteAddress())) {
      connection.send(new Answer.Failure(SiteFault.NONE));
    } else if (message instanceof LinkMessage.CallBack) {
      CompletableFuture<Boolean> isReached = new CompletableFuture<>();
      Daemons.start("site-call-back", () -> isReached.complete(reaches(connection.siteAddress())));
      connection.send(new LinkMessage.CalledBack(await(isReached, connection)));
    }
  }

  private boolean reaches(String address) {
    try (SiteConnection back =
        SiteConnection.open(HostPort.parse(address, 0), self, links.filter()::admits)) {
      return back.siteAddress().equals(address);
    } catch (IOException | IllegalArgumentException unreachable) {
      LOG.warn(
          "cannot connect back to the site at {}: {}",
          RefusedException.quote(address),
          unreachable.getMessage());
      return false;
    }
  }

  private Answer answer(SiteConnection connection, Question question)
      throws IOException, InterruptedException {
    CompletableFuture<Answer> pending = new CompletableFuture<>();
    loop.put(protocol -> protocol.onQuestion(connection.caller(), question, pending::complete));
    Answer answer = await(pending, connection);
    return answer instanceof Answer.Status status
        ? new Answer.Status(
            status.runId(),
            status.stalenessTarget(),
            status.states(),
            links.known(),
            links.filter().refused())
        : answer;
  }

  /** Waits for a result, and shows the caller meanwhile that the site is alive. */
  private static <T> T await(CompletableFuture<T> result, SiteConnection connection)
      throws IOException, InterruptedException {
    while (true) {
      try {
        return result.get(SiteConnection.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        connection.keepAlive();
      } catch (ExecutionException fault) {
        throw new IOException(fault);
      }
    }
  }

  @Override
  public void close() {
    CloseHelper.quietClose(server);
    sockets.forEach(CloseHelper::quietClose);
  }
}
