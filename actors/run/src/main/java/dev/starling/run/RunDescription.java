package dev.starling.run;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.check.Check;
import dev.starling.data.Deflated;
import dev.starling.data.Fnv;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.ShortRun;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.EvaluationSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.model.Criterion;
import dev.starling.model.ModelTraits;
import dev.starling.python.PythonCode;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * The complete specification of a run, as plain values. The submitter creates it, every node
 * receives it, and the run directory stores it. Both hosts build their learners from it, so the
 * same run works in real and in virtual time. Names such as {@code mlp:64} or {@code dirichlet:0.1}
 * are parsed where they are used. {@link Keys} declares the valid ranges, and the constructors
 * apply them, so that a description decoded from a message is validated too.
 *
 * @param id identifies the run in the cluster and names its directory
 * @param seed determines the partitions and every random stream of every learner
 * @param learners n, from 1 to {@value Keys#MAX_LEARNERS}
 * @param model such as {@code softmax} or {@code mlp:64}
 * @param topology such as {@code complete} or {@code random-regular:4}
 * @param commonInit whether all learners start from the same θ
 * @param from path, visible to every node, of a saved model that supplies the initial θ and the
 *     preprocessing; "" for none
 * @param stages number of pipeline stages per replica of the model; 1 if each learner holds the
 *     whole model
 * @param stageNodes the node of each learner's stage, by name; empty to let the cluster choose
 * @param stageLayers the number of layers in each stage; empty to balance the stages' memory
 * @param privacy settings of DP-SGD
 * @param personal the tensors and the held-out rows that are each learner's own
 */
@RecordBuilder
public record RunDescription(
    String id,
    long seed,
    int learners,
    Data data,
    String model,
    String topology,
    boolean commonInit,
    Limits limits,
    Steps steps,
    Clock clock,
    Gossip gossip,
    VersionSettings versions,
    DivergenceSettings divergence,
    Measuring measuring,
    Faults faults,
    ChurnPlan churn,
    Checkpoints checkpoints,
    String from,
    int stages,
    List<String> stageNodes,
    List<Integer> stageLayers,
    PrivacySettings privacy,
    PersonalSettings personal)
    implements RunDescriptionBuilder.With {
  private static final double NANOS = 1e9;

  public RunDescription {
    Check.text("run.id", id);
    Check.text("run.model", model);
    Check.text("run.topology", topology);
    Keys.LEARNERS.require(learners);
    steps = steps.endingAt(limits);
    int highest = faults.selectedLinks().highest();
    if (highest >= learners) {
      throw new IllegalArgumentException(
          "faults.links names learner " + highest + ": they are 0 to " + (learners - 1));
    }
    requireCanAttack(faults.attacks(), learners, gossip);
    Keys.STAGES.require(stages);
    stageNodes = List.copyOf(stageNodes);
    StageRules.requireNodes(stages, learners, stageNodes);
    stageLayers = List.copyOf(stageLayers);
    StageRules.requireLayers(stages, stageLayers);
    if (stages > 1) {
      if (!measuring.evaluatedModel().equals(EvaluationSettings.CURRENT)) {
        throw new IllegalArgumentException(
            "measuring.ema-decay and measuring.after-mixing need run.stages = 1, was " + stages);
      }
      StageRules.require(stages, learners, data, topology, steps, clock, gossip, churn);
    }
    requireCanEmbed(model, stages, privacy);
    privacy.requireFits(data, model, limits, stages);
    personal.requireFits(data, stages, privacy);
    boolean isPacedAtSites = data.isAtSites() && !ModelTraits.of(model).embedsColumns();
    if (limits.areUpdatesShared() && (privacy.isEnabled() || isPacedAtSites)) {
      throw new IllegalArgumentException(
          "run.updates must be a number for each learner under DP-SGD and among sites");
    }
    if ((limits.keepsBest() || steps.hasPlateauSchedule()) && (privacy.isEnabled() || stages > 1)) {
      throw new IllegalArgumentException(
          (limits.keepsBest() ? "run.keep-best = on" : "steps.schedule = plateau")
              + " cannot be used with DP-SGD or pipeline stages");
    }
    if (steps.hasPlateauSchedule() && isPacedAtSites) {
      throw new IllegalArgumentException("among sites, steps.schedule = plateau needs tabular");
    }
    boolean needsValidation =
        limits.keepsBest() || steps.hasPlateauSchedule() || limits.stopsEarly();
    if (needsValidation && !data.source().validates()) {
      throw new IllegalArgumentException(
          "data.validation = none leaves no rows on which run.keep-best, run.patience, run.until or steps.schedule = plateau could decide; remove one of the two");
    }
    churn.requireFits(learners, limits.seconds());
    if (gossip.isInRounds() && !divergence.restartsFromPush()) {
      throw new IllegalArgumentException(
          "divergence.recovery = stay-out does not go with "
              + gossip.algorithm().name()
              + ": synchronous learners would wait for that learner forever");
    }
  }

  /** Embeddings are fitted on the rows of all learners, and lie outside the dense layers. */
  private static void requireCanEmbed(String model, int stages, PrivacySettings privacy) {
    if (!ModelTraits.of(model).embedsColumns()) {
      return;
    }
    String obstacle;
    if (privacy.isEnabled()) {
      obstacle = "DP-SGD (privacy.epsilon)";

    } else if (stages > 1) {
      obstacle = "run.stages";
    } else {
      return;
    }
    throw new IllegalArgumentException(
        "the model tabular cannot be used with " + obstacle + "; use an MLP, such as mlp:128,128");
  }

  /**
   * Returns whether the learners take other rows in each epoch. Primal gossip assumes that they
   * share one objective, but a model with embeddings learns the sampling noise of a fixed
   * partition, and the gain then keeps the learners apart.
   */
  public boolean repartitionsEachEpoch() {
    return ModelTraits.of(model).embedsColumns()
        && gossip.algorithm().isPrimal()
        && data.split().equals("iid")
        && !data.isSharded();
  }

  private static void requireCanAttack(AttackPlan attacks, int learners, Gossip gossip) {
    if (attacks.highest() >= learners) {
      throw new IllegalArgumentException(
          "faults.attack names learner " + attacks.highest() + ": they are 0 to " + (learners - 1));
    }
    if (attacks.highest() >= 0 && !gossip.isByUpdates() && !gossip.algorithm().isCustom()) {
      throw new IllegalArgumentException(
          "faults.attack requires an algorithm that mixes after updates, such as swift or dsgd; "
              + gossip.algorithmName()
              + " sends the model without copying it");
    }
    if (attacks.highest() >= 0
        && gossip.isInRounds()
        && !gossip.algorithm().compression().equals(Compressors.NONE)) {
      throw new IllegalArgumentException(
          "faults.attack needs uncompressed models, and in synchronous rounds algorithm.compression = "
              + gossip.algorithm().compression()
              + " compresses them; choose none, or swift in place of "
              + gossip.algorithmName());
    }
  }

  /**
   * Returns the Python code of the model and of the algorithm. Nothing else in a run is executed or
   * unpickled without one of the two, so a node that refuses code need check only these.
   */
  public List<PythonCode> pythonCode() {
    return Stream.of(model, gossip.algorithm().name())
        .filter(PythonCode::isNamedBy)
        .map(PythonCode::parse)
        .toList();
  }

  /** Returns whether the model or the algorithm is a user's, in Python or as a Java class. */
  public boolean hasOwnCode() {
    return Stream.of(model, gossip.algorithm().name())
        .anyMatch(name -> PythonCode.isNamedBy(name) || name.startsWith("class:"));
  }

  /**
   * Returns whether this is a paced {@link ShortRun} whose learners wait for each other if they are
   * on several machines. A stated difference of speeds or a change of members keeps them apart.
   */
  public boolean holdsPacedLearnersBack() {
    return clock.isPaced()
        && !gossip.control().isOn()
        && gossip.algorithm().isAnchored()
        && ShortRun.is(limits.updates())
        && !data.isIid()
        && topology.equals("complete")
        && clock.speeds().stream().distinct().count() == 1
        && churn.events().isEmpty();
  }

  /** Returns whether the run is pipeline-parallel, so that a learner holds only some layers. */
  public boolean isStaged() {
    return stages > 1;
  }

  /** Returns the seed of the hold-out, of the partitions and of synthetic data. */
  public long dataSeed() {
    return data.seed().isEmpty() ? seed : data.seed().get(0);
  }

  /** Returns whether the validation loss decides the length, so that the limits are only a cap. */
  public boolean endsOnPlateau() {
    return steps.hasPlateauSchedule();
  }

  /** Returns whether the run follows {@link TrainingFrequencies}. */
  public boolean weightsByFrequency() {
    return steps.prefersFrequency() && canWeightByFrequency();
  }

  /**
   * Returns whether {@code steps.weighting} has an effect. Only the anchor spreads a rare long step
   * over time, every node must know all partitions, and DP-SGD accounts for every step.
   */
  public boolean canWeightByFrequency() {
    return steps.pooled()
        && gossip.algorithm().isAnchored()
        && !data.placement().isLocal()
        && !data.isSharded()
        && !privacy.isEnabled()
        && !isStaged();
  }

  /** Returns whether each learner validates its model as it steps. */
  public boolean validatesBySteps() {
    return limits.keepsBest() || endsOnPlateau();
  }

  /**
   * Returns whether outliers and copies are kept out of validation. Under DP-SGD, the training rows
   * must decide nothing but the noisy steps.
   */
  public boolean screensHeldOutRows() {
    return !privacy().isEnabled();
  }

  /** Returns the updates per learner at which the run ends; 0 if none, or while the end is open. */
  public long plannedUpdates(Anneal anneal) {
    return endsOnPlateau() && !anneal.isPresent() ? 0 : anneal.shorten(limits.updates());
  }

  /** Returns the mini-batches that each learner trains on; 0 if the updates have no limit. */
  public long stepsPerLearner() {
    return Math.multiplyExact(limits.updates(), steps.perUpdate());
  }

  /**
   * Returns the updates per learner that count toward the limit: the mean if the limit is shared,
   * else those of the slowest learner.
   */
  public long countedUpdates(long ofSlowest, long total) {
    return limits.areUpdatesShared() ? total / learners : ofSlowest;
  }

  /** Returns the run's identity in frames and checkpoints: the FNV-1a hash of its id. */
  public long key() {
    long hash = Fnv.OFFSET_BASIS;
    for (int i = 0; i < id.length(); i++) {
      hash = Fnv.add(hash, id.charAt(i));
    }
    return hash;
  }

  /**
   * Returns whether a cluster's nodes keep automatic checkpoints, each in its own store. A churn
   * plan cannot be resumed, and DP-SGD needs one directory for all nodes.
   */
  public boolean isSavedOnNodes() {
    return checkpoints.isAutomatic()
        && !checkpoints.isOn()
        && churn.events().isEmpty()
        && !privacy.isEnabled();
  }

  /** Returns a copy whose training data are placed as given. */
  public RunDescription withPlacement(DataPlacement placement) {
    return withData(data.withPlacement(placement));
  }

  /** Returns a copy with the fingerprint of its data; see {@link Data#fingerprint}. */
  public RunDescription withDataFingerprint(String fingerprint) {
    return withData(data.withFingerprint(fingerprint));
  }

  /**
   * The data set and its partitioning.
   *
   * @param source such as {@code fashion-mini} or {@code csv:FILE}
   * @param split the partitioning among the learners, such as {@code iid}
   * @param areClassesBalanced whether the loss uses balanced class weights
   * @param fingerprint of the data that all nodes read ({@link dev.starling.data.DataFingerprint});
   *     "" until they have been read
   * @param plan {@link TablePlan#NONE} unless the data are a sharded table that has been surveyed
   * @param dataPlan {@link DataPlan#NONE} unless the run is a stored one, keeps the split of its
   *     start model, or has had a {@link LocalSurvey}
   * @param seed one value, or none to follow the run's seed; see {@link RunDescription#dataSeed}
   * @param sender the {@code HOST:PORT} of a submitter that sends the files to the nodes; "" for
   *     none
   * @param splitsWideBins whether {@code tabular} adds knots to the wide bins of a number; false
   *     only for a stored run whose checkpoints have no such knots
   * @param extendsKnots whether {@code tabular} adds knots to its start model; false likewise
   */
  @RecordBuilder
  public record Data(
      SourceSpec source,
      String split,
      DataPlacement placement,
      boolean areClassesBalanced,
      String fingerprint,
      TablePlan plan,
      DataPlan dataPlan,
      List<Long> seed,
      String sender,
      boolean splitsWideBins,
      boolean extendsKnots)
      implements RunDescriptionDataBuilder.With {
    /** The source of a run among sites, each of which trains on its own table. */
    public static final SourceSpec SITES = SourceSpec.parse("csv:sites:");

    public Data {
      Check.text("data.source", source.text());
      Check.text("data.split", split);
    }

    /** Returns the source on this machine. */
    public DataSource here() {
      return new DataSource(source);
    }

    /** Returns whether a node that lacks the files downloads them. */
    public boolean isSent() {
      return !sender.isEmpty();
    }

    /** Returns whether each node holds only the rows of its learners. */
    public boolean isSharded() {
      return source.has(SourceSpec.SHARDED);
    }

    /** Returns whether the plans are small enough to be sent to the nodes. */
    public boolean fitsMessage() {
      return Stream.of(plan.packed(), dataPlan.columns(), dataPlan.split())
              .mapToLong(part -> part.bytes().length)
              .sum()
          <= Deflated.MAX_SENT_BYTES;
    }

    /** Returns whether the run is among sites. */
    public boolean isAtSites() {
      return source.equals(SITES) && placement.isLocal();
    }

    /** Returns whether all partitions are known to be samples of one distribution. */
    public boolean isIid() {
      String base = split.replaceFirst("^(copies:[^:]*:)+", "");
      return !placement.isLocal() && Stream.of("iid", "quantity").anyMatch(base::startsWith);
    }
  }

  /**
   * Stopping criteria. The run ends at the first one met; updates or seconds must be set.
   *
   * @param updates per learner, 0 for no limit
   * @param seconds 0 for no limit
   * @param until the target for the worst learner's validation score
   * @param patience consecutive evaluations without a better score that end the run; 0 disables it
   * @param areUpdatesShared whether the run ends when the learners together have made n times
   *     {@code updates}, rather than when the slowest learner has made {@code updates}
   * @param keepsBest whether each learner ends with its best validated model
   * @param monitor the score by which patience, the best model, a plateau and tuning decide
   */
  public record Limits(
      long updates,
      double seconds,
      ScoreTarget until,
      int patience,
      boolean areUpdatesShared,
      boolean keepsBest,
      Criterion monitor) {

    public Limits {
      Keys.UPDATES.require(updates);
      Keys.SECONDS.require(seconds);
      Keys.PATIENCE.require(patience);
      if (updates == 0 && seconds == 0) {
        throw new IllegalArgumentException(
            "a run needs an end: set run.updates or run.seconds above 0");
      }
      if (updates == 0 && areUpdatesShared) {
        throw new IllegalArgumentException("learners can share run.updates only if it is above 0");
      }
    }

    /** Returns limits on the length alone, for a run that ends with its last models. */
    public static Limits of(long updates, double seconds) {
      return new Limits(updates, seconds, ScoreTarget.NONE, 0, false, false, Criterion.LOSS);
    }

    /** Returns whether validation scores may end the run. */
    public boolean stopsEarly() {
      return until.isPresent() || patience > 0;
    }
  }

  /**
   * Settings of local training.
   *
   * @param updates passed to every learner, with the limit, pace and staleness bound that follow
   *     from {@link Limits} and {@link Clock}
   * @param batch batch size
   * @param optimizer passed to every learner unchanged; a cosine schedule ends at the run's limits
   * @param pooled whether steps are scaled so that the learners together minimise the pooled loss
   * @param prefersFrequency the choice of {@code steps.weighting}; see {@link #weightsByFrequency}
   */
  @RecordBuilder
  public record Steps(
      UpdateSettings updates,
      int batch,
      OptimizerSettings optimizer,
      boolean pooled,
      boolean prefersFrequency)
      implements RunDescriptionStepsBuilder.With {
    public Steps {
      Keys.BATCH.require(batch);
    }

    /** Returns a copy whose learning rate, if it decays, reaches 0 at the given limits. */
    private Steps endingAt(Limits limits) {
      // A PyTorch optimizer needs the limits for a schedule of its own.
      if (optimizer.schedule().shape() == StepSchedule.Shape.CONSTANT
          && !optimizer.rule().isTorch()) {
        return this;
      }
      long horizonNs = (long) (limits.seconds() * NANOS);
      return withOptimizer(
          optimizer.withSchedule(optimizer.schedule().withHorizon(limits.updates(), horizonNs)));
    }

    private boolean hasPlateauSchedule() {
      return optimizer.schedule().shape() == StepSchedule.Shape.PLATEAU;
    }

    /** Returns τ, the local steps per update. */
    public int perUpdate() {
      return updates.stepsPerUpdate();
    }

    /** Returns whether the τ steps run without mixing in between. */
    public boolean atomic() {
      return updates.atomic();
    }

    /** Returns the initial learning rate. */
    public double stepSize() {
      return optimizer.schedule().initialRate();
    }

    /** Returns the name of the learning-rate schedule, as in {@code steps.schedule}. */
    public String schedule() {
      return optimizer.schedule().shape().text();
    }
  }

  /**
   * The update clock.
   *
   * @param kind "natural" (free-running) or "paced" (rate-limited)
   * @param pace paced clocks only: the pace of a learner of speed 1
   * @param speeds factors of the update rate; learner i of n has entry ⌊i·entries/n⌋
   * @param lead natural clocks only, but see {@link RunDescription#holdsPacedLearnersBack}: the
   *     staleness bound, in updates by which a learner may be ahead of a third of the others; 0 for
   *     no bound
   * @param sparesSlowNodes natural clocks only: whether stragglers get no learners
   */
  public record Clock(
      String kind, UpdatePace pace, List<Double> speeds, int lead, boolean sparesSlowNodes) {

    public Clock {
      Keys.CLOCK.require(kind);
      double updateRate = Keys.UPDATE_RATE.require(pace.updateRate());
      double computeDelaySeconds = pace.computeDelayNs() / NANOS;
      Keys.LEAD.require(lead);
      speeds = List.copyOf(speeds);
      Keys.SPEEDS.require(speeds);
      for (double speed : speeds) {
        if (computeDelaySeconds * updateRate * speed >= 1) {
          throw new IllegalArgumentException(
              "clock.compute-delay of "
                  + (float) computeDelaySeconds
                  + " s leaves no time for "
                  + updateRate * speed
                  + " updates per second");
        }
      }
    }

    /** Returns r, the updates per second of a paced learner of speed 1. */
    public double updateRate() {
      return pace.updateRate();
    }

    public boolean isPaced() {
      return kind.equals("paced");
    }

    public double speedOf(int learner, int learners) {
      return speeds.get((int) ((long) learner * speeds.size() / learners));
    }
  }

  /**
   * Settings of the communication between learners.
   *
   * @param protocol {@code push} (a model goes one way) or {@code exchange} (two learners average
   *     their models, which preserves the sum)
   * @param capacity the gossip-rate policy: {@code law} (λ follows the staleness target), {@code
   *     fixed} (λ is the rate), or an opportunistic scheme, {@code own-model}, {@code freshest} or
   *     {@code last-updater} (λ is the rate if that is above 0, else it follows the target)
   * @param rate λ: pushes per second of a learner; 0 for no gossip
   * @param law the staleness target and its controller; the opportunistic schemes use the target
   * @param mixing decides the weight of a received model
   * @param algorithm gossip, or an algorithm that communicates after updates and ignores the other
   *     components
   * @param timeoutSeconds retransmission timeout of exchanges and rounds; 0 to measure it
   * @param control what the nodes' controllers may choose between machines
   */
  @RecordBuilder
  public record Gossip(
      String protocol,
      String capacity,
      double rate,
      CapacitySettings.Law law,
      GossipMixingRule mixing,
      AlgorithmSettings algorithm,
      double timeoutSeconds,
      ControlSettings control)
      implements RunDescriptionGossipBuilder.With {
    public Gossip {
      Keys.PROTOCOL.require(protocol);
      Keys.CAPACITY.require(capacity);
      Keys.GOSSIP_RATE.require(rate);
      Keys.GOSSIP_TIMEOUT.require(timeoutSeconds);
      if (protocol.equals("exchange") && !mixing.equals(GossipMixingRule.half())) {
        throw new IllegalArgumentException(
            "gossip.protocol = exchange keeps the sum of two models, which takes gossip.mixing ="
                + " uniform and gossip.weight = 0.5");
      }
    }

    /** Returns S*, the target for the mean staleness in updates. */
    public double stalenessTarget() {
      return law.target();
    }

    /** Returns whether learners communicate after updates, instead of at random times of rate λ. */
    public boolean isByUpdates() {
      return algorithm.timing() != Timing.GOSSIP;
    }

    /** Returns whether learners push compressed models at random times. */
    public boolean isCompressedPush() {
      return !isByUpdates() && !algorithm.compression().equals(Compressors.NONE);
    }

    /** Returns whether learners mix in synchronous rounds. */
    public boolean isInRounds() {
      return algorithm.timing() == Timing.SYNCHRONOUS;
    }

    /** Returns whether λ follows the staleness target. */
    public boolean hasTarget() {
      return !isByUpdates() && !isFixedRate();
    }

    /** Returns the name that a user types, such as {@code gossip} or {@code exchange}. */
    public String algorithmName() {
      return isExchange() && !isByUpdates() ? protocol : algorithm.name();
    }

    /** Returns whether λ is given, instead of derived from the staleness target. */
    public boolean isFixedRate() {
      return capacity.equals("fixed") || (isOpportunistic() && rate > 0);
    }

    /** Returns whether the gossip-rate policy is one of the opportunistic comparison schemes. */
    public boolean isOpportunistic() {
      return carriesOnlySenderVersion() || capacity.equals("last-updater");
    }

    /** Returns whether a push carries only its sender's version, and no version vector. */
    public boolean carriesOnlySenderVersion() {
      return capacity.equals("own-model") || capacity.equals("freshest");
    }

    public boolean isExchange() {
      return protocol.equals("exchange");
    }
  }

  /**
   * Measurement intervals.
   *
   * @param evaluationSeconds time between two reports, each with an evaluation on the validation
   *     set
   * @param limitsEvaluation whether evaluations are skipped that would take too much time from
   *     training
   * @param gridSeconds time between two samples of the exact staleness
   * @param windowSeconds window over which staleness is averaged to decide whether it has settled
   * @param emaDecay see {@link EvaluationSettings}
   * @param afterMixing see {@link EvaluationSettings}
   */
  public record Measuring(
      double evaluationSeconds,
      boolean limitsEvaluation,
      double gridSeconds,
      double windowSeconds,
      double emaDecay,
      boolean afterMixing) {

    public Measuring {
      Keys.EVALUATION.require(evaluationSeconds);
      Keys.GRID.require(gridSeconds);
      Keys.WINDOW.require(windowSeconds);
      Keys.EMA_DECAY.require(emaDecay);
    }

    EvaluationSettings evaluatedModel() {
      return new EvaluationSettings(emaDecay, afterMixing);
    }
  }

  /**
   * Faults injected for a test or an experiment.
   *
   * @param loss fraction of the pushes that receivers drop
   * @param delay a {@link Latency} that receivers add to each push
   * @param duplication fraction of the pushes that receivers get twice
   * @param links a {@link LinkSelection} to which loss, delay and duplication apply
   * @param egressBytesPerSecond outbound bandwidth of each node, at least 1; 0 for no limit
   * @param attack an {@link AttackPlan} of the Byzantine learners
   */
  public record Faults(
      double loss,
      String delay,
      double duplication,
      String links,
      double egressBytesPerSecond,
      String attack) {
    public static final Faults NONE = new Faults(0, "none", 0, "", 0, "");

    public Faults {
      Keys.FAULTS_LOSS.require(loss);
      Latency.parse("faults.delay", delay);
      Keys.FAULTS_DUPLICATION.require(duplication);
      LinkSelection.parse("faults.links", links);
      Keys.FAULTS_EGRESS.require(egressBytesPerSecond);
      AttackPlan.parse(attack);
    }

    /** Returns the parsed {@link #delay}. */
    public Latency delayOfPush() {
      return Latency.parse("faults.delay", delay);
    }

    AttackPlan attacks() {
      return AttackPlan.parse(attack);
    }

    /** Returns the parsed {@link #links}. */
    public LinkSelection selectedLinks() {
      return LinkSelection.parse("faults.links", links);
    }
  }
}
