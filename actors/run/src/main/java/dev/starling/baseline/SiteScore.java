package dev.starling.baseline;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.model.Evaluation;
import dev.starling.params.ParameterVector;
import dev.starling.run.Workspace;

/**
 * The evaluation of one model on the test samples of one site.
 *
 * @param rocAuc NaN unless there are two classes, and the site has test samples of both
 */
public record SiteScore(Evaluation test, double rocAuc) {

  /** The score of a site without test samples. */
  public static final SiteScore NONE =
      new SiteScore(new Evaluation(Double.NaN, Double.NaN, 0), Double.NaN);

  /** Evaluates θ on the test samples of {@code site}. */
  public static SiteScore of(Workspace workspace, ParameterVector theta, DataSplit data, int site) {
    int[] rows = data.sites().testRows(site);
    if (rows.length == 0) {
      return NONE;
    }
    DataSet own = data.test().subset(rows);
    return new SiteScore(workspace.evaluate(theta, own), workspace.rocAuc(theta, own));
  }
}
