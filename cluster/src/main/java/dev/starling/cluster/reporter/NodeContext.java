package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.LaneAssignment;
import dev.starling.cluster.aeron.LaneUse;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.files.NodeFiles;
import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneGroup;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.placement.LearnerShards;
import dev.starling.data.DataSet;
import dev.starling.measure.ScoredModels;
import dev.starling.run.InputLogs;
import dev.starling.run.NodeCapacity;
import dev.starling.run.NodeData;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;

/**
 * The parts of a node that its reporter uses.
 *
 * @param name the node's name, unique in the cluster
 * @param data locates the node's data
 * @param files fetches the files of a run that the node lacks
 * @param results stores the results that no client has fetched
 * @param redactsErrors whether exception messages stay in the node's own log
 * @param inputLogs selects the learners whose inputs are recorded
 * @param membership cluster membership as this node observes it
 * @param leave makes this node leave a cluster that continues; does not block
 * @param end shuts this node down together with its cluster; does not block
 */
public record NodeContext(
    String name,
    Route route,
    LaneGroup lanes,
    LearnerShards shards,
    DataPlane plane,
    Directory directory,
    NanoClock clock,
    NodeData data,
    NodeFiles files,
    ResultStore results,
    boolean redactsErrors,
    InputLogs inputLogs,
    Membership membership,
    Runnable leave,
    Runnable end) {
  /** A node's own index in its data plane. */
  static final int LOCAL = 0;

  BitSet hosted(BitSet learners) {
    BitSet hosted = new BitSet();
    learners.stream().filter(id -> directory.nodeOf(id) == LOCAL).forEach(hosted::set);
    return hosted;
  }

  /** Opens the streams to all nodes of a run and publishes its placement; blocks. */
  boolean openRoutes(List<Route> routes, int[] routeByLearner) {
    plane.setRoutes(routes);
    int[] indices = routes.stream().mapToInt(plane::addRoute).toArray();
    int[] nodeByLearner = routeByLearner.clone();
    for (int learner = 0; learner < nodeByLearner.length; learner++) {
      nodeByLearner[learner] =
          nodeByLearner[learner] < 0 ? Directory.UNKNOWN : indices[nodeByLearner[learner]];
    }
    directory.publish(nodeByLearner);
    return true;
  }

  /**
   * Evaluates the current models of this node's learners on {@code part}.
   *
   * @param onScored called on a lane after each learner
   */
  CompletionStage<ScoredModels> score(DataSet part, Runnable onScored) {
    return onEachLane(lane -> lane.score(part, onScored)).thenApply(ScoredModels::merge);
  }

  /**
   * Returns this node's route in a run.
   *
   * @param localNodes the nodes on this machine, including this one
   * @param remoteNodes the nodes on other machines
   */
  Route routeIn(RunDescription run, int localNodes, int remoteNodes) {
    boolean isAlone = localNodes + remoteNodes == 1;
    int count = isAlone || NodeCapacity.isSpread(run) ? route.lanes() : route.use().lanes();
    LaneUse wanted =
        new LaneUse(count, Math.min(count, run.learners()), 0, run.gossip().control().exchanges());
    TransportBudget budget = new TransportBudget(route.availableBytes());
    return route.withUse(budget.fit(wanted, route.lanes(), localNodes, remoteNodes));
  }

  /** Registers a run with all lanes, since the previous run may have used more of them. */
  CompletionStage<List<Boolean>> prepare(PreparedRun run, int lanesInUse) {
    boolean isStandalone = route.port() == Route.NO_PORT;
    RunDescription description = run.description();
    plane.useLanes(
        isStandalone && description.weightsByFrequency() && description.learners() > lanesInUse
            ? LaneAssignment.balanced(
                lanesInUse, description.learners(), run.assembly().frequencies()::of)
            : LaneAssignment.inTurn(lanesInUse));
    return onEach(lanes.all(), lane -> lane.prepare(run));
  }

  /** Returns the lane that runs {@code learner} in the current run. */
  Lane laneOf(int learner) {
    return lanes.lane(plane.laneOf(LOCAL, learner));
  }

  /** Applies {@code question} to the run's lanes, and collects the answers in lane order. */
  <T> CompletionStage<List<T>> onEachLane(Function<Lane, CompletionStage<T>> question) {
    return onEach(lanes.all().subList(0, plane.lanesInUse()), question);
  }

  private static <T> CompletionStage<List<T>> onEach(
      List<Lane> asked, Function<Lane, CompletionStage<T>> question) {
    CompletionStage<List<T>> answers = CompletableFuture.completedFuture(new ArrayList<>());
    for (Lane lane : asked) {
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
