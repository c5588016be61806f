package dev.starling.cluster.client;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.platform.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The address at which nodes connect back to a client.
 *
 * @param host an address of this machine, or the public address of a router that forwards {@code
 *     port} to it; empty for the address from which this machine reaches the contact node
 * @param port TCP port; 0 picks a free port
 */
public record ClientAddress(Optional<String> host, int port) {
  /** Any free port, on the interface that leads to the contact node. */
  public static final ClientAddress ANY = new ClientAddress(Optional.empty(), 0);

  /** Returns the local address from which packets to {@code node} are sent. */
  public static String towards(HostPort node) {
    try (DatagramSocket socket = new DatagramSocket()) {
      // Connecting a UDP socket sends nothing; it only looks up the route.
      socket.connect(new InetSocketAddress(InetAddress.getByName(node.host()), node.port()));
      return socket.getLocalAddress().getHostAddress();
    } catch (UnknownHostException fault) {
      throw new NodeException("unknown host " + node.host() + ": check its name", fault);
    } catch (SocketException | UncheckedIOException fault) {
      throw new NodeException("no route to " + node.host() + ": " + fault.getMessage(), fault);
    }
  }

  /** Returns the address to bind for a connection to {@code node}. */
  String boundHost(HostPort node) {
    return host.filter(LocalPorts::isLocal).orElseGet(() -> towards(node));
  }

  /** Returns the public address, if {@link #host} is not an address of this machine. */
  Optional<HostPort> forwarded() {
    Optional<String> outside = host.filter(name -> !LocalPorts.isLocal(name));
    if (outside.isPresent() && port == 0) {
      throw new IllegalArgumentException(
          "cluster.host = "
              + outside.get()
              + " is not an address of this machine: choose one of its addresses, or set"
              + " cluster.port to the TCP port that this host forwards to it");
    }
    return outside.map(name -> new HostPort(name, port));
  }

  /** Checks that a fixed port can be bound, since Akka would report that with a stack trace. */
  void requireFreePort(HostPort node) {
    if (port == 0) {
      return;
    }
    String bound = boundHost(node);
    try {
      LocalPorts.probeTcp(new InetSocketAddress(bound, port));
    } catch (IOException fault) {
      throw new NodeException(
          "cannot listen on TCP port %d of %s (%s): choose another cluster.port, or 0 for any free port"
              .formatted(port, bound, fault.getMessage()),
          fault);
    }
  }
}
