package dev.starling.ops.training;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LinkTable;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import java.util.List;
import java.util.function.Consumer;

/** Access to a long-running cluster through a client. */
record RemoteCluster(ClusterClient client) implements ClusterAccess {
  @Override
  public void submit(RunDescription run, RunDirectory directory, Consumer<RunEvent> listener) {
    client.submit(run, FetchedRun.filesToSubmit(directory), listener);
  }

  @Override
  public void endRun(String runId) {
    client.endRun(runId);
  }

  @Override
  public ClusterStatus status() {
    return client.status();
  }

  @Override
  public LinkTable readLinks(RunDescription run, RunResult result) {
    return client.readLinks(run, result);
  }

  @Override
  public void readModels(RunResult result, LearnerModels models) {
    client.readModels(result, models.expect(result.validation()), models::keep);
  }

  @Override
  public float[] readPredictions(RunResult result, int learner) {
    return client.readPredictions(result, learner);
  }

  @Override
  public TableWorkers tableWorkers(RunResult result) {
    return client.tableWorkers(
        result.nodes().stream().map(node -> NodeAddress.text(node.path().address())));
  }

  @Override
  public void release(RunDescription run, List<Integer> missing) {
    client.release(run, missing);
  }
}
