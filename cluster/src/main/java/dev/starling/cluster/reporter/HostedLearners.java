package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.LearnerImage;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.NodeState.Status;
import dev.starling.cluster.messages.ReporterMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;

/**
 * Brings the learners of one node into line with the coordinator's plan. Used by the reporter's
 * thread.
 */
final class HostedLearners {
  private final String runId;
  private final RunHost host;
  private final ActorRef<ReporterMessage> self;
  private final NanoClock clock;
  private final Runnable onChanged;
  private final Map<Integer, Stay> stays = new TreeMap<>();

  /** The learners that have left their slots, until their next node has confirmed them. */
  private final Map<Integer, Stay> saved = new TreeMap<>();

  /** One learner's time on this node. A callback checks that its stay is still the current one. */
  private static final class Stay {
    NodePlan.Incoming order;
    Status status = Status.LOADING;
    long updates;
    StateDownload download;
    LearnerImage image;

    /**
     * The first incarnation that has read the whole image. It may have taken steps that the image
     * lacks.
     */
    int firstReader = NodePlan.Incoming.NOT_YET;

    ResumedLearner resumed;

    // The indexes of the last churn events that were applied.
    int speedEvent = -1;
    int presenceEvent = -1;
    boolean hasSeenChurn;

    NodeState.Held held() {
      return new NodeState.Held(order.learner(), order.incarnation(), status, updates);
    }
  }

  HostedLearners(
      String runId,
      RunHost host,
      ActorRef<ReporterMessage> self,
      NanoClock clock,
      Runnable onChanged) {
    this.runId = runId;
    this.host = host;
    this.self = self;
    this.clock = clock;
    this.onChanged = onChanged;
  }

  /** Starts, stops and discards learners as the plan says. Idempotent. */
  void follow(NodePlan plan) {
    BitSet hosted = BitSet.valueOf(plan.hosted());
    BitSet outgoing = BitSet.valueOf(plan.outgoing());
    Map<Integer, Integer> incarnations =
        plan.incoming().stream()
            .collect(Collectors.toMap(NodePlan.Incoming::learner, NodePlan.Incoming::incarnation));
    saved
        .keySet()
        .removeIf(learner ->
            !outgoing.get(learner) && !(hosted.get(learner) && !stays.containsKey(learner)));
    for (Stay stay : List.copyOf(stays.values())) {
      int learner = stay.order.learner();
      Integer wanted = incarnations.get(learner);
      boolean isIncoming =
          wanted != null
              && (stay.order.incarnation() == NodePlan.Incoming.NOT_YET
                  || stay.order.incarnation() == wanted);
      if (hosted.get(learner) && outgoing.get(learner)) {
        save(stay);
      } else if (!hosted.get(learner) && !isIncoming) {
        stays.remove(learner);
        host.discard(learner);
      }
    }
    plan.incoming().forEach(this::admit);
  }

  private void save(Stay stay) {
    int learner = stay.order.learner();
    saved.put(learner, stays.remove(learner));
    stay.status = Status.SAVING;
    host.save(learner, image -> onSaved(stay, image));
  }

  private void onSaved(Stay stay, LearnerImage image) {
    stay.status = Status.SAVED;
    stay.image = image;
    stay.updates = image.updates();
    onChanged.run();
  }

  private void admit(NodePlan.Incoming order) {
    Stay stay = stays.computeIfAbsent(order.learner(), learner -> new Stay());
    boolean isNew = stay.order == null;
    stay.order = order;
    int learner = order.learner();
    Runnable loaded = () -> onLoadEnded(stay, Status.LOADED);
    boolean trainsElsewhere = order.incarnation() == NodePlan.Incoming.NOT_YET;
    if (isNew && trainsElsewhere) {
      host.tryLoadRows(learner, loaded, () -> onLoadEnded(stay, Status.NO_ROOM));
    } else if (isNew) {
      host.loadRows(learner, loaded);
    } else if (stay.status == Status.NO_ROOM && !trainsElsewhere) {
      stay.status = Status.LOADING;
      host.discard(learner);
      host.loadRows(learner, loaded);
    }
    startIfReady(stay);
  }

  private void onLoadEnded(Stay stay, Status status) {
    if (stay.equals(stays.get(stay.order.learner()))) {
      stay.status = status;
      startIfReady(stay);
      onChanged.run();
    }
  }

  private void startIfReady(Stay stay) {
    NodePlan.Incoming order = stay.order;
    if (stay.status != Status.LOADED || order.incarnation() == NodePlan.Incoming.NOT_YET) {
      return;
    }
    if (order.source().isEmpty()) {
      start(stay, LearnerImage.withoutModel(order.updates()));
    } else if (stay.download == null) {
      stay.download =
          new StateDownload(
              offset ->
                  order
                      .source()
                      .get(0)
                      .tell(
                          new ReporterMessage.ReadState(
                              runId, order.learner(), order.incarnation(), offset, self)),
              clock);
    } else {
      stay.download.retryIfSilent();
    }
  }

