package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.placement.Balance;
import dev.starling.run.NodeCapacity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives every learner one node. A move has four steps, and each waits until a node's state confirms
 * the one before:
 *
 * <ol>
 *   <li>The target loads the learner's rows, while the learner trains.
 *   <li>The source stops the learner and keeps its state.
 *   <li>The target fetches the state, and starts the next incarnation.
 *   <li>The source discards the state.
 * </ol>
 *
 * <p>A new or lost learner has no source. If the target has no room for the rows, a move that only
 * balances the load is cancelled. Used by the coordinator's thread.
 */
final class LearnerMoves {
  /** A tenth of the learners pause at a time, which also bounds the memory of their states. */
  private static final int LEARNERS_PER_MOVE = 10;

  /** Each move has one message under way, and Akka queues about 3,000 per node. */
  private static final int MAX_MOVES = 1000;

  private final RunState run;
  private final PlacementTable slots;
  private final RunClock clock;
  private final Runnable onChanged;
  private final Map<Integer, RunNode> targets = new TreeMap<>();

  /**
   * The node that has been told to stop a learner and keep its state. That order cannot be taken
   * back.
   */
  private final Map<Integer, RunNode> sources = new TreeMap<>();

  /** The learners whose latest move only balances the load. */
  private final BitSet optional = new BitSet();

  /** The nodes that had no room for an optional move, and get no further one. */
  private final Set<RunNode> full = new HashSet<>();

  /**
   * @param onChanged called when the nodes need new plans
   */
  LearnerMoves(RunState run, RunClock clock, Runnable onChanged) {
    this.run = run;
    this.clock = clock;
    this.onChanged = onChanged;
    slots = run.learnerSlots();
  }

  /** Records a state that a new coordinator has found on a node. */
  void keepSource(int learner, RunNode node) {
    sources.put(learner, node);
  }

  /** Returns whether a trained model would be missing from the result if the clocks stopped now. */
  boolean isModelUnderWay() {
    return !sources.isEmpty();
  }

  /** Advances the moves that a node's state confirms. */
  void hear(RunNode node, List<NodeState.Held> learners) {
    BitSet unconfirmed = slots.on(node);
    for (NodeState.Held held : learners) {
      int learner = held.learner();
      if (node.equals(slots.home(learner)) && held.incarnation() == slots.life(learner)) {
        slots.noteUpdates(learner, held.updates());
        if (held.status().hasSlot() || held.status() == NodeState.Status.SAVING) {
          unconfirmed.clear(learner);
        }
      } else if (node.equals(targets.get(learner))
          && slots.home(learner) == null
          && held.status().hasSlot()
          && held.incarnation() == slots.nextIncarnation(learner)) {
        onStarted(node, held);
      } else if (node.equals(targets.get(learner))
          && held.status() == NodeState.Status.NO_ROOM
          && optional.get(learner)) {
        onNoRoom(node, learner);
      }
    }
    unconfirmed.stream().forEach(this::release);
  }

  private void onNoRoom(RunNode node, int learner) {
    cancel(learner);
    if (full.add(node)) {
      String line =
          "node %s has too little heap for the rows of further learners, so the load stays unbalanced";
      run.tell(new RunEvent.Placed(line.formatted(node.name()), clock.nowSeconds()));
    }
  }

  private void release(int learner) {
    run.handOver(learner, clock.nowSeconds());
    onChanged.run();
  }

  private void onStarted(RunNode node, NodeState.Held held) {
    int learner = held.learner();
    targets.remove(learner);
    sources.remove(learner);
    slots.noteUpdates(learner, held.updates());
    slots.noteLife(learner, held.incarnation());
    run.learnerSlot(learner, node, clock.nowSeconds());
    if (run.isRunning() && !run.beginsAtOnce(learner)) {
      run.membershipLog()
          .onPlaced(learner, clock.nowSeconds())
          .forEach(each -> run.tell(new RunEvent.Recovered(each)));
    }
    onChanged.run();
  }

  /** Cancels the moves that cannot finish, and begins those that are needed. */
  void plan() {
    Set<RunNode> members = Set.copyOf(run.nodes());
    sources.values().retainAll(members);
    for (int learner : List.copyOf(targets.keySet())) {
      RunNode target = targets.get(learner);
      boolean isNeedless =
          run.phase() == RunPhase.ENDING || (run.isEndRequested() && !sources.containsKey(learner));
      if (isNeedless || !members.contains(target) || target.isLeaving()) {
        cancel(learner);
      }
    }
    if (run.phase() == RunPhase.PREPARING || run.phase() == RunPhase.ENDING) {
      return;
    }
    if (run.isPinned() || run.description().isStaged()) {
      planRequiredHomes();
    } else {
      planBalance();
    }
    stopLearnersWhoseRowsAreLoaded();
  }

  private void cancel(int learner) {
    targets.remove(learner);
    if (slots.home(learner) == null) {
      // The target may have used the incarnation.
      run.release(learner, clock.nowSeconds());
    }
    onChanged.run();
  }

