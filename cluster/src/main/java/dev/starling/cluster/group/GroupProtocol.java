package dev.starling.cluster.group;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.SilentLinkDetector;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.GroupMessage;
import dev.starling.cluster.messages.GroupMessage.GetLayout;
import dev.starling.cluster.messages.GroupMessage.Heartbeat;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.Layout;
import dev.starling.cluster.messages.GroupMessage.Leave;
import dev.starling.cluster.messages.GroupMessage.Secret;
import dev.starling.cluster.messages.GroupMessage.Statistics;
import dev.starling.cluster.tls.Token;
import dev.starling.group.GroupView;
import dev.starling.group.HeartbeatPort;
import dev.starling.group.Peer;
import dev.starling.group.PeerTable;
import dev.starling.group.Roster;
import dev.starling.group.TrainerReport;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control plane of one member: carries the heartbeats of its {@link Roster}, refuses members
 * that do not fit, agrees on the secret, opens a route to each peer, and passes the result to the
 * lane. Used by the {@link GroupActor}, except for {@link #status()}.
 */
final class GroupProtocol implements HeartbeatPort {
  private static final Logger LOG = LoggerFactory.getLogger(GroupProtocol.class);
  private static final double NS_PER_SECOND = 1e9;

  /** The data plane's index of this node's own route. */
  private static final int HERE = 0;

  private final Identity self;
  private final TensorLayout layout;
  private final SharedModel shared;
  private final DataPlane plane;
  private final MemberLane lane;
  private final PeerFinder finder;
  private final NanoClock clock;
  private final SilentLinkDetector links;
  private final Roster roster;
  private final GroupStatus statuses;
  private final Map<Route, Integer> routes = new HashMap<>();

  /** By address, the last heartbeat of each member with another layout that has not sent it. */
  private final Map<String, Heartbeat> misfits = new HashMap<>();

  /** The ids of the members about which a warning was logged or is due. */
  private final Set<Long> warned = new HashSet<>();

  /** The misfits that were met during the search, by the description of the difference. */
  private final Map<String, Heartbeat> undecided = new HashMap<>();

  private final AtomicReference<String> lastRefusal = new AtomicReference<>();

  private Secret secret;

  /** Describes a member on a listed machine that has another token; null if none is known. */
  private String wrongToken;

  /** Sends a message to an address, or loses it. Valid while a message is handled. */
  private BiConsumer<String, GroupMessage> out;

  private volatile ClusterStatus status;

  GroupProtocol(
      Identity self,
      Secret secret,
      TensorLayout layout,
      SharedModel shared,
      DataPlane plane,
      MemberLane lane,
      PeerFinder finder,
      NanoClock clock) {
    this.self = self;
    this.secret = secret;
    this.layout = layout;
    this.shared = shared;
    this.plane = plane;
    this.lane = lane;
    this.finder = finder;
    this.clock = clock;
    links = new SilentLinkDetector(self.address(), clock.nanoTime(), LOG::warn);
    roster = new Roster(self, this);
    statuses = new GroupStatus(self.group());
    status = statuses.update(heartbeat(Secret.NONE), List.of());
  }

  /** Returns the group's status as of the last tick. Any thread may call this. */
  ClusterStatus status() {
    return status;
  }

  /**
   * Handles one message.
   *
   * @param out sends a message to an address, or loses it
   * @throws IllegalArgumentException if this member does not fit the group
   */
  void on(GroupMessage message, BiConsumer<String, GroupMessage> out) {
    this.out = out;
    switch (message) {
      case Heartbeat heartbeat -> onHeartbeat(heartbeat);
      case Leave leave -> roster.onLeft(leave.address());
      case GetLayout asked ->
          out.accept(asked.replyTo(), new Layout(self.address(), layout.description()));
      case Layout other -> onLayout(other);
      case GroupActor.Stop _ -> {
        roster.leave();
        return;
      }
      case GroupActor.Found found -> roster.onFound(found.addresses());
      case GroupActor.Stranger stranger -> onStranger(stranger);
      case GroupActor.Signal.TICK -> onTick();
      default -> roster.broadcast();
    }
    decideOnToken();
    decideOnMisfits();
    updateLane();
  }

  private void onTick() {
    links.update(plane.links(), clock.nanoTime());
    roster.onTick();
    roster.overdue().forEach(finder::checkToken);
    roster.unanswered().forEach(finder::diagnose);
    Set<String> connected = new HashSet<>(roster.peerAddresses());
    connected.add(self.address());
    finder.onConnected(connected);
    status = statuses.update(heartbeat(Secret.NONE), roster.view().peers());
  }

  @Override
  public void sendHeartbeat(Collection<String> addresses, boolean arePeers) {
    Heartbeat heartbeat = heartbeat(arePeers ? secret : Secret.NONE);
    addresses.forEach(address -> out.accept(address, heartbeat));
  }

  @Override
  public void sendLeave(String address) {
    out.accept(address, new Leave(self.address()));
  }

  private void onHeartbeat(Heartbeat heartbeat) {
    Identity sender = heartbeat.identity();
    // During an outage of the own media driver, no link is to blame.
    if (!plane.isDown()) {
      links.hear(sender.address(), clock.nanoTime());
    }
    int slot = heartbeat.state().slot();
    if (!sender.group().equals(self.group()) || slot < -1 || slot >= ExternalLearner.SLOTS) {
      roster.onLeft(sender.address());
      sendLeave(sender.address());
    } else if (!sender.build().equals(self.build())
        || sender.layoutHash() != self.layoutHash()
        || sender.isEqualWeight() != self.isEqualWeight()
        || sender.hasOuterGain() != self.hasOuterGain()) {
      onMisfit(heartbeat);
    } else if (roster.accepts(sender)) {
      if (heartbeat.secret().isOlderThan(secret)) {
        secret = heartbeat.secret();
      }
      if (roster.onHeartbeat(heartbeat)) {
        LOG.info("Member {} is in group {}", sender.address(), self.group());
      }
    }
  }

  private void onStranger(GroupActor.Stranger stranger) {
    roster.onLeft(stranger.address());
    if (!stranger.claimsSameGroup()) {
      return;
    }
    String problem =
        "the member of group %s at %s has another token: run 'starling token' on one machine, and set %s on all to what it prints. If that member is another user's, rename your group"
            .formatted(self.group(), stranger.address(), Token.VARIABLE);
    lastRefusal.set(problem);
    LOG.warn("Not mixing with a member: {}", problem);
    if (stranger.isListed()) {
      wrongToken = problem;
    }
  }

  /** A stranger ends only a member whose search has found no running group with its own token. */
  private void decideOnToken() {
    if (wrongToken != null
        && !hasModel()
        && roster.view().isSearchOver()
        && roster.view().peers().stream().noneMatch(Peer::hasModel)) {
      throw new IllegalArgumentException(wrongToken);
    }
  }

  private void onMisfit(Heartbeat heartbeat) {
    Identity sender = heartbeat.identity();
    boolean senderHasModel = heartbeat.state().phase().hasModel();
    // A known misfit may have started to train since.
    boolean isSettled = warned.contains(sender.id()) && !mustYieldTo(heartbeat);
    boolean isFirst = !isSettled && misfits.put(sender.address(), heartbeat) == null;
    // The sender needs this member's heartbeat to learn of the difference. It precedes the
    // question, whose answer may end this member.
    if (isFirst || (!senderHasModel && (hasModel() || self.isSeniorTo(sender)))) {
      out.accept(sender.address(), heartbeat(Secret.NONE));
    }
    if (isSettled) {
      roster.onLeft(sender.address());
    } else {
      out.accept(sender.address(), new GetLayout(self.address()));
    }
  }

  private void onLayout(Layout other) {
    Heartbeat heartbeat = misfits.remove(other.address());
    if (heartbeat == null) {
      return;
    }
    Identity sender = heartbeat.identity();
    String difference =
        layout
            .firstDifference(other.tensors())
            .map(tensor -> "has another model: " + tensor)
            .orElse(differenceOf(sender));
    String problem =
        "the member of group %s at %s %s".formatted(self.group(), sender.address(), difference);
    undecided.put(problem, heartbeat);
    warned.add(sender.id());
    lastRefusal.set(problem);
    roster.onLeft(sender.address());
  }

  /** Must precede {@link #updateLane}, or a refused member could start a group of its own. */
  private void decideOnMisfits() {
    if (undecided.isEmpty()) {
      return;
    }
    undecided.forEach((problem, misfit) -> {
      if (mustYieldTo(misfit)) {
        throw new IllegalArgumentException(problem);
      }
    });
    if (hasModel() || roster.view().isSearchOver()) {
      undecided.keySet().forEach(problem -> LOG.warn("Not mixing with a member: {}", problem));
      undecided.clear();
    }
  }

  private boolean mustYieldTo(Heartbeat misfit) {
    return !hasModel() && roster.view().mustYield(self, misfit);
  }

  /**
   * Returns a view, for any thread, of why a member was last refused. It does not keep this
   * protocol reachable.
   */
  Supplier<Optional<String>> lastRefusal() {
    AtomicReference<String> reason = lastRefusal;
    return () -> Optional.ofNullable(reason.get());
  }

  /** Describes a misfit that has the same tensors. */
  private String differenceOf(Identity sender) {
    if (!sender.build().equals(self.build())) {
      return "runs another build of Starling: install the same one on all machines";
    }
    String text = "has %s %s, unlike this member: all members must agree";
    return sender.hasOuterGain() != self.hasOuterGain()
        ? text.formatted("the outer gain", sender.hasOuterGain() ? "on" : "off")
        : text.formatted("equal weight", sender.isEqualWeight() ? "on" : "off");
  }

  private boolean hasModel() {
    return lane.state().phase().hasModel() || shared.get(HeaderWord.JOINED) != 0;
  }

  private void updateLane() {
    GroupView view = roster.view();
    List<Route> wanted = view.peers().stream().map(GroupProtocol::routeOf).toList();
    for (Route route : List.copyOf(routes.keySet())) {
      if (!wanted.contains(route)) {
        LOG.info("Member {} has left group {}", route.node(), self.group());
        routes.remove(route);
        plane.removeRoute(route);
      }
    }
    view.peers().forEach(this::openRoute);
    PeerTable peers = new PeerTable(view, this::isRemote);
    int[] nodeBySlot = new int[ExternalLearner.SLOTS];
    Arrays.setAll(nodeBySlot, slot -> nodeOf(peers.at(slot)));
    lane.follow(new MemberLane.Routing(peers, nodeBySlot, secret.value()));
  }

  private static Route routeOf(Peer peer) {
    return Heartbeat.of(peer).identity().route();
  }

  /** Returns the data plane's index of the route to a peer, which may be null. */
  private int nodeOf(Peer peer) {
    return peer == null ? Directory.UNKNOWN : routes.getOrDefault(routeOf(peer), Directory.UNKNOWN);
  }

  private boolean isRemote(Peer peer) {
    return nodeOf(peer) != Directory.UNKNOWN && plane.machineOf(nodeOf(peer)) != HERE;
  }

  private void openRoute(Peer peer) {
    try {
      routes.computeIfAbsent(routeOf(peer), plane::addRoute);
    } catch (DataPlaneException refused) {
      if (warned.add(peer.id())) {
        LOG.warn("Models cannot reach {}: {}", peer.identity().address(), refused.getMessage());
      }
    }
  }

  private Heartbeat heartbeat(Secret secret) {
    CounterTotals totals = lane.totals();
    Statistics statistics =
        new Statistics(
            shared.get(HeaderWord.STEPS),
            shared.modelAge(),
            shared.isPaused(),
            TrainerReport.of(shared),
            (double) totals.get(LaneCounter.LEARNER_NS) / NS_PER_SECOND,
            shared.getDouble(HeaderWord.LOSS),
            shared.getDouble(HeaderWord.STALENESS_STEPS),
            totals);
    return new Heartbeat(
        self, lane.state(), statistics, roster.peerAddresses(), links.links(), secret);
  }
}
