package dev.starling.cluster.client;

import akka.actor.ActorSelection;
import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import dev.starling.cluster.Futures;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.SubmitterFiles;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.LinksRead;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ModelPart;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.ResultFormat;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.measure.LinkGathering;
import dev.starling.measure.LinkPart;
import dev.starling.measure.LinkTable;
import dev.starling.platform.Daemons;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableWorkers;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * A client of a long-running cluster that does not join it: submits, follows and ends runs, and
 * fetches their results. The cluster does not depend on the client. Requests go to the {@link
 * NodeGate} of one node; a run's events come from the coordinator's node. Thread-safe.
 */
public final class ClusterClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final int PROBE_MILLIS = 5_000;
  private static final long POLL_MILLIS = 50;
  private static final long TERMINATION_SECONDS = 10;

  /** How often an unanswered request is sent within {@link #TIMEOUT}. */
  private static final int MAX_ASKED = 3;

  /** Times the gate's timeout, longer than the cluster takes to remove a lost node. */
  private static final int MAX_STATUS_TRIES = 12;

  /**
   * The interval at which an unanswered submission is repeated, each time through the next node.
   */
  private static final Duration RESUBMIT = Duration.ofSeconds(5);

  private final ActorSystem<Void> system;
  private final TlsCredential credential;
  private final ActorRef<CoordinatorMessage> gate;
  private final HostPort contact;
  private final String where;
  private final SubmitterFiles files;
  private volatile Runnable onWait = () -> {};
  private volatile boolean isSealing = true;
  private volatile boolean waits = true;
  private volatile boolean releases = true;
  private volatile boolean isOnlyClient;
  private volatile BooleanSupplier isWorthWaiting = () -> false;

  /** The latest coordinator of a run that this client follows; null before the first. */
  private volatile ActorRef<CoordinatorMessage> coordinator;

  private ClusterClient(
      ActorSystem<Void> system,
      ActorRef<CoordinatorMessage> gate,
      HostPort contact,
      TlsCredential credential) {
    this.credential = credential;
    this.system = system;
    this.gate = gate;
    this.contact = contact;
    files = new SubmitterFiles(system, this::reachableNodes);
    where = system.name() + " at " + contact;
  }

  /**
   * Connects to a cluster through one of its nodes.
   *
   * @param cluster name of the cluster
   * @param node control-plane address of the contact node
   * @param tls certificates that match the cluster's; empty for the user's token
   * @param overrides the user's Akka settings, which take precedence over Starling's
   * @throws NodeException with a one-line message if no node answers or its build differs
   */
  public static ClusterClient connect(
      String cluster, HostPort node, Optional<TlsSettings> tls, Config overrides) {
    return connect(cluster, node, ClientAddress.ANY, TlsCredential.orToken(tls), overrides);
  }

  /**
   * Connects like {@link #connect(String, HostPort, Optional, Config)}, from a chosen address.
   *
   * @param own the address at which the nodes connect back to this client
   */
  public static ClusterClient connect(
      String cluster, HostPort node, ClientAddress own, TlsCredential tls, Config overrides) {
    Optional<HostPort> forwarded = own.forwarded();
    own.requireFreePort(node);
    // SLF4J warns if one thread logs while another initializes it, as the caller may after the
    // probe.
    ILoggerFactory _ = LoggerFactory.getILoggerFactory();
    // Start in parallel: the probe waits, and an actor system takes a second to load its classes.
    CompletableFuture<ActorSystem<Void>> starting =
        Daemons.supply(
            "starling-client-start",
            () ->
                AkkaSettings.start(
                    Behaviors.empty(),
                    cluster,
                    AkkaSettings.forwarded(
                        AkkaSettings.ofClient(own.boundHost(node), own.port(), overrides),
                        forwarded),
                    tls));
    HostPort reached;
    try {
      reached = JoinProbe.require(node, tls, PROBE_MILLIS, (int) TIMEOUT.toMillis());
    } catch (RuntimeException fault) {
      endOnceStarted(starting);
      throw fault;
    }
    ActorSystem<Void> system = Futures.join(starting);
    try {
      HostPort known = BuildGreeter.find(system, reached, Build.current(), BuildGreeter.TIMEOUT);
      ActorRef<CoordinatorMessage> gate =
          ActorRefResolver.get(system).resolveActorRef(NodeGate.path(cluster, known));
      ClusterClient client = new ClusterClient(system, gate, known, tls);
      client.status();
      return client;
    } catch (RuntimeException fault) {
      AkkaSettings.terminate(system, TERMINATION_SECONDS);
      throw fault;
    }
  }

  // The caller already gets the probe's error, and a system that fails to start needs no shutdown.
  @SuppressWarnings("FutureReturnValueIgnored")
  private static void endOnceStarted(CompletableFuture<ActorSystem<Void>> starting) {
    starting.thenAccept(ActorSystem::terminate);
  }

  /**
   * Sets a callback that runs on the waiting thread whenever the client must wait for the
   * coordinator.
   */
  public void onWait(Runnable notice) {
    onWait = notice;
  }

  /**
   * Returns the status of the cluster and its run, or the contact node's own view if the
   * coordinator does not answer.
   */
  public ClusterStatus status() {
    return ask(gate, CoordinatorMessage.GetStatus::new);
  }

  /** Returns the nodes at these control addresses as readers of a sharded table. */
  public TableWorkers tableWorkers(Stream<String> addresses) {
    return new TableWorkers(
        addresses
            .<TableWorkers.Node>map(address -> new RemoteTableReader(system, address))
            .toList());
  }

  /** Returns the reachable nodes by name, as readers of their own tables. */
  public Map<String, TableWorkers.Node> tableReaders() {
    Map<String, TableWorkers.Node> readers = new TreeMap<>();
    reachableNodes()
        .forEach((name, address) -> readers.put(name, new RemoteTableReader(system, address)));
    return readers;
  }

  /** Returns the {@code HOST:PORT} at which the nodes reach this client. */
  public String address() {
    return NodeAddress.text(system.address());
  }

  public SubmitterFiles files() {
    return files;
  }

  private Map<String, String> reachableNodes() {
    return awaitCoordinator().nodes().stream()
        .filter(ClusterStatus.NodeStatus::isReachable)
        .collect(
            Collectors.toMap(
                ClusterStatus.NodeStatus::name,
                ClusterStatus.NodeStatus::address,
                (first, second) -> first));
  }

  /** Returns the contact node's account of itself. */
  public NodeIdentity identity() {
    return NodeIdentity.ask(system, contact, TIMEOUT)
        .join()
        .orElseThrow(() -> new NodeException("node " + where + " did not identify itself", null));
  }

  /** Informs the contact node of another node of its cluster. */
  public void greet(HostPort from) {
    gate.tell(new CoordinatorMessage.Greet(from.toString()));
  }

  /**
   * Returns the status as soon as the coordinator answers. After the loss of the coordinator's
   * node, the failover takes a few seconds.
   *
   * @throws NodeException if no coordinator answers in time
   */
  public ClusterStatus awaitCoordinator() {
    ClusterStatus status = status();
    if (!status.isOfCoordinator()) {
      onWait.run();
    }
    for (int tries = 1; !status.isOfCoordinator(); tries++) {
      if (tries % MAX_STATUS_TRIES == 0 && !isWorthWaiting()) {
        throw noCoordinator(where);
      }
      status = status();
    }
    return status;
  }

  /**
   * Waits until the coordinator knows at least {@code count} reachable nodes. A run begins with the
   * nodes that the coordinator knows, and a node's registration can reach the coordinator seconds
   * after the node has become a member.
   *
   * @param check runs between the polls, and ends the wait by throwing
   * @throws NodeException if nodes are still missing after the timeout
   */
  public void awaitNodes(int count, Duration timeout, Runnable check) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(POLL_MILLIS);
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + timeout.toNanos();
    for (List<String> names = reachableNames(); names.size() < count; names = reachableNames()) {
      check.run();
      boolean isLate = SystemNanoClock.INSTANCE.nanoTime() - deadlineNs >= 0;
      if (isLate && isWorthWaiting()) {
        deadlineNs += timeout.toNanos();
      } else if (isLate) {
        throw new NodeException(
            "only %s of %s nodes (%s) reached the coordinator within %s s: see the logs of the others"
                .formatted(names.size(), count, String.join(", ", names), timeout.toSeconds()),
            null);
      }
      idle.idle();
    }
  }

  private List<String> reachableNames() {
    return awaitCoordinator().nodes().stream()
        .filter(ClusterStatus.NodeStatus::isReachable)
        .map(ClusterStatus.NodeStatus::name)
        .toList();
  }

  public static NodeException noCoordinator(String where) {
    return new NodeException(
        "nodes of cluster "
            + where
            + " respond, but the coordinator does not, and no node has replaced it: check"
            + " starling status and the nodes' --on-split setting",
        null);
  }

  /** Disables frame encryption for runs submitted by this client. */
  public void leaveFramesOpen() {
    isSealing = false;
  }

  /** Makes a busy cluster refuse this client's runs, which otherwise wait for their turn. */
  public void refuseToWait() {
    waits = false;
  }

  /**
   * Submits without an owner, so that nodes that serve only this client write no results.
   *
   * @param areWorking asked after each timeout whether the nodes are merely slow
   */
  public void useAlone(BooleanSupplier areWorking) {
    isOnlyClient = true;
    isWorthWaiting = areWorking;
  }

  /** Returns whether a wait that has timed out should begin again; see {@link #useAlone}. */
  public boolean isWorthWaiting() {
    return isWorthWaiting.getAsBoolean();
  }

  /** Makes {@link #release} do nothing. */
  public void leaveResults() {
    releases = false;
  }

  /** Returns the {@link Owner} of this client's runs. */
  public String owner() {
    return isOnlyClient ? "" : Owner.of(credential);
  }

  /**
   * Submits a run, and repeats that until an event arrives, because the contact node or the
   * coordinator may be lost meanwhile. By default its frames are encrypted.
   *
   * @param runFiles stored with the results, for whoever fetches them
   * @param listener receives the run's events on an actor thread
   * @throws NodeException if no coordinator answers
   */
  public void submit(
      RunDescription run, List<CoordinatorMessage.RunFile> runFiles, Consumer<RunEvent> listener) {
    List<ActorRef<CoordinatorMessage>> gates = actorsOnNodes(NodeGate.NAME);
    files.offerAttachments(run);
    CompletableFuture<RunEvent> first = new CompletableFuture<>();
    CoordinatorMessage submit =
        new CoordinatorMessage.Submit(
            run,
            isSealing,
            listenerActor(listener.andThen(first::complete)),
            owner(),
            waits,
            runFiles);
    MessageParts parts = MessageParts.of(system);
    parts.tell(gate, submit);
    AtomicInteger attempts = new AtomicInteger();
    Cancellable repeating =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                RESUBMIT,
                RESUBMIT,
                () -> parts.tell(gates.get(attempts.getAndIncrement() % gates.size()), submit),
                system.executionContext());
    CompletableFuture<Void> _ = first.thenRun(repeating::cancel);
  }

  /** Returns what the reachable nodes store of a run. */
  public StoredResults stored(String runId) {
    return new StoredResults(
        this, new ResultFormat(system), actorsOnNodes(ReporterMessage.ACTOR), runId);
  }

  private <M> List<ActorRef<M>> actorsOnNodes(String name) {
    return reachableNodes().values().stream()
        .map(address -> "akka://" + system.name() + "@" + address + "/user/" + name)
        .map(ActorRefResolver.get(system)::<M>resolveActorRef)
        .toList();
  }

  /**
   * Takes over the events of a run that another client submitted; that client receives no more.
   *
   * @param part index of the run's part, from 0
   * @param listener receives the events from now on, starting with the returned one, on any thread
   * @return {@link RunEvent.Following} if the run has not ended, its final event if it ended last
   *     or its results wait, and {@link RunEvent.Unknown} otherwise
   */
  public RunEvent follow(String runId, int part, Consumer<RunEvent> listener) {
    awaitCoordinator();
    CompletableFuture<RunEvent> answer = new CompletableFuture<>();
    ActorRef<RunEvent> follower =
        listenerActor(event -> {
          if (answer.isDone() || !event.isLast()) {
            listener.accept(event);
          }
          answer.complete(event);
        });
    gate.tell(new CoordinatorMessage.Follow(runId, part, follower));
    RunEvent first = awaited(answer.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    if (!first.isLast()) {
      return first;
    }
    // The coordinator knows only the last run, and not the nodes that have restarted since.
    RunEvent end =
        stored(runId)
            .outcome()
            .filter(outcome -> outcome.run().checkpoints().part() == part)
            .map(StoredOutcome::finalEvent)
            .orElse(first);
    listener.accept(end);
    return end;
  }

  private ActorRef<RunEvent> listenerActor(Consumer<RunEvent> listener) {
    return system.systemActorOf(
        EventForwarder.create(listener, latest -> coordinator = latest),
        "submitter-" + UUID.randomUUID(),
        Props.empty());
  }

  /**
   * Asks the coordinator to end a run early, with a result. A client that follows the run can end
   * it even after the contact node has gone.
   */
  public void endRun(String runId) {
    gate.tell(new CoordinatorMessage.EndRun(runId, ""));
    if (coordinator != null) {
      coordinator.tell(new CoordinatorMessage.EndRun(runId, ""));
    }
  }

  /** Ends a run or takes it out of the queue, in this user's name, which its owner is told. */
  public void stopRun(String runId) {
    gate.tell(new CoordinatorMessage.EndRun(runId, owner()));
  }

  /**
   * Lets the nodes delete the results of a run, once they have been fetched.
   *
   * @param missing the learners whose models were not fetched; their nodes keep the results
   */
  public void release(RunDescription run, List<Integer> missing) {
    if (!releases) {
      return;
    }
    CoordinatorMessage release = new CoordinatorMessage.Release(RunPart.of(run), missing);
    gate.tell(release);
    if (coordinator != null) {
      coordinator.tell(release);
    }
  }

  /** Asks the named node to leave the cluster, or all nodes for "". */
  public void stopNodes(String name) {
    gate.tell(new CoordinatorMessage.StopNodes(name, owner()));
  }

  /**
   * Fetches the model of every present learner after its run has ended. Skips the learners of a
   * node that has gone since.
   *
   * @param first the learner to begin with
   * @param models receives each learner's index and θ on the calling thread
   * @throws NodeException if a node has gone, and no other one has a model
   */
  public void readModels(RunResult result, int first, BiConsumer<Integer, float[]> models) {
    Map<Integer, NodeException> silent = new TreeMap<>();
    boolean hasModel = false;
    for (int i = 0; i < result.nodeByLearner().length; i++) {
      int learner = (first + i) % result.nodeByLearner().length;
      int home = result.nodeByLearner()[learner];
      if (home < 0 || silent.containsKey(home)) {
        continue;
      }
      float[] theta = {};
      try {
        theta = readModel(result.runId(), learner, result.nodes().get(home));
      } catch (NodeException gone) {
        rethrowIfInterrupted(gone);
        silent.put(home, gone);
      }
      if (theta.length > 0) {
        hasModel = true;
        models.accept(learner, theta);
      }
    }
    if (!hasModel && !silent.isEmpty()) {
      throw silent.values().iterator().next();
    }
  }

  /** Fetches a learner's test predictions; empty if its node has none, or has gone. */
  public float[] readPredictions(RunResult result, int learner) {
    ActorRef<ReporterMessage> node = result.nodes().get(result.nodeByLearner()[learner]);
    try {
      return joinParts(from ->
          ask(node, to -> new ReporterMessage.ReadPredictions(result.runId(), learner, from, to)));
    } catch (NodeException gone) {
      rethrowIfInterrupted(gone);
      return new float[0];
    }
  }

  /** Fetches the traffic on each link after {@code run} has ended, from the nodes that respond. */
  public LinkTable readLinks(RunDescription run, RunResult result) {
    LinkGathering gathering = new LinkGathering(RunAssembly.originsOf(run));
    List<ActorRef<ReporterMessage>> responding = new ArrayList<>(result.nodes());
    while (!gathering.isComplete()) {
      List<LinkPart> parts = new ArrayList<>();
      for (ActorRef<ReporterMessage> node : List.copyOf(responding)) {
        try {
          parts.add(readLinks(run.id(), gathering.next(), node));
        } catch (NodeException gone) {
          rethrowIfInterrupted(gone);
          responding.remove(node);
        }
      }
      Optional<LinkPart> part =
          parts.stream().filter(each -> each.sent().length > 0).reduce(LinkPart::plus);
      if (part.isEmpty()) {
        // The nodes have no counters of this run.
        break;
      }
      gathering.add(part.get());
    }
    return gathering.table();
  }

  /** An interrupted wait says nothing about the node. */
  static void rethrowIfInterrupted(NodeException fault) {
    if (fault.getCause() instanceof InterruptedException) {
      throw fault;
    }
  }

  private LinkPart readLinks(String runId, long from, ActorRef<ReporterMessage> node) {
    LinksRead read = ask(node, replyTo -> new ReporterMessage.ReadLinks(runId, from, replyTo));
    return read.part();
  }

  private float[] readModel(String runId, int learner, ActorRef<ReporterMessage> node) {
    return joinParts(
        from -> ask(node, replyTo -> new ReporterMessage.ReadModel(runId, learner, from, replyTo)));
  }

  /**
   * Returns a whole model, or an empty one if the node does not have it up to the last part.
   *
   * @param parts fetches the part that starts at an index
   */
  static float[] joinParts(IntFunction<ModelPart> parts) {
    // Growing one array part by part would take time quadratic in the size of the model.
    List<float[]> received = new ArrayList<>();
    int from = 0;
    ModelPart part;
    do {
      part = parts.apply(from);
      if (part.from() != from) {
        // The node has restarted or begun another run, and answers that the learner is absent.
        return new float[0];
      }
      received.add(part.values());
      from += part.values().length;
    } while (!part.isLast());
    FloatBuffer theta = FloatBuffer.allocate(from);
    received.forEach(theta::put);
    return theta.array();
  }

  /**
   * Sends an idempotent request with retries, because a message is lost if a connection has just
   * broken, for example to a node that restarted at the same address. Addresses the actor by path,
   * because Akka drops messages sent by reference to that address once the earlier node has said
   * goodbye.
   */
  // The outcome of each attempt completes the one shared future.
  @SuppressWarnings({"FutureReturnValueIgnored", "unchecked"})
  <Q, A> A ask(ActorRef<Q> recipient, Function<ActorRef<A>, Q> question) {
    ActorSelection node = Adapter.toClassic(system).actorSelection(recipient.path());
    CompletableFuture<A> answer = new CompletableFuture<>();
    for (int asked = 0; asked < MAX_ASKED && !answer.isDone(); asked++) {
      Patterns.askWithReplyTo(node, replyTo -> question.apply(Adapter.<A>toTyped(replyTo)), TIMEOUT)
          .whenComplete((reply, fault) -> {
            if (fault == null) {
              answer.complete((A) reply);
            } else {
              answer.completeExceptionally(fault);
            }
          });
      await(answer, TIMEOUT.dividedBy(MAX_ASKED));
    }
    if ((!answer.isDone() || answer.isCompletedExceptionally()) && isWorthWaiting()) {
      return ask(recipient, question);
    }
    answer.completeExceptionally(
        new TimeoutException("no response after " + MAX_ASKED + " attempts"));
    return awaited(answer);
  }

  private static void await(CompletableFuture<?> answer, Duration most) {
    try {
      answer.get(most.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException notYet) {
      // The caller inspects the future itself.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new NodeException("interrupted while waiting for a node's response", interrupted);
    }
  }

  private <A> A awaited(CompletableFuture<A> answer) {
    try {
      return answer.join();
    } catch (CompletionException fault) {
      if (fault.getCause() instanceof TimeoutException) {
        throw new NodeException(
            "no node of cluster "
                + where
                + " responded within "
                + TIMEOUT.toSeconds()
                + " s: check that a node is running there with this cluster name, and"
                + " that it can reach this machine",
            fault);
      }
      throw fault;
    }
  }

  @Override
  public void close() {
    AkkaSettings.terminate(system, TERMINATION_SECONDS);
  }
}
