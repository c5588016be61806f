package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.helpers.NOPLogger;

/**
 * Stands in for Akka Cluster: lists the members, and runs the real {@link CoordinatorProtocol} on
 * the oldest.
 */
final class VirtualNodes {
  static final String OWNER = "alice";

  final VirtualNetwork network;
  final List<VirtualNode> members = new ArrayList<>();
  final List<RunEvent> events = new ArrayList<>();
  final Map<String, RunSecret> secrets = new HashMap<>();
  final Set<String> incarnations = new HashSet<>();

  /** The learners whose saved state counts all their steps, until it has been started. */
  final Set<Integer> unclaimedBudgets = new HashSet<>();

  /**
   * The learners that may lack their model, because its node has died or had nobody to give it to.
   */
  final Set<Integer> lostWithNode = new HashSet<>();

  /** The coordinator that the client has last heard of. */
  ActorRef<CoordinatorMessage> contact;

  /** Each node observes only the removals since it joined. */
  private final Map<VirtualNode, Membership> memberships = new HashMap<>();

  private final Set<VirtualNode> unlisted = new HashSet<>();
  private CoordinatorProtocol coordinator;
  private VirtualNode coordinatorNode;
  private int generation;
  private int joined;
  private ActorRef<RunEvent> client;
  private RunEvent end;

  /** Whether the client has exited, so that the test only overhears its events. */
  boolean isClientGone;

  VirtualNodes(long seed, int nodes) {
    network = new VirtualNetwork(seed);
    IntStream.range(0, nodes).forEach(node -> join());
    network.run(30);
  }

  VirtualNode join() {
    return restart(null);
  }

  /** Starts a node under a new address, with the disk of a dead one. */
  VirtualNode restart(VirtualNode dead) {
    VirtualNode node = new VirtualNode("n" + ++joined, this, dead);
    members.add(node);
    memberships.put(node, new Membership(network::nowNs));
    publish();
    return node;
  }

  List<VirtualNode> staying() {
    return members.stream().filter(VirtualNode::isStaying).toList();
  }

  void kill(VirtualNode node) {
    node.isAlive = false;
    loseModelsOf(node);
    network.after(
        1,
        () -> {
          node.isReachable = false;
          publish();
        });
    removeAfter(1 + network.random.nextDouble(8), node, false);
  }

  /** Kills all nodes at once, and returns them. */
  List<VirtualNode> killAll() {
    List<VirtualNode> dead = staying();
    members.forEach(node -> node.isAlive = false);
    dead.forEach(this::loseModelsOf);
    members.clear();
    return dead;
  }

  /** Cuts a node off for less than the time after which it would be removed. */
  void isolate(VirtualNode node, double seconds) {
    node.isReachable = false;
    publish();
    network.after(
        seconds,
        () -> {
          node.isReachable = node.isAlive;
          publish();
        });
  }

  void onLeft(VirtualNode node) {
    boolean hadSuccessor =
        staying().stream().anyMatch(other -> other.joinedSeconds < node.leavingSeconds - 10);
    if (!hadSuccessor || network.seconds() - node.leavingSeconds >= 40) {
      loseModelsOf(node);
    }
    node.isAlive = false;
    removeAfter(2, node, true);
  }

  private void loseModelsOf(VirtualNode node) {
    lostWithNode.addAll(node.slots.keySet());
    lostWithNode.addAll(node.everSaved);
  }

  private void removeAfter(double seconds, VirtualNode node, boolean isGraceful) {
    network.after(
        seconds,
        () -> {
          members.remove(node);
          String address = NodeAddress.text(VirtualNetwork.addressOf(node.name));
          members.forEach(other -> memberships.get(other).recordRemoval(address, isGraceful));
          publish();
        });
  }

  /** Restarts the coordinator on its node, as supervision does. */
  void restartCoordinator() {
    coordinatorNode = null;
    publish();
  }

  /** Lets the coordinator's node observe that a node does not respond. */
  void reportUnreachable(VirtualNode node) {
    memberships
        .get(coordinatorNode)
        .recordUnreachable(NodeAddress.text(VirtualNetwork.addressOf(node.name)));
  }

  /** Starts a new coordinator that has not observed the removal of a node. */
  void restartCoordinatorAfterUnobservedRemoval(VirtualNode node) {
    node.isAlive = false;
    loseModelsOf(node);
    members.remove(node);
    restartCoordinator();
  }

  /** Starts a new coordinator whose listing lacks a live node at first. */
  void restartCoordinatorWithout(VirtualNode node, double seconds) {
    unlisted.add(node);
    restartCoordinator();
    network.after(
        seconds,
        () -> {
          unlisted.remove(node);
          publish();
        });
  }

