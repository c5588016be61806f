package dev.starling.run;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.VersionSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;

/**
 * Everything that decides how a run goes, as plain values: what the submitter writes, what every
 * node receives, and what the run directory keeps. Both hosts build their learners from it, so a
 * run moves between real and virtual time unchanged. Names such as {@code mlp:64} or {@code
 * dirichlet:0.1} are parsed where they are used; {@link Keys} declares the valid ranges; the
 * constructors apply them, so that a description decoded from a message is checked too.
 *
 * @param id names the run in the cluster and its directory
 * @param seed decides the partitions and every random stream of every learner
 * @param learners n, from 1 to {@value Keys#MAX_LEARNERS}
 * @param model such as {@code softmax} or {@code mlp:64}
 * @param topology such as {@code complete} or {@code random-regular:4}
 * @param commonInit whether all learners start from one θ
 * @param churn who comes, goes and changes speed in mid-run
 * @param checkpoints where and how often learners are saved
 * @param from a saved model that all learners begin from, and whose data say how these are read, as
 *     a path that every node sees; "" for none
 * @param stages learners that hold one copy of the model together, each a stage of it; 1 where each
 *     holds all of it
 * @param stageNodes for each learner the name of the node that is to hold its stage; empty to let
 *     the cluster choose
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
    List<String> stageNodes)
    implements RunDescriptionBuilder.With {
  public RunDescription {
    Check.text("run.id", id);
    Check.text("run.model", model);
    Check.text("run.topology", topology);
    Keys.LEARNERS.require(learners);
    int highest = faults.selectedLinks().highest();
    if (highest >= learners) {
      throw new IllegalArgumentException(
          "faults.links names learner " + highest + ": they are 0 to " + (learners - 1));
    }
    requireCanAttack(faults.attacks(), learners, gossip);
    Keys.STAGES.require(stages);
    stageNodes = List.copyOf(stageNodes);
    StageRules.requireNodes(stages, learners, stageNodes);
    if (stages > 1) {
      StageRules.require(stages, learners, data, topology, steps, clock, gossip, churn);
    }
    churn.requireFits(learners, limits.seconds());
    if (gossip.isInRounds() && !divergence.restartsFromPush()) {
      throw new IllegalArgumentException(
          "divergence.recovery = stay-out does not go with "
              + gossip.algorithm().name()
              + ": in rounds all would wait for that learner for ever");
    }
  }

  private static void requireCanAttack(AttackPlan attacks, int learners, Gossip gossip) {
    if (attacks.highest() >= learners) {
      throw new IllegalArgumentException(
          "faults.attack names learner " + attacks.highest() + ": they are 0 to " + (learners - 1));
    }
    if (attacks.highest() >= 0 && !gossip.isByUpdates()) {
      throw new IllegalArgumentException(
          "faults.attack goes with algorithms that mix after updates, such as swift or dsgd; "
              + gossip.algorithmName()
              + " sends θ from where it lies");
    }
    if (attacks.highest() >= 0
        && gossip.isInRounds()
        && !gossip.algorithm().compression().equals(Compressors.NONE)) {
      throw new IllegalArgumentException(
          "faults.attack alters numbers, and in rounds algorithm.compression = "
              + gossip.algorithm().compression()
              + " sends none; choose none, or swift in place of "
              + gossip.algorithmName());
    }
  }

  /** Whether a learner holds a part of the model alone. */
  public boolean isStaged() {
    return stages > 1;
  }

  /** Identity of the run, as frames and checkpoints carry it: FNV-1a of its id. */
  public long key() {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < id.length(); i++) {
      hash = (hash ^ id.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /** Returns a copy whose training data are placed as given. */
  public RunDescription withPlacement(DataPlacement placement) {
    return withData(data.withPlacement(placement));
  }

  /** Returns a copy with the fingerprint of its data; see {@link Data#print}. */
  public RunDescription withDataFingerprint(String fingerprint) {
    return withData(data.withPrint(fingerprint));
  }

  /** Of a run whose learners each hold all of the model. */
  public RunDescription(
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
      String from) {
    this(
        id,
        seed,
        learners,
        data,
        model,
        topology,
        commonInit,
        limits,
        steps,
        clock,
        gossip,
        versions,
        divergence,
        measuring,
        faults,
        churn,
        checkpoints,
        from,
        1,
        List.of());
  }

  /** Of a run whose learners all stay as they are, and are not saved. */
  public RunDescription(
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
      Faults faults) {
    this(
        id,
        seed,
        learners,
        data,
        model,
        topology,
        commonInit,
        limits,
        steps,
        clock,
        gossip,
        versions,
        divergence,
        measuring,
        faults,
        ChurnPlan.NONE,
        Checkpoints.NONE,
        "");
  }

  /**
   * The data.
   *
   * @param source such as {@code fashion-mini} or {@code csv:FILE}
   * @param split how it is divided among the learners, such as {@code iid}
   * @param placement where the training data lie
   * @param areClassesBalanced whether every class weighs as much as any other in a step, however
   *     few samples it has
   * @param print of what all nodes read, by which they are known ({@link
   *     dev.starling.data.DataFingerprint}); "" before anybody has read them
   */
  @RecordBuilder
  public record Data(
      String source,
      String split,
      DataPlacement placement,
      boolean areClassesBalanced,
      String print)
      implements RunDescriptionDataBuilder.With {
    public Data {
      Check.text("data.source", source);
      Check.text("data.split", split);
    }

    /** Of data that nobody has read yet. */
    public Data(String source, String split, DataPlacement placement) {
      this(source, split, placement, false, "");
    }

    /** Of data that every node can read. */
    public Data(String source, String split) {
      this(source, split, DataPlacement.SHARED);
    }
  }

  /**
   * When the run ends: at whichever limit comes first. At least one must be set.
   *
   * @param updates per learner, 0 for no limit; the run ends when the slowest is there
   * @param seconds 0 for no limit
   * @param untilAccuracy ends when the worst learner's validation accuracy reaches it; 0 for never
   * @param patience evaluations in a row without a lower loss that end the run; 0 for never
   */
  public record Limits(long updates, double seconds, double untilAccuracy, int patience) {
    public Limits {
      Keys.UPDATES.require(updates);
      Keys.SECONDS.require(seconds);
      Check.within("the target accuracy", untilAccuracy, 0, 1);
      Keys.PATIENCE.require(patience);
      if (updates == 0 && seconds == 0) {
        throw new IllegalArgumentException(
            "a run needs an end: set run.updates or run.seconds above 0");
      }
    }

    /** Of a run that loses no patience. */
    public Limits(long updates, double seconds, double untilAccuracy) {
      this(updates, seconds, untilAccuracy, 0);
    }
  }

  /**
   * The local training.
   *
   * @param perUpdate τ: local steps per update
   * @param batch batch size
   * @param optimizer handed to every learner as it is; a cosine schedule ends at the run's limits
   * @param atomic whether the τ steps run as one input, with no mixing in between
   * @param pooled whether steps are scaled so that all learners together minimise the pooled loss
   */
  public record Steps(
      int perUpdate, int batch, OptimizerSettings optimizer, boolean atomic, boolean pooled) {
    public Steps {
      Keys.TAU.require(perUpdate);
      Keys.BATCH.require(batch);
    }

    /** Returns the initial learning rate. */
    public double stepSize() {
      return optimizer.schedule().initialRate();
    }

    /** Returns the name of the learning-rate schedule, as in {@code steps.schedule}. */
    public String schedule() {
      return optimizer.schedule().shape().name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The update clock.
   *
   * @param kind {@code natural} (the next update starts when the last one ends) or {@code paced}
   * @param updateRate r: updates per second of a learner of speed 1, paced clocks only
   * @param computeDelaySeconds c: the fixed part of the time between updates
   * @param speeds factors of the update rate; learner i of n has entry ⌊i·entries/n⌋
   * @param lead natural clocks only: updates by which a learner may be ahead of a third of the
   *     others before it waits for news of them, for a moment; 0 for any
   * @param sparesSlowNodes natural clocks only: whether a node that would hold up all others gets
   *     no learners
   */
  public record Clock(
      String kind,
      double updateRate,
      double computeDelaySeconds,
      List<Double> speeds,
      int lead,
      boolean sparesSlowNodes) {

    /** Learners that wait for nobody. */
    public Clock(String kind, double updateRate, double computeDelaySeconds, List<Double> speeds) {
      this(kind, updateRate, computeDelaySeconds, speeds, 0, false);
    }

    public Clock {
      Keys.CLOCK.require(kind);
      Keys.UPDATE_RATE.require(updateRate);
      Keys.COMPUTE_DELAY.require(computeDelaySeconds);
      Keys.LEAD.require(lead);
      speeds = List.copyOf(speeds);
      Keys.SPEEDS.require(speeds);
      for (double speed : speeds) {
        if (computeDelaySeconds * updateRate * speed >= 1) {
          throw new IllegalArgumentException(
              "clock.compute-delay of "
                  + computeDelaySeconds
                  + " s leaves no time for "
                  + updateRate * speed
                  + " updates per second");
        }
      }
    }

    public boolean isPaced() {
      return kind.equals("paced");
    }

    /** The speed of one learner. */
    public double speedOf(int learner, int learners) {
      return speeds.get((int) ((long) learner * speeds.size() / learners));
    }
  }

  /**
   * The gossip process.
   *
   * @param protocol {@code push} (a model goes one way) or {@code exchange} (two learners average
   *     their models so that the sum is kept)
   * @param capacity {@code law} (λ follows the staleness target), {@code fixed} (λ is the rate), or
   *     an opportunistic scheme, {@code own-model}, {@code freshest} or {@code last-updater} (λ is
   *     the rate if that is above 0, else it follows the target)
   * @param rate λ: pushes per second of a learner; 0 for no gossip
   * @param law the staleness target and its controller; the opportunistic schemes use the target
   * @param mixing decides the weight of a received model
   * @param algorithm what learners follow after each update, where all else here means nothing; or
   *     gossip
   */
  public record Gossip(
      String protocol,
      String capacity,
      double rate,
      CapacitySettings.Law law,
      GossipMixingRule mixing,
      AlgorithmSettings algorithm) {
    public Gossip {
      Keys.PROTOCOL.require(protocol);
      Keys.CAPACITY.require(capacity);
      Keys.GOSSIP_RATE.require(rate);
      if (protocol.equals("exchange") && !mixing.equals(GossipMixingRule.half())) {
        throw new IllegalArgumentException(
            "gossip.protocol = exchange keeps the sum of two models, which takes gossip.mixing ="
                + " uniform and gossip.weight = 0.5");
      }
    }

    /** Gossip on own clocks. */
    public Gossip(
        String protocol,
        String capacity,
        double rate,
        CapacitySettings.Law law,
        GossipMixingRule mixing) {
      this(protocol, capacity, rate, law, mixing, AlgorithmSettings.GOSSIP);
    }

    /** Returns S*, the target for the mean staleness in updates. */
    public double stalenessTarget() {
      return law.target();
    }

    /** Whether learners turn to others after each update, and not at random times of rate λ. */
    public boolean isByUpdates() {
      return algorithm.timing() != Timing.GOSSIP;
    }

    /** Whether learners push at random times, and compress what they push. */
    public boolean isPackedPush() {
      return !isByUpdates() && !algorithm.compression().equals(Compressors.NONE);
    }

    /** Whether they wait for each other then. */
    public boolean isInRounds() {
      return algorithm.timing() == Timing.SYNCHRONOUS;
    }

    /** Whether λ follows the staleness target. */
    public boolean hasTarget() {
      return !isByUpdates() && !isFixedRate();
    }

    /** As it is typed: {@code gossip}, {@code exchange} or another. */
    public String algorithmName() {
      return isExchange() && !isByUpdates() ? protocol : algorithm.name();
    }

    /** Whether λ is given; else it follows the staleness target. */
    public boolean isFixedRate() {
      return capacity.equals("fixed") || (isOpportunistic() && rate > 0);
    }

    /** Whether λ is that of one of the schemes that the law is held against. */
    public boolean isOpportunistic() {
      return tellsOfSourceAlone() || capacity.equals("last-updater");
    }

    /** Whether a push refreshes what is known of its source and of nobody else. */
    public boolean tellsOfSourceAlone() {
      return capacity.equals("own-model") || capacity.equals("freshest");
    }

    public boolean isExchange() {
      return protocol.equals("exchange");
    }
  }

  /**
   * What is measured, and how often.
   *
   * @param evaluationSeconds between two evaluations on the validation part
   * @param gridSeconds between two samples of the exact staleness
   * @param windowSeconds over which staleness is averaged to judge whether it has settled
   */
  public record Measuring(double evaluationSeconds, double gridSeconds, double windowSeconds) {
    private static final double DEFAULT_WINDOW_SECONDS = 5;

    public Measuring {
      Keys.EVALUATION.require(evaluationSeconds);
      Keys.GRID.require(gridSeconds);
      Keys.WINDOW.require(windowSeconds);
    }

    /** With the default window. */
    public Measuring(double evaluationSeconds, double gridSeconds) {
      this(evaluationSeconds, gridSeconds, DEFAULT_WINDOW_SECONDS);
    }
  }

  /**
   * Faults that a test or an experiment puts in.
   *
   * @param loss share of the pushes that receivers drop
   * @param delay a {@link Latency}: for how long receivers hold a push back
   * @param duplication share of the pushes that receivers get twice
   * @param links a {@link LinkSelection}: where the faults above happen
   * @param egressBytesPerSecond of the link out of each node, 1 or more; 0 for no limit
   * @param attack an {@link AttackPlan}: who sends something else than its model
   */
  public record Faults(
      double loss,
      String delay,
      double duplication,
      String links,
      double egressBytesPerSecond,
      String attack) {
    /** No faults. */
    public static final Faults NONE = new Faults(0, "none", 0, "", 0);

    public Faults {
      Keys.FAULTS_LOSS.require(loss);
      Latency.parse("faults.delay", delay);
      Keys.FAULTS_DUPLICATION.require(duplication);
      LinkSelection.parse("faults.links", links);
      Keys.FAULTS_EGRESS.require(egressBytesPerSecond);
      AttackPlan.parse(attack);
    }

    /** Of honest learners. */
    public Faults(
        double loss, String delay, double duplication, String links, double egressBytesPerSecond) {
      this(loss, delay, duplication, links, egressBytesPerSecond, "");
    }

    /** For how long receivers hold a push back. */
    public Latency delayOfPush() {
      return Latency.parse("faults.delay", delay);
    }

    AttackPlan attacks() {
      return AttackPlan.parse(attack);
    }

    /** Where pushes get lost, delayed and doubled. */
    public LinkSelection selectedLinks() {
      return LinkSelection.parse("faults.links", links);
    }
  }
}
