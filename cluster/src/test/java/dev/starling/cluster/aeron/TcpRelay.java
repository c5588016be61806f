package dev.starling.cluster.aeron;

import dev.starling.platform.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;

/** A middlebox before a node's TCP data port, which can reset connections or refuse them. */
final class TcpRelay implements AutoCloseable {
  private final Route target;
  private final ServerSocket server;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private volatile boolean isRefusing;

  TcpRelay(Route target) throws IOException {
    this.target = target;
    server = new ServerSocket(0, 50, InetAddress.getByName(target.host()));
    Daemons.create("relay", this::accept).start();
  }

  /** Returns the target's route with this relay as its TCP data port. */
  Route route() {
    return new Route(
        target.node(),
        target.host(),
        target.driver(),
        target.port(),
        target.streamBase(),
        target.lanes(),
        target.availableBytes(),
        target.advertisedHost(),
        target.advertisedPort(),
        target.mtuBytes(),
        server.getLocalPort(),
        target.transport(),
        target.use());
  }

  /** Resets all connections, which loses the bytes in their buffers. */
  void reset() {
    for (Socket socket = sockets.poll(); socket != null; socket = sockets.poll()) {
      Socket open = socket;
      CloseHelper.quietClose(() -> open.setSoLinger(true, 0));
      CloseHelper.quietClose(open);
    }
  }

  void refuse(boolean refuses) {
    isRefusing = refuses;
    reset();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket near = server.accept();
        if (isRefusing) {
          near.close();
        } else {
          Socket far = new Socket(target.host(), target.tcpPort());
          copy(near, far);
          copy(far, near);
        }
      } catch (IOException closed) {
        reset();
      }
    }
  }

  private void copy(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    sockets.add(from);
    Daemons.create(
            "relay",
            () -> {
              CloseHelper.quietClose(() -> from.getInputStream().transferTo(to.getOutputStream()));
              CloseHelper.quietCloseAll(from, to);
            })
        .start();
  }

  @Override
  public void close() throws IOException {
    server.close();
    reset();
  }
}
