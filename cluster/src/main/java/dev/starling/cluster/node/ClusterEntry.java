package dev.starling.cluster.node;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.ClusterBootstrap;
import dev.starling.cluster.joining.JoinRefusal;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.joining.SeedRound;
import dev.starling.cluster.joining.SeedState;
import dev.starling.cluster.joining.SeedVoter;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a node that has started into its cluster. Without a seed list the node forms a cluster.
 * With a list of other nodes it joins theirs. A node that is in its own list probes the list in
 * rounds, until it finds a cluster or {@link ClusterBootstrap} lets it form one. Either node also
 * joins through a member that remembers it. Used by one thread, once.
 */
final class ClusterEntry {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterEntry.class);
  private static final long MAX_JOIN_SECONDS = 60;

  /** Time for the node's own name to appear in DNS; twice the default cache time of CoreDNS. */
  private static final long OWN_NAME_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  /** Time for a seed to start, which may first write its class archive. */
  private static final long SEED_START_NS = TimeUnit.MINUTES.toNanos(2);

  private static final long PROBE_INTERVAL_SECONDS = 2;

  /** Longer than Akka takes to ask each seed for its cluster; a new request restarts the join. */
  private static final long JOIN_INTERVAL_SECONDS = 5;

  private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

  /** Timeout for one answer from a node that may be starting; the next round asks again. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final Supplier<Set<HostPort>> reported;
  private final NanoClock clock;
  private final CompletableFuture<?> up;
  private final Cluster cluster;
  private final HostPort self;
  private String logged = "";
  private long loggedNs;

  /**
   * @param reported supplies the members that have found this node, and greeted it
   * @param up completes when the node is a member, or exceptionally if it never will be
   */
  ClusterEntry(
      ActorSystem<?> system,
      NodeSettings settings,
      Supplier<Set<HostPort>> reported,
      NanoClock clock,
      CompletableFuture<?> up) {
    this.system = system;
    this.settings = settings;
    this.reported = reported;
    this.clock = clock;
    this.up = up;
    cluster = Cluster.get(system);
    self = HostPort.parse(NodeAddress.text(cluster.selfMember().address()), 0);
  }

  /**
   * Joins or forms the cluster, and blocks until the node is a member.
   *
   * @param mayBeListed see {@link NodeSettings#mayBeListed}
   */
  void enter(boolean mayBeListed) throws Exception {
    List<HostPort> joins = settings.joins();
    boolean forms = joins.isEmpty() && settings.lateSeed().isEmpty();
    SeedVoter.start(system, () -> forms || isMember(), clock);
    if (forms) {
      form();
    } else if (joins.isEmpty()) {
      joinBy(List.of(settings.lateSeed().orElseThrow().toCompletableFuture().get()));
    } else {
      String nodes = joins.stream().map(HostPort::toString).collect(Collectors.joining(", "));
      JoinRefusal.watch(system, nodes, Build.current(), up::completeExceptionally);
      if (mayBeListed) {
        bootstrap();
      } else {
        joinAnother();
      }
    }
    await();
  }

  private boolean isMember() {
    return !cluster.selfMember().status().equals(MemberStatus.removed());
  }

  private void joinAnother() throws InterruptedException {
    SeedProbe seedProbe = new SeedProbe(system, self, settings.tls(), BuildGreeter.TIMEOUT);
    long startNs = clock.nanoTime();
    boolean wasAbsent = false;
    while (!up.isDone()) {
      List<HostPort> contacts =
          Stream.concat(settings.joins().stream(), unlistedGreeters()).distinct().toList();
      List<HostPort> answering =
          seedProbe.call(contacts).stream().flatMap(Optional::stream).toList();
      if (!answering.isEmpty()) {
        joinBy(answering);
        return;
      }
      NodeException fault = seedProbe.faults().get(0);
      boolean isAbsent = seedProbe.faults().stream().anyMatch(ClusterEntry::isAbsence);
      // A seed that has only just opened its port misses the first question.
      if (!settings.awaitsSeeds()
          || !(isAbsent || wasAbsent)
          || clock.nanoTime() - startNs > SEED_START_NS) {
        throw fault;
      }
      wasAbsent = isAbsent;
      log(fault.getMessage());
      pause(PROBE_INTERVAL_SECONDS);
    }
  }

  private Stream<HostPort> unlistedGreeters() {
    return reported.get().stream()
        .filter(node -> !node.equals(self) && !settings.joins().contains(node));
  }

  /** Returns false for a fault that waiting does not cure, such as another build. */
  private static boolean isAbsence(NodeException fault) {
    return fault.getCause() instanceof SocketException
        || fault.getCause() instanceof SocketTimeoutException;
  }

  private void bootstrap() throws InterruptedException {
    SeedProbe seedProbe = new SeedProbe(system, self, settings.tls(), ANSWER_TIMEOUT);
    long startNs = clock.nanoTime();
    ClusterBootstrap bootstrap = new ClusterBootstrap(self, startNs);
    boolean wasListed = false;
    while (!up.isDone() && !isMember()) {
      SeedRound round = probe(seedProbe);
      wasListed |= round.found().contains(self);
      ClusterBootstrap.Step step =
          bootstrap.next(round.listed(), round.answers(), clock.nanoTime());
      if (up.isDone() || isMember()) {
        return;
      }
      if (step == ClusterBootstrap.Step.STAND && isElected(bootstrap, round)) {
        LOG.info("forming the cluster, elected by a majority of {} listed nodes", round.listed());
        form();
        return;
      }
      String reason = round.describe(step);
      if (!wasListed && clock.nanoTime() - startNs > OWN_NAME_TIMEOUT_NS) {
        throw new NodeException("found no cluster to join: " + reason);
      }
      log(reason);
      // A member that is not listed may be all that is left of the cluster.
      List<HostPort> contacts =
          Stream.concat(round.contacts().stream(), unlistedGreeters()).distinct().toList();
      joinBy(contacts);
      pause(contacts.isEmpty() ? PROBE_INTERVAL_SECONDS : JOIN_INTERVAL_SECONDS);
    }
  }

  private void pause(long seconds) throws InterruptedException {
    try {
      up.get(seconds, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException notYet) {
      // The caller's loop tells the two apart, and await() reports a failure.
    }
  }

  private SeedRound probe(SeedProbe seedProbe) {
    List<HostPort> entries = SeedList.DNS.distinctNodes(settings.joins(), self);
    List<HostPort> found = seedProbe.call(entries).stream().flatMap(Optional::stream).toList();
    List<SeedState> answers = askAll(found, node -> SeedVoter.state(system, node, ANSWER_TIMEOUT));
    List<String> faults = seedProbe.faults().stream().map(Throwable::getMessage).toList();
    SeedRound round = new SeedRound(self, found, answers, faults);
    round.silent().forEach(seedProbe::forget);
    return round;
  }

  private boolean isElected(ClusterBootstrap bootstrap, SeedRound round) {
    long askedNs = clock.nanoTime();
    Function<HostPort, CompletableFuture<Optional<SeedState>>> request =
        node -> SeedVoter.requestVote(system, node, self, ANSWER_TIMEOUT);
    List<SeedState> votes = new ArrayList<>(askAll(List.of(self), request));
    // A node that has just voted for another candidate must not tie up further votes.
    if (votes.stream().anyMatch(own -> own.vote().equals(Optional.of(self)))) {
      votes.addAll(askAll(round.answers().stream().map(SeedState::address).toList(), request));
    }
    return bootstrap.isElected(round.listed(), votes, clock.nanoTime() - askedNs);
  }

  private static List<SeedState> askAll(
      List<HostPort> nodes, Function<HostPort, CompletableFuture<Optional<SeedState>>> question) {
    List<CompletableFuture<Optional<SeedState>>> asked =
        nodes.stream().distinct().map(question).toList();
    return asked.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList();
  }

  private void form() {
    cluster.manager().tell(Join.create(cluster.selfMember().address()));
  }

  /** The local node must not be among {@code nodes}: Akka lets a first seed form a cluster. */
  private void joinBy(List<HostPort> nodes) {
    if (!nodes.isEmpty()) {
      List<Address> seeds =
          nodes.stream()
              .map(node -> new Address("akka", system.name(), node.hostInUri(), node.port()))
              .toList();
      cluster.manager().tell(new JoinSeedNodes(seeds));
    }
  }

  /** Logs why the node waits, whenever the reason changes and otherwise once a minute. */
  private void log(String reason) {
    long nowNs = clock.nanoTime();
    if (!reason.equals(logged) || nowNs - loggedNs >= REMINDER_NS) {
      LOG.info("looking for the cluster: {}", reason);
      logged = reason;
      loggedNs = nowNs;
    }
  }

  private void await() throws Exception {
    try {
      // Without a listed seed, the node forms its cluster or is watched by the process that did.
      up.get(settings.joins().isEmpty() ? Long.MAX_VALUE : MAX_JOIN_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException slow) {
      throw new NodeException(
          "the cluster did not let this node join within "
              + MAX_JOIN_SECONDS
              + " s: it has not formed yet, or one of its nodes is unreachable for the others, or cannot reach "
              + self,
          slow);
    } catch (ExecutionException fault) {
      throw fault.getCause() instanceof NodeException known ? known : fault;
    }
  }
}