  private void planRequiredHomes() {
    double atSeconds = run.isRunning() ? Double.NaN : 0;
    run.stageAffinity().place().forEach(line -> run.tell(new RunEvent.Placed(line, atSeconds)));
    IntStream.range(0, run.size())
        .filter(this::mayGetTarget)
        .forEach(learner ->
            run.requiredHome(learner)
                .filter(node -> isReady(node) && !node.equals(slots.home(learner)))
                .ifPresent(node -> move(learner, node)));
  }

  private void planBalance() {
    List<RunNode> nodes = candidates();
    if (nodes.isEmpty()) {
      return;
    }
    Balance balance =
        Balance.of(
            run.size(),
            nodes.stream().mapToInt(node -> node.route().use().lanes()).toArray(),
            NodeCapacity.isSpread(run.description()));
    List<Integer> open = new ArrayList<>();
    for (int learner = 0; learner < run.size(); learner++) {
      RunNode node = targets.getOrDefault(learner, slots.home(learner));
      int index = node == null ? -1 : nodes.indexOf(node);
      if (index >= 0) {
        balance.put(learner, index);
      } else if (mayGetTarget(learner) && (node == null || node.isReachable())) {
        open.add(learner);
      }
    }
    for (int learner : open) {
      int index = balance.nodeFor(learner);
      balance.put(learner, index);
      move(learner, nodes.get(index));
    }
    boolean isCalm =
        targets.isEmpty()
            && sources.isEmpty()
            && run.nodes().stream().allMatch(RunNode::isReachable);
    if (isCalm && run.isRunning() && !run.isEndRequested()) {
      balance.rebalance(run.size()).forEach((learner, index) -> offer(learner, nodes.get(index)));
    }
  }

  private void offer(int learner, RunNode target) {
    if (!full.contains(target)) {
      move(learner, target);
      optional.set(learner);
    }
  }

  /** Returns the ready nodes by address; the excluded slow ones only if there are no others. */
  private List<RunNode> candidates() {
    List<RunNode> ready =
        run.nodes().stream()
            .filter(this::isReady)
            .sorted(Comparator.comparing(node -> NodeAddress.text(node.address())))
            .toList();
    List<RunNode> fast =
        ready.stream()
            .filter(node -> !run.spared().addresses().contains(NodeAddress.text(node.address())))
            .toList();
    return fast.isEmpty() ? ready : fast;
  }

  private boolean isReady(RunNode node) {
    return node.isAtLeast(run.isRunning() ? RunNode.State.RUNNING : RunNode.State.PREPARED)
        && node.isReachable()
        && !node.isLeaving();
  }

  private boolean mayGetTarget(int learner) {
    return !targets.containsKey(learner) && (!run.isEndRequested() || sources.containsKey(learner));
  }

  private void move(int learner, RunNode target) {
    if (run.hasNotBegun()) {
      // There is no state to keep yet.
      slots.release(learner);
    }
    targets.put(learner, target);
    optional.clear(learner);
    onChanged.run();
  }

  private void stopLearnersWhoseRowsAreLoaded() {
    int limit = Math.max(1, Math.min(MAX_MOVES, run.size() / LEARNERS_PER_MOVE));
    for (RunNode node : run.nodes()) {
      for (NodeState.Held held : node.latest().map(NodeState::learners).orElse(List.of())) {
        int learner = held.learner();
        // A required move goes on without room, so that its target reports the heap that it needs.
        boolean isForced = held.status() == NodeState.Status.NO_ROOM && !optional.get(learner);
        if ((held.status() == NodeState.Status.LOADED || isForced)
            && node.equals(targets.get(learner))
            && node.isReachable()
            && slots.home(learner) != null
            && sources.size() < limit
            && !sources.containsKey(learner)) {
          sources.put(learner, slots.home(learner));
          onChanged.run();
        }
      }
    }
  }

  /**
   * Returns whether a leaving node holds nothing that another node, or the result, could still
   * take.
   */
  boolean mayLeave(RunNode node) {
    boolean isEmpty = slots.on(node).isEmpty() && !sources.containsValue(node);
    boolean hasSuccessor =
        !run.isPinned() && run.nodes().stream().anyMatch(other -> !other.isLeaving());
    return isEmpty || (!hasSuccessor && run.phase() != RunPhase.ENDING);
  }

  List<NodePlan.Incoming> incoming(RunNode node) {
    return learnersOf(targets, node).stream()
        .mapToObj(learner ->
            slots.order(
                learner, Stream.ofNullable(sources.get(learner)).map(RunNode::reporter).toList()))
        .toList();
  }

  BitSet outgoing(RunNode node) {
    return learnersOf(sources, node);
  }

  private static BitSet learnersOf(Map<Integer, RunNode> nodeByLearner, RunNode node) {
    BitSet learners = new BitSet();
    nodeByLearner.forEach((learner, each) -> learners.set(learner, each.equals(node)));
    return learners;
  }
}
