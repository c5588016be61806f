package dev.starling.baseline;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.model.Evaluation;
import dev.starling.params.ParameterVector;
import dev.starling.run.Workspace;

/**
 * The evaluation of one model on the test samples of one client.
 *
 * @param rocAuc NaN unless there are two classes, and the client has test samples of both
 */
public record ClientScore(Evaluation test, double rocAuc) {

  /** The score of a client without test samples. */
  public static final ClientScore NONE = new ClientScore(Evaluation.NONE, Double.NaN);

  /** Evaluates θ on the test samples of {@code client}. */
  public static ClientScore of(
      Workspace workspace, ParameterVector theta, DataSplit data, int client) {
    int[] rows = data.clients().testRows(client);
    if (rows.length == 0) {
      return NONE;
    }
    DataSet own = data.test().subset(rows);
    return new ClientScore(workspace.evaluate(theta, own), workspace.rocAuc(theta, own));
  }
}
