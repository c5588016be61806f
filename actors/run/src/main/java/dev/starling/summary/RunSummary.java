package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.Spread;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The contents of {@code summary.json}. The components, and their nested components, are the
 * documented keys in this order. Immutable.
 *
 * <p>A null component is omitted from the JSON, except for {@link PlaceholderKeys}. A section is
 * null if it does not apply to the run, and a non-finite number, such as the loss of a diverged
 * learner, becomes null. 0 never means "unknown".
 *
 * @param run identity and end of the run; never null
 * @param problems reasons why models are unusable
 * @param notices values that another key selected, and a controller that is off
 * @param notes limits of the model that are no failure, one sentence each
 * @param recipe the hyperparameters that the run has used, stated or derived, by their keys
 * @param target name of the target column
 * @param accuracy test accuracy of each learner's final model, 0 to 1; classification only
 * @param loss mean test loss, over learners
 * @param scores the metrics of the user's model on the test set, by name
 * @param rmse root mean squared test error in the target's unit, over learners; regression only
 * @param r2 R² on the test set, over learners; regression with a non-constant target only
 * @param classes class distribution of the test set, and the saved model's scores per class
 * @param metrics ROC AUC, PR AUC, F1 and log loss of the saved model on the test set
 * @param weighted the weighted loss of the saved model; null without class or sample weights
 * @param weightedMetrics its scores with sample weights; null without them
 * @param start the model of {@code run.from}
 * @param fit training against test score of the saved model
 * @param validation the best model and the end of the run, where the validation loss chose them
 * @param sites the scores of each client, in learner order; null unless the partitions are clients
 * @param privacy the guarantee and the parameters of DP-SGD
 * @param consensus distance between the final models
 * @param bounds the centralised and local-only baselines, if they were computed
 * @param updates number and rate of updates
 * @param gossip gossip traffic
 * @param staleness exact staleness in updates; null for one learner or with stages
 * @param anchor the lag and the pending steps; null unless the algorithm is anchored gossip
 * @param settling how staleness settled after each scheduled change, if there is a target
 * @param divergence diverged models
 * @param memory memory taken by the run; real time only
 * @param churn learners that left a simulation
 * @param lanes use of the worker threads; real time only
 * @param checkpoints cost of checkpoints
 * @param resumed the last resumption after a stop
 * @param departures nodes that left during the run
 * @param arrivals nodes that joined during the run
 * @param returns recoveries of lost or migrated learners
 * @param outages outages of media drivers
 * @param transport the links between nodes; null for a single node
 * @param unlisted departures, arrivals and outages beyond the listed ones
 * @param stages pipeline parallelism
 */
@RecordBuilder
public record RunSummary(
    RunIdentity run,
    List<Problem> problems,
    List<Notice> notices,
    List<String> notes,
    Map<String, String> recipe,
    String target,
    AccuracySummary accuracy,
    Spread loss,
    Map<String, ScoreSummary> scores,
    Spread rmse,
    Spread r2,
    ClassesSummary classes,
    ClassifierMetrics metrics,
    WeightedScore weighted,
    WeightedMetrics weightedMetrics,
    StartSummary start,
    FitSummary fit,
    ValidationSummary validation,
    List<ClientSummary> sites,
    PrivacySummary privacy,
    ConsensusSummary consensus,
    BaselineSummary bounds,
    UpdateSummary updates,
    GossipSummary gossip,
    MeasuredStaleness staleness,
    AnchorSummary anchor,
    Settling settling,
    DivergenceSummary divergence,
    MemorySummary memory,
    ChurnSummary churn,
    LaneShares lanes,
    CheckpointSummary checkpoints,
    ResumeSummary resumed,
    List<NodeDeparture> departures,
    List<NodeArrival> arrivals,
    ReturnsSummary returns,
    List<NodeOutages> outages,
    TransportSummary transport,
    UnlistedEvents unlisted,
    StagesSummary stages) {

  public RunSummary {
    Objects.requireNonNull(run, "run");
    problems = problems == null ? null : List.copyOf(problems);
    notices = notices == null ? null : List.copyOf(notices);
    notes = notes == null ? null : List.copyOf(notes);
    sites = sites == null ? null : List.copyOf(sites);
    departures = departures == null ? null : List.copyOf(departures);
    arrivals = arrivals == null ? null : List.copyOf(arrivals);
    outages = outages == null ? null : List.copyOf(outages);
  }

  /** Returns a builder in which all other sections are absent. */
  public static RunSummaryBuilder builder(RunIdentity run) {
    return RunSummaryBuilder.builder().run(run);
  }

  public RunSummaryBuilder toBuilder() {
    return RunSummaryBuilder.builder(this);
  }

  /** Returns the name of each learner's client; empty unless the partitions are clients. */
  public List<String> clientNames() {
    return sites == null ? List.of() : sites.stream().map(ClientSummary::name).toList();
  }

  /**
   * Returns whether the staleness is best told in SGD steps, because a link, busy cores, a lost
   * node or a bound in steps limited the exchange between machines, whose updates then grow with
   * the staleness, or because primal gossip chose the length of an update.
   */
  @JsonIgnore
  public boolean isStalenessInSteps() {
    ControlSummary control = gossip == null ? null : gossip.control();
    return control != null
        && (control.leftStalenessToLink()
            || (control.usedExchange() && (control.lackedCores() || control.lackedPeers()))
            || control.maxStaleness() != null
            || (run != null && AlgorithmSettings.PRIMAL_GOSSIP.equals(run.algorithm())))
        && staleness != null
        && staleness.steps() != null;
  }

  /** Returns the number of learners whose final model had diverged. */
  public int learnersDiverged() {
    return divergence == null ? 0 : divergence.learners();
  }
}