  private void start(Stay stay, LearnerImage image) {
    NodePlan.Incoming order = stay.order;
    stay.status = Status.STARTING;
    stay.download = null;
    host.start(
        order.learner(),
        order.incarnation(),
        order.returns() ? Optional.of(image) : Optional.empty(),
        updates -> {
          // A restored learner may have finished already.
          if (stay.status == Status.STARTING) {
            stay.status = Status.STARTED;
          }
          stay.updates = Math.max(stay.updates, updates);
          onChanged.run();
        });
  }

  void answer(ReporterMessage.ReadState read) {
    Stay stay = saved.get(read.learner());
    if (stay == null
        || stay.status != Status.SAVED
        || !read.runId().equals(runId)
        || read.incarnation() <= stay.order.incarnation()
        || read.offset() > stay.image.bytes().length) {
      return;
    }
    byte[] bytes = stay.image.bytes();
    int end = read.offset() + Math.min(bytes.length - read.offset(), StateDownload.PART_BYTES);
    if (end == bytes.length && stay.firstReader == NodePlan.Incoming.NOT_YET) {
      stay.firstReader = read.incarnation();
    }
    read.replyTo()
        .tell(
            new ReporterMessage.StatePart(
                runId,
                read.learner(),
                read.incarnation(),
                read.offset(),
                bytes.length,
                stay.image.hasAllSteps() && stay.firstReader == read.incarnation(),
                Arrays.copyOfRange(bytes, read.offset(), end)));
  }

  void onPart(ReporterMessage.StatePart part) {
    Stay stay = stays.get(part.learner());
    if (stay != null
        && stay.download != null
        && part.runId().equals(runId)
        && part.incarnation() == stay.order.incarnation()) {
      stay.download
          .add(part)
          .ifPresent(state ->
              start(stay, new LearnerImage(stay.order.updates(), part.hasAllSteps(), state)));
    }
  }

  /** Returns the changes that the learners with a slot have not had yet. */
  List<LearnerChange> takeChurn(List<NodePlan.Churn> latest) {
    List<LearnerChange> changes = new ArrayList<>();
    for (NodePlan.Churn churn : latest) {
      Stay stay = stays.get(churn.change().learner());
      if (stay != null && stay.status.hasSlot()) {
        addIfNew(churn, stay, changes);
      }
    }
    stays.values().forEach(stay -> stay.hasSeenChurn = stay.status.hasSlot());
    return changes;
  }

  private static void addIfNew(NodePlan.Churn churn, Stay stay, List<LearnerChange> changes) {
    LearnerChange change = churn.change();
    if (change.kind() == LearnerChange.Kind.SPEED) {
      if (churn.event() > stay.speedEvent) {
        stay.speedEvent = churn.event();
        changes.add(change);
      }
    } else if (churn.event() > stay.presenceEvent) {
      stay.presenceEvent = churn.event();
      if (change.isJoin() && stay.hasSeenChurn) {
        // The node may have missed the leave before this join. In a new slot, both are history.
        changes.add(LearnerChange.leaving(change.learner(), true));
        stay.status = Status.STARTED;
      }
      changes.add(change);
    }
  }

  void onFinished(int learner) {
    Stay stay = stays.get(learner);
    if (stay != null && (stay.status == Status.STARTING || stay.status == Status.STARTED)) {
      stay.status = Status.FINISHED;
      onChanged.run();
    }
  }

  void onResumed(ResumedLearner back) {
    Stay stay = stays.get(back.learner());
    if (stay != null) {
      stay.resumed = back;
    }
  }

  /** Returns how the given learners have resumed, as far as they have done so here. */
  List<ResumedLearner> resumedAmong(Stream<LearnerLoss> missing) {
    return missing
        .map(loss -> stays.get(loss.learner()))
        .filter(stay -> stay != null && stay.resumed != null)
        .map(stay -> stay.resumed)
        .toList();
  }

  void onLeft(int learner, long updates) {
    Stay stay = stays.remove(learner);
    if (stay != null) {
      saved.put(learner, stay);
      onSaved(stay, LearnerImage.withoutModel(updates));
    }
  }

  /** Gives up all moves, so that no learner starts after the clocks have stopped. */
  void cancelMoves() {
    saved.clear();
    for (Stay stay : List.copyOf(stays.values())) {
      if (!stay.status.hasSlot()) {
        stays.remove(stay.order.learner());
        host.discard(stay.order.learner());
      }
    }
  }

  boolean hasUnfinished(BitSet live) {
    return stays.values().stream()
        .anyMatch(stay -> live.get(stay.order.learner()) && stay.status != Status.FINISHED);
  }

  List<NodeState.Held> list() {
    return Stream.concat(saved.values().stream(), stays.values().stream()).map(Stay::held).toList();
  }
}