  private void publish() {
    if (members.isEmpty()) {
      return;
    }
    if (!members.get(0).equals(coordinatorNode)) {
      coordinatorNode = members.get(0);
      int own = ++generation;
      Consumer<Runnable> whileCurrent =
          task -> {
            if (own == generation && coordinatorNode.isAlive) {
              task.run();
            }
          };
      coordinator =
          new CoordinatorProtocol(
              new CoordinatorContext(
                  network.actor(
                      coordinatorNode.name,
                      message -> whileCurrent.accept(() -> coordinator.receive(message))),
                  (delay, task) ->
                      network.after(delay.toNanos() / 1e9, () -> whileCurrent.accept(task)),
                  MessageParts.NONE,
                  new NodeAddress(VirtualNetwork.addressOf(coordinatorNode.name)),
                  memberships.get(coordinatorNode),
                  network::nowNs,
                  NOPLogger.NOP_LOGGER));
    }
    if (coordinatorNode.isAlive) {
      coordinator.onNodes(
          reporters(node -> node.isReachable || node.equals(coordinatorNode)),
          reporters(node -> true));
    }
  }

  private Set<ActorRef<ReporterMessage>> reporters(Predicate<VirtualNode> which) {
    return members.stream()
        .filter(which)
        .filter(node -> !unlisted.contains(node))
        .map(node -> node.reporter)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  void request(CoordinatorMessage message) {
    if (coordinatorNode.isAlive) {
      coordinator.receive(message);
    }
  }

  static RunDescription describe(
      int learners, long updates, double seconds, List<ChurnEvent> churn) {
    return RunDescriptionBuilder.builder(
            TestRun.describe(
                "run", learners, "digits", TestRun.limits(updates, seconds), TestRun.paced(1)))
        .churn(new ChurnPlan(churn, 0))
        .build();
  }

  /** Returns once every node has heard of the run. */
  void submit(RunDescription run) {
    events.clear();
    end = null;
    client = network.actor("client", this::onEvent);
    request(new CoordinatorMessage.Submit(run, true, client, OWNER, true, List.of()));
    await(() -> members.stream().allMatch(VirtualNode::knowsRun));
  }

  private void onEvent(RunEvent event) {
    if (event instanceof RunEvent.Contact latest) {
      contact = latest.coordinator();
      return;
    }
    events.add(event);
    if (event.isLast()) {
      end = event;
    }
    if (event.isLast() && contact != null && !isClientGone) {
      contact.tell(new CoordinatorMessage.Receipt(client));
    }
  }

  /** Repeats a request of a new client until an answer arrives. */
  <A> A ask(Function<ActorRef<A>, CoordinatorMessage> question) {
    List<A> answers = new ArrayList<>();
    ActorRef<A> asker = network.actor("asker", answers::add);
    for (int tries = 0; tries < 100 && answers.isEmpty(); tries++) {
      request(question.apply(asker));
      network.runUntil(() -> !answers.isEmpty(), 4);
    }
    return answers.get(0);
  }

  ClusterStatus status() {
    return ask(CoordinatorMessage.GetStatus::new);
  }

  List<String> waitingRuns() {
    return status().waiting().stream().map(ClusterStatus.WaitingRun::runId).toList();
  }

  /** Starts a short run that nobody follows. */
  void submitDetached(String runId) {
    assertThat(status().runId()).isEmpty();
    request(
        new CoordinatorMessage.Submit(
            describe(2, 5, 0, List.of()).withId(runId),
            true,
            network.actor("gone", event -> {}),
            OWNER,
            true,
            List.of()));
    await(() -> secrets.containsKey(runId));
  }

  void await(BooleanSupplier condition) {
    assertThat(network.runUntil(condition, 1500)).as("the awaited state").isTrue();
  }

  /** Whether the final event has arrived. Events that it has overtaken may follow. */
  boolean hasEnded() {
    return end != null;
  }

  RunEvent awaitEnd() {
    await(this::hasEnded);
    return end;
  }

  RunResult awaitResult() {
    RunEvent end = awaitEnd();
    assertThat(end).isInstanceOf(RunEvent.Finished.class);
    return ((RunEvent.Finished) end).result();
  }

  void assertEndsOnce() {
    network.run(40);
    assertThat(events.stream().filter(RunEvent::isLast).distinct()).hasSize(1);
    assertThat(staying()).noneMatch(node -> node.isRunning);
  }

  /** Returns what the submitter has been told about nodes and placement. */
  List<String> notices() {
    return events.stream()
        .filter(RunEvent.MembershipChange.class::isInstance)
        .map(event -> ((RunEvent.MembershipChange) event).text())
        .toList();
  }

  List<Integer> shares() {
    return members.stream().map(node -> node.slots.size()).toList();
  }
}
