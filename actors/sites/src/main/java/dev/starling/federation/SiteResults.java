package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.Optional;

/**
 * The input of a site's {@code report.html}. It never leaves the site.
 *
 * @param isAgreed whether the sites have decided on a mean; if not, the site has abandoned the run
 * @param mixed the sites whose models are in the final model
 * @param withheld why the submitter gets no model; empty if it gets one
 * @param report with all scores, also those that may not leave
 * @param test the rows behind those scores; empty if there are none, or the tables have changed
 */
public record SiteResults(
    String runId,
    String submitter,
    ModelDescription model,
    boolean isAgreed,
    List<String> mixed,
    String withheld,
    SiteReport report,
    List<String> warnings,
    Optional<PooledCurve> curve,
    Optional<DataSet> test,
    Models models) {

  /** The θ of each model that the report has scored; empty if the site no longer has that θ. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Models(float[] shared, float[] localOnly, float[] personal, float[] start) {}
}
