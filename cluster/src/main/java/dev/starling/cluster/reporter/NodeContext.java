package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneGroup;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.data.DataSet;
import dev.starling.measure.ScoredModels;
import dev.starling.run.InputLogs;
import dev.starling.run.NodeData;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;

/**
 * The parts of a node that its reporter works with.
 *
 * @param name of the node, unique in the cluster
 * @param data where it finds data
 * @param redactsErrors whether the messages of exceptions stay in the node's own log
 * @param inputLogs whose inputs the lanes log
 * @param membership who came and went, as this node has it
 * @param leave takes the node out of the cluster, which goes on; it returns at once
 * @param end ends the node with its cluster; it returns at once
 */
public record NodeContext(
    String name,
    Route route,
    LaneGroup lanes,
    DataPlane plane,
    Directory directory,
    NanoClock clock,
    NodeData data,
    boolean redactsErrors,
    InputLogs inputLogs,
    Membership membership,
    Runnable leave,
    Runnable end) {
  /** A node's own index in its data plane. */
  static final int LOCAL = 0;

  /** Those of {@code learners} that live on this node. */
  BitSet hosted(BitSet learners) {
    BitSet hosted = new BitSet();
    learners.stream().filter(id -> directory.nodeOf(id) == LOCAL).forEach(hosted::set);
    return hosted;
  }

  /** Opens the streams to all nodes of a run and publishes where its learners live; blocks. */
  boolean openRoutes(ReporterMessage.Connect connect) {
    plane.setRoutes(connect.routes());
    int[] indices = connect.routes().stream().mapToInt(plane::addRoute).toArray();
    int[] homes = connect.homes().clone();
    for (int learner = 0; learner < homes.length; learner++) {
      homes[learner] = homes[learner] < 0 ? Directory.UNKNOWN : indices[homes[learner]];
    }
    directory.publish(homes);
    return true;
  }

  /**
   * The learners of this node as they stand, on {@code part} of the data.
   *
   * @param onScored called on a lane after each learner
   */
  CompletionStage<ScoredModels> score(DataSet part, Runnable onScored) {
    return onEachLane(lane -> lane.score(part, onScored)).thenApply(ScoredModels::merge);
  }

  /** Asks every lane the same; the answers are in the order of the lanes. */
  <T> CompletionStage<List<T>> onEachLane(Function<Lane, CompletionStage<T>> question) {
    CompletionStage<List<T>> answers = CompletableFuture.completedFuture(new ArrayList<>());
    for (Lane lane : lanes.all()) {
      answers =
          answers.thenCombine(
              question.apply(lane),
              (list, answer) -> {
                list.add(answer);
                return list;
              });
    }
    return answers;
  }
}
