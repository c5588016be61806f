package dev.starling.cluster.group;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.joining.OtherTokenException;
import dev.starling.cluster.messages.GroupMessage;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.platform.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for members at the ports of the listed machines, and at the addresses of former peers. The
 * search never ends, which is how the parts of a group meet again. Only open ports are reported,
 * because Akka would keep a connection attempt running for each closed one. Has its own thread,
 * since name lookups block.
 */
final class PeerFinder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerFinder.class);
  private static final long INTERVAL_SECONDS = 3;
  private static final int CONNECT_MILLIS = 1_000;
  private static final int MAX_REMEMBERED = 1_024;

  /**
   * The first search and every tenth try all ports of a machine. The others try the first {@value
   * GroupSettings#PORTS}, since few machines have more members.
   */
  private static final int FULL_SEARCH_PERIOD = 10;

  /** Bounds the file descriptors of a search. */
  private static final int MAX_CONNECTIONS = 1_024;

  /** A node that is starting on a busy machine is silent for a while too. */
  private static final int MAX_SILENCES = 3;

  private final GroupSettings settings;
  private final TlsCredential credential;
  private final BiConsumer<HostPort, Duration> compareBuilds;
  private final Set<String> remembered = ConcurrentHashMap.newKeySet();
  private final Set<String> warned = new HashSet<>();

  /** Open ports with another token, which are left alone until they close. */
  private final Set<String> strangers = new HashSet<>();

  private final Map<String, Integer> silences = new HashMap<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("member-finder"));
  private volatile Set<String> connected;
  private volatile Consumer<GroupMessage> out = message -> {};
  private long searches;

  /**
   * @param own this member's address
   * @param compareBuilds throws a {@link NodeException} if the node answers within the time that it
   *     runs another build, whose heartbeats may be unreadable
   */
  PeerFinder(
      GroupSettings settings,
      TlsCredential credential,
      String own,
      BiConsumer<HostPort, Duration> compareBuilds) {
    this.compareBuilds = compareBuilds;
    this.settings = settings;
    this.credential = credential;
    connected = Set.of(own);
  }

  /**
   * @param out receives the result of each search and each stranger, on the finder's thread
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The task ends with the executor.
  void start(Consumer<GroupMessage> out) {
    this.out = out;
    thread.scheduleWithFixedDelay(
        () -> out.accept(new GroupActor.Found(search())), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /** Reports the node at {@code address}, which does not answer, if it has another token. */
  void checkToken(String address) {
    thread.execute(() -> {
      HostPort node = HostPort.parse(address, 0);
      try {
        if (!connected.contains(address)
            && !strangers.contains(address)
            && !warned.contains(address)) {
          JoinProbe.require(node, credential, CONNECT_MILLIS);
        }
      } catch (OtherTokenException other) {
        strangers.add(address);
        Set<HostPort> listed = new HashSet<>();
        settings.nodes().forEach(first -> addPorts(first, GroupSettings.MAX_PORTS, listed));
        out.accept(
            new GroupActor.Stranger(address, other.claimsSameGroup(), listed.contains(node)));
      } catch (NodeException mayPass) {
        // If the silence lasts, diagnose() reports its cause.
      }
    });
  }

  /** Sets the addresses that need no search now, but will once they are missing from this list. */
  void onConnected(Set<String> addresses) {
    connected = Set.copyOf(addresses);
    if (remembered.size() < MAX_REMEMBERED) {
      remembered.addAll(addresses);
    }
  }

  /** Warns, once, that the open port at {@code address} does not answer, and why. */
  void diagnose(String address) {
    thread.execute(() -> {
      HostPort node = HostPort.parse(address, 0);
      if (!warned.contains(address)
          && !strangers.contains(address)
          && !open(List.of(node)).isEmpty()) {
        try {
          JoinProbe.require(node, credential, CONNECT_MILLIS);
          compareBuilds.accept(node, Duration.ofMillis(CONNECT_MILLIS));
          if (silences.merge(address, 1, Integer::sum) < MAX_SILENCES) {
            return;
          }
          LOG.warn(
              "{} accepts connections but does not answer: it may be another program, or be"
                  + " unable to connect back to {}",
              address,
              settings.bind().host());
        } catch (NodeException refused) {
          LOG.warn("{} cannot join the group: {}", address, refused.getMessage());
        }
        warned.add(address);
      }
    });
  }

  /** Returns the open addresses that are neither connected nor strangers. */
  List<String> search() {
    boolean isFull = searches++ % FULL_SEARCH_PERIOD == 0;
    List<HostPort> candidates =
        List.copyOf(candidates(isFull ? GroupSettings.MAX_PORTS : GroupSettings.PORTS));
    List<String> open = new ArrayList<>();
    for (int from = 0; from < candidates.size(); from += MAX_CONNECTIONS) {
      open.addAll(
          open(candidates.subList(from, Math.min(from + MAX_CONNECTIONS, candidates.size()))));
    }
    if (isFull) {
      strangers.retainAll(open);
    }
    open.removeAll(strangers);
    return open;
  }

  private Set<HostPort> candidates(int portsPerMachine) {
    Set<HostPort> candidates = new LinkedHashSet<>();
    addPorts(settings.bind(), portsPerMachine, candidates);
    settings.nodes().forEach(node -> addPorts(node, portsPerMachine, candidates));
    remembered.forEach(address -> candidates.add(HostPort.parse(address, 0)));
    candidates.removeIf(candidate -> connected.contains(candidate.toString()));
    return candidates;
  }

  private void addPorts(HostPort first, int count, Set<HostPort> candidates) {
    try {
      String host = InetAddress.getByName(first.host()).getHostAddress();
      Arrays.stream(GroupSettings.ports(first.port()))
          .limit(count)
          .forEach(port -> candidates.add(new HostPort(host, port)));
    } catch (UnknownHostException unknown) {
      if (warned.add(first.host())) {
        LOG.warn("The host {} is unknown; the search for members continues", first.host());
      }
    }
  }

  /** Connects to all candidates at once, and returns those that accept. */
  private static List<String> open(List<HostPort> candidates) {
    List<String> open = new ArrayList<>();
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      int pending = 0;
      for (HostPort candidate : candidates) {
        SocketChannel channel = SocketChannel.open();
        channels.add(channel);
        pending += connect(channel, candidate, selector, open) ? 1 : 0;
      }
      int ended = 1;
      while (pending > 0 && ended > 0) {
        ended = selector.select(key -> finish(key, open), CONNECT_MILLIS);
        pending -= ended;
      }
    } catch (IOException fault) {
      LOG.warn("The search for members failed, and will be repeated: {}", fault.toString());
    } finally {
      CloseHelper.quietCloseAll(channels);
    }
    return open;
  }

  /** Returns whether the connection is still pending. */
  private static boolean connect(
      SocketChannel channel, HostPort to, Selector selector, List<String> open) {
    try {
      channel.configureBlocking(false);
      if (channel.connect(new InetSocketAddress(to.host(), to.port()))) {
        open.add(to.toString());
        return false;
      }
      channel.register(selector, SelectionKey.OP_CONNECT, to);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  private static void finish(SelectionKey key, List<String> open) {
    key.cancel();
    try {
      if (((SocketChannel) key.channel()).finishConnect()) {
        open.add(key.attachment().toString());
      }
    } catch (IOException refused) {
      // No member has this port.
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
