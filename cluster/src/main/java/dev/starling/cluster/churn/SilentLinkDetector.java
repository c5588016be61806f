package dev.starling.cluster.churn;

import dev.starling.cluster.aeron.LinkStatus;
import dev.starling.cluster.aeron.Route;
import dev.starling.measure.NodeLink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tells a silent link from a silent node. The data plane counts every period without
 * acknowledgements, also towards a node that is dead, paused or cut off. Such a period is the
 * link's fault only if control messages kept arriving from the peer meanwhile. A pause of this node
 * interrupts those messages too, and so raises no alarm either. Used by one thread.
 */
public final class SilentLinkDetector {
  /**
   * The longest gap between control messages of a peer that is in contact. Peers send at least one
   * per second, and the data plane needs 3 s to notice a silence.
   */
  private static final long MAX_GAP_NS = TimeUnit.SECONDS.toNanos(2);

  /** The contact that a silence needs: a peer that has just returned must first reconnect. */
  private static final long MIN_CONTACT_NS = TimeUnit.SECONDS.toNanos(3);

  private static final double NS_PER_SECOND = 1e9;
  private static final double NS_PER_MS = 1e6;

  private final String node;
  private final long startNs;
  private final Consumer<String> warnings;
  private final Map<String, Contact> contacts = new HashMap<>();
  private final Map<String, Watched> watched = new TreeMap<>();

  /** A period of uninterrupted control messages from one peer. */
  private record Contact(long sinceNs, long lastNs) {}

  /**
   * @param node this node's name
   * @param startNs the time at which the run time is 0
   * @param warnings receives a line when a link falls silent, and when it works again
   */
  public SilentLinkDetector(String node, long startNs, Consumer<String> warnings) {
    this.node = node;
    this.startNs = startNs;
    this.warnings = warnings;
  }

  /** Records a control message from the node named {@code peer}. */
  public void hear(String peer, long nowNs) {
    Contact before = contacts.get(peer);
    boolean goesOn = before != null && nowNs - before.lastNs <= MAX_GAP_NS;
    contacts.put(peer, new Contact(goesOn ? before.sinceNs : nowNs, nowNs));
  }

  /** Takes the data plane's current view; call at least once per second. */
  public void update(List<LinkStatus> statuses, long nowNs) {
    contacts.values().removeIf(contact -> nowNs - contact.lastNs > MAX_GAP_NS);
    for (LinkStatus status : statuses) {
      watched
          .computeIfAbsent(status.peer().node(), peer -> new Watched(status))
          .update(status, nowNs);
    }
    Set<String> open =
        statuses.stream().map(status -> status.peer().node()).collect(Collectors.toSet());
    watched.values().stream()
        .filter(each -> !open.contains(each.link.to()))
        .forEach(Watched::close);
    watched.values().removeIf(each -> !open.contains(each.link.to()) && !each.link.hasBeenSilent());
  }

  /** Returns the open links, and the closed ones that have been silent, by the peer's name. */
  public List<NodeLink> links() {
    return watched.values().stream().map(each -> each.link).toList();
  }

  private static String transportOf(LinkStatus status) {
    return switch (status.transport()) {
      case SHARED_MEMORY -> NodeLink.SHARED_MEMORY;
      case TCP -> NodeLink.TCP;
      case UDP -> NodeLink.UDP;
    };
  }

  /** The link to one peer, over all its restarts. */
  private final class Watched {
    private LinkStatus last;
    private NodeLink link;

    Watched(LinkStatus first) {
      last = first;
      link = NodeLink.of(node, first.peer().node(), transportOf(first));
    }

    void update(LinkStatus status, long nowNs) {
      NodeLink before = link;
      if (!status.peer().equals(last.peer()) || status.silentNs() < last.silentNs()) {
        // The totals of a new route start at 0.
        close();
        last = status;
      }
      long newNs = status.silentNs() - last.silentNs();
      Contact contact = contacts.get(link.to());
      long contactNs = contact == null ? 0 : nowNs - contact.sinceNs;
      if (link.hasState(NodeLink.SILENT)) {
        addSilence(status.silences() - last.silences(), newNs, nowNs);
      } else if ((newNs > 0 || status.isSilent()) && contactNs >= MIN_CONTACT_NS) {
        // A silence that was first put down to the peer has lasted for the whole contact.
        addSilence(1, last.isSilent() ? contactNs : Math.min(newNs, contactNs), nowNs);
        link = link.withState(NodeLink.SILENT);
      }
      boolean isSilent = link.hasState(NodeLink.SILENT) && status.isSilent();
      link =
          link.with()
              .transport(transportOf(status))
              .roundTripMs(status.roundTripNs() < 0 ? Double.NaN : status.roundTripNs() / NS_PER_MS)
              .state(isSilent ? NodeLink.SILENT : NodeLink.OK)
              .build();
      last = status;
      for (String line : LinkChanges.between(List.of(before), List.of(link))) {
        warnings.accept(isSilent ? line + advice(status.peer()) : line);
      }
    }

    private void addSilence(int count, long durationNs, long nowNs) {
      link =
          link.with()
              .silences(link.silences() + count)
              .silentSeconds(link.silentSeconds() + durationNs / NS_PER_SECOND)
              .silentUntilSeconds((nowNs - startNs) / NS_PER_SECOND)
              .build();
    }

    private String advice(Route peer) {
      return link.transport().equals(NodeLink.SHARED_MEMORY)
          ? ""
          : "; check the firewalls on the way to " + DataPorts.of(peer);
    }

    void close() {
      link = link.withState(NodeLink.CLOSED);
    }
  }
}
