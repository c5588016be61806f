package dev.starling.summary;

import java.util.List;

/**
 * Puts a {@link RunSummary} together. What is not given, or given as null, is absent. Used by one
 * thread.
 */
public final class RunSummaryBuilder {
  private final RunIdentity run;
  private List<Problem> problems;
  private String target;
  private AccuracySummary accuracy;
  private Spread loss;
  private Spread rmse;
  private Spread r2;
  private ClassesSummary classes;
  private FitSummary fit;
  private ConsensusSummary consensus;
  private BaselineSummary bounds;
  private UpdateSummary updates;
  private GossipSummary gossip;
  private MeasuredStaleness staleness;
  private Settling settling;
  private DivergenceSummary divergence;
  private MemorySummary memory;
  private StagesSummary stages;
  private ChurnSummary churn;
  private LaneShares lanes;
  private CheckpointSummary checkpoints;
  private ResumeSummary resumed;
  private List<DepartureSummary> departures;
  private List<ArrivalSummary> arrivals;
  private ReturnsSummary returns;
  private List<OutageSummary> outages;
  private UnlistedEvents unlisted;

  RunSummaryBuilder(RunIdentity run) {
    this.run = run;
  }

  /** See {@link RunSummary#problems}. */
  public RunSummaryBuilder problems(List<Problem> problems) {
    this.problems = problems;
    return this;
  }

  /** See {@link RunSummary#target}. */
  public RunSummaryBuilder target(String target) {
    this.target = target;
    return this;
  }

  /** See {@link RunSummary#accuracy}. */
  public RunSummaryBuilder accuracy(AccuracySummary accuracy) {
    this.accuracy = accuracy;
    return this;
  }

  /** See {@link RunSummary#loss}. */
  public RunSummaryBuilder loss(Spread loss) {
    this.loss = loss;
    return this;
  }

  /** See {@link RunSummary#rmse}. */
  public RunSummaryBuilder rmse(Spread rmse) {
    this.rmse = rmse;
    return this;
  }

  /** See {@link RunSummary#r2}. */
  public RunSummaryBuilder r2(Spread r2) {
    this.r2 = r2;
    return this;
  }

  /** See {@link RunSummary#fit}. */
  public RunSummaryBuilder fit(FitSummary fit) {
    this.fit = fit;
    return this;
  }

  /** See {@link RunSummary#classes}. */
  public RunSummaryBuilder classes(ClassesSummary classes) {
    this.classes = classes;
    return this;
  }

  /** See {@link RunSummary#consensus}. */
  public RunSummaryBuilder consensus(ConsensusSummary consensus) {
    this.consensus = consensus;
    return this;
  }

  /** See {@link RunSummary#bounds}. */
  public RunSummaryBuilder bounds(BaselineSummary bounds) {
    this.bounds = bounds;
    return this;
  }

  /** See {@link RunSummary#updates}. */
  public RunSummaryBuilder updates(UpdateSummary updates) {
    this.updates = updates;
    return this;
  }

  /** See {@link RunSummary#gossip}. */
  public RunSummaryBuilder gossip(GossipSummary gossip) {
    this.gossip = gossip;
    return this;
  }

  /** See {@link RunSummary#staleness}. */
  public RunSummaryBuilder staleness(MeasuredStaleness staleness) {
    this.staleness = staleness;
    return this;
  }

  /** See {@link RunSummary#settling}. */
  public RunSummaryBuilder settling(Settling settling) {
    this.settling = settling;
    return this;
  }

  /** See {@link RunSummary#divergence}. */
  public RunSummaryBuilder divergence(DivergenceSummary divergence) {
    this.divergence = divergence;
    return this;
  }

  /** See {@link RunSummary#memory}. */
  public RunSummaryBuilder memory(MemorySummary memory) {
    this.memory = memory;
    return this;
  }

  /** See {@link RunSummary#stages}. */
  public RunSummaryBuilder stages(StagesSummary stages) {
    this.stages = stages;
    return this;
  }

  /** See {@link RunSummary#churn}. */
  public RunSummaryBuilder churn(ChurnSummary churn) {
    this.churn = churn;
    return this;
  }

  /** See {@link RunSummary#lanes}. */
  public RunSummaryBuilder lanes(LaneShares lanes) {
    this.lanes = lanes;
    return this;
  }

  /** See {@link RunSummary#checkpoints}. */
  public RunSummaryBuilder checkpoints(CheckpointSummary checkpoints) {
    this.checkpoints = checkpoints;
    return this;
  }

  /** See {@link RunSummary#resumed}. */
  public RunSummaryBuilder resumed(ResumeSummary resumed) {
    this.resumed = resumed;
    return this;
  }

  /** See {@link RunSummary#departures}. */
  public RunSummaryBuilder departures(List<DepartureSummary> departures) {
    this.departures = departures;
    return this;
  }

  /** See {@link RunSummary#arrivals}. */
  public RunSummaryBuilder arrivals(List<ArrivalSummary> arrivals) {
    this.arrivals = arrivals;
    return this;
  }

  /** See {@link RunSummary#returns}. */
  public RunSummaryBuilder returns(ReturnsSummary returns) {
    this.returns = returns;
    return this;
  }

  /** See {@link RunSummary#outages}. */
  public RunSummaryBuilder outages(List<OutageSummary> outages) {
    this.outages = outages;
    return this;
  }

  /** See {@link RunSummary#unlisted}. */
  public RunSummaryBuilder unlisted(UnlistedEvents unlisted) {
    this.unlisted = unlisted;
    return this;
  }

  /** The summary of all that was given. */
  public RunSummary build() {
    return new RunSummary(
        run,
        problems,
        target,
        accuracy,
        loss,
        rmse,
        r2,
        classes,
        fit,
        consensus,
        bounds,
        updates,
        gossip,
        staleness,
        settling,
        divergence,
        memory,
        churn,
        lanes,
        checkpoints,
        resumed,
        departures,
        arrivals,
        returns,
        outages,
        unlisted,
        stages);
  }
}
