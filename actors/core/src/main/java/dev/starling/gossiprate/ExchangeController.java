package dev.starling.gossiprate;

import static dev.starling.gossiprate.NodeSum.ENCODED_VALUES;
import static dev.starling.gossiprate.NodeSum.ENCODING_NS;
import static dev.starling.gossiprate.NodeSum.EXCHANGES;
import static dev.starling.gossiprate.NodeSum.EXCHANGE_NS;
import static dev.starling.gossiprate.NodeSum.GOSSIP_NS;
import static dev.starling.gossiprate.NodeSum.LINK_BYTES;
import static dev.starling.gossiprate.NodeSum.MODELS;
import static dev.starling.gossiprate.NodeSum.STEP_NS;
import static dev.starling.gossiprate.NodeSum.TRANSFER_NS;
import static dev.starling.gossiprate.NodeSum.UPDATES;

import dev.starling.gossiprate.NodeChoice.Bottleneck;
import dev.starling.params.SliceQuantizer;
import java.util.function.IntToDoubleFunction;

/**
 * Chooses the rate and the precision of the paired exchange between machines. Starling's own
 * method.
 *
 * <p><b>Rates.</b> Pairs of learners on one machine get half of the staleness target S*, by {@link
 * StalenessLaw}. The rest is for the way between N machines, where an exchange informs both sides,
 * so the law asks for H(N−1)/(2·rest) exchanges per update. An integral controller corrects that
 * rate by the measured staleness.
 *
 * <p><b>Limits.</b> A machine starts one exchange at a time, so a slow link carries fewer exchanges
 * than asked for, and needs no estimate of its bandwidth. The learners go on, and the update length
 * only reports the staleness that results. Both rates are lowered if gossip takes more than twice
 * the CPU time of training. Learners are slowed down only for {@link
 * ControlSettings#maxStaleness()}, and to relieve their lane.
 *
 * <p><b>Shared lanes.</b> On a busy lane with several learners, pushes and moves queue behind the
 * other learners' steps, which costs more accuracy than the same staleness from a slow link does.
 * Where the run {@link ControlSettings#relievesLanes asks for it}, such learners therefore wait
 * while the staleness exceeds twice its target, for at most half of the lane's time. Unless the run
 * saves CPU time, their gossip has no limit on its CPU time, as on one machine. That limit would
 * cause the staleness for which they wait, above all while a new JVM has not compiled the code for
 * gossip.
 *
 * <p><b>Cheap gossip.</b> IID data tolerate staleness. Where the run {@link
 * ControlSettings#savesCpu saves CPU time}, the limit is a twentieth of the time of training. That
 * limit also applies on a single machine, where the controller sets only the update length.
 *
 * <p>Early in such a run, the update length ℓ is at most √(2·C·t), where C is the cost of one
 * update's gossip in steps. The run may end at any step t. Gossip has then taken the share C/ℓ of
 * the time, and the last ℓ steps are unmixed and lose about half of their worth. The square root
 * minimises the sum of both losses. The length is also at most a fiftieth of the run, so that a
 * short run ends with mixed models, and gossip then takes more than a twentieth.
 *
 * <p>An exchange is symmetric, so nodes need not agree on anything. Used by one thread at a time.
 */
public final class ExchangeController implements NodeController {
  private static final double NS_PER_SECOND = 1e9;

  /** The first period is short, because nothing is known before it; the next ones double. */
  private static final long FIRST_PERIOD_NS = 25_000_000;

  private static final long PERIOD_NS = 200_000_000;

  /** The rate until the learners' speed is known; most links allow less. */
  private static final double FIRST_EXCHANGES_PER_SECOND = 1000;

  /**
   * The staleness assumed at most until a model arrives, so that a run without a working link ends.
   */
  private static final double MAX_UNMEASURED_SECONDS = 1;

  /** Weight of the latest period in the moving averages. */
  private static final double SMOOTHING = 0.3;

  private static final double LOCAL_SHARE = 0.5;
  private static final double MIN_EFFORT = 0.5;
  private static final double MAX_EFFORT = 4;
  private static final double MAX_GOSSIP_PER_STEP_TIME = 2;

  /** That ratio where the run {@link ControlSettings#savesCpu saves CPU time}. */
  private static final double CHEAP_GOSSIP_PER_STEP_TIME = 0.05;

  /** The smallest factor on the lead, which applies within the machine. */
  private static final int MIN_LEAD_FACTOR = 2;

  /**
   * That factor times the learners of a machine that has few; it gives them the lead of a run of
   * their own.
   */
  private static final int LEAD_FACTORS_OF_FEW = 16;

  /** Share by which a need must pass a whole number before the update length follows. */
  private static final double HYSTERESIS = 0.15;

  /** Share of the time with an exchange in progress above which the link limits the rate. */
  private static final double SATURATED = 0.8;

  /**
   * Each step replaces a thousandth of Adam's second moment by local gradients, and machines whose
   * moments differ weight their data differently.
   */
  private static final int SECOND_MOMENT_STEPS = 32;

  /** The share of a shared lane's time that waiting for fresher models must leave to work. */
  private static final double MIN_BUSY_SHARE = 0.5;

  private static final int MIN_BITS = 8;

  /** Models up to this size are never quantized, which would save little. */
  private static final int SMALL_MODEL_BYTES = 4096;

  private final ControlSettings settings;
  private final double target;
  private final IntToDoubleFunction modelBytes;
  private final boolean choosesBits;
  private final QuantizationCost quantization = new QuantizationCost();

  private NodeChoice choice = NodeChoice.NONE;
  private int[] neighbours;
  private int machines;
  private int hosted;
  private int threads;

  /** Share of a learner's peers that are on other machines. */
  private double remotePairs;

  private long periodNs = FIRST_PERIOD_NS;
  private int bits;
  private int cpuLength;
  private double effort = 1;
  private double updatesPerLearner;

  /** Time since the last period with a completed exchange began. */
  private double unmeasuredSeconds = FIRST_PERIOD_NS / NS_PER_SECOND;

  // Moving averages; rates are per second, and staleness is in configured updates.
  private double updateRate = Double.NaN;
  private double updateSeconds = Double.NaN;
  private double gossipTimeRatio = Double.NaN;
  private double gossipSteps = Double.NaN;
  private double gossipedModels = Double.NaN;
  private double staleness = Double.NaN;
  private double stalenessSeconds = Double.NaN;
  private double exchangeSeconds = Double.NaN;
  private double exchangeRate = Double.NaN;
  private double linkBytesPerSecond = Double.NaN;
  private double transferSeconds = Double.NaN;

  /**
   * @param target S*, in updates
   * @param modelBytes bytes of one model on the link, by bits per parameter
   */
  public ExchangeController(
      ControlSettings settings, double target, IntToDoubleFunction modelBytes) {
    this.settings = settings;
    this.target = Math.min(target, settings.maxStaleness());
    this.modelBytes = modelBytes;
    choosesBits =
        settings.choosesBits() && modelBytes.applyAsDouble(Float.SIZE) > SMALL_MODEL_BYTES;
    bits = choosesBits ? MIN_BITS : Float.SIZE;
    cpuLength = cpuLengthFor(1);
  }

  /** Returns the latest decision. */
  public NodeChoice choice() {
    return choice;
  }

  @Override
  public NodeChoice place(Placement placement, int machine, int hosted, int threads) {
    this.hosted = hosted;
    this.threads = threads;
    machines = placement.machines();
    boolean hasChoice = machines > 1 || (settings.savesCpu() && placement.placed() > 1);
    neighbours = hasChoice && hosted > 0 ? placement.learnersOn(machine) : null;
    if (neighbours == null) {
      choice = NodeChoice.NONE;
    } else {
      remotePairs = 1 - (neighbours.length - 1.0) / (placement.placed() - 1);
      choice = choose();
    }
    return choice;
  }

  @Override
  public boolean isDue(NodeMeasurements measured, long elapsedNs) {
    return elapsedNs >= periodNs;
  }

  @Override
  public NodeChoice decide(NodeMeasurements measured, long elapsedNs) {
    // Without updates, as after the last one, the exchanges go on as they were.
    if (neighbours != null && measured.get(UPDATES) > 0) {
      observe(measured, elapsedNs / NS_PER_SECOND);
      adapt(measured);
      choice = choose();
      periodNs = Math.min(PERIOD_NS, 2 * periodNs);
    }
    measured.clear();
    return choice;
  }

  private void observe(NodeMeasurements measured, double seconds) {
    updateRate = smooth(updateRate, (double) measured.get(UPDATES) / hosted / seconds);
    updatesPerLearner += (double) measured.get(UPDATES) / hosted;
    linkBytesPerSecond = smooth(linkBytesPerSecond, measured.get(LINK_BYTES) / seconds);
    exchangeRate = smooth(exchangeRate, measured.get(EXCHANGES) / seconds);
    quantization.onEncoded(measured.get(ENCODED_VALUES), measured.get(ENCODING_NS));
    if (measured.get(STEP_NS) > 0) {
      double busySeconds = (measured.get(STEP_NS) + measured.get(GOSSIP_NS)) / NS_PER_SECOND;
      updateSeconds = smooth(updateSeconds, busySeconds / measured.get(UPDATES));
      gossipTimeRatio =
          smooth(
              gossipTimeRatio,
              (double) cpuLength * measured.get(GOSSIP_NS) / measured.get(STEP_NS));
    }
    // The media driver and preemption cost time even without models. Such periods would raise the
    // cost of a model, and with it the update length, until no model is sent at all.
    if (measured.get(STEP_NS) > 0 && measured.get(MODELS) > 0) {
      gossipSteps =
          smooth(
              gossipSteps,
              (double) measured.get(UPDATES) * measured.get(GOSSIP_NS) / measured.get(STEP_NS));
      gossipedModels = smooth(gossipedModels, (double) measured.get(MODELS));
    }
    if (measured.get(EXCHANGES) > 0) {
      exchangeSeconds =
          smooth(
              exchangeSeconds, measured.get(EXCHANGE_NS) / NS_PER_SECOND / measured.get(EXCHANGES));
      transferSeconds =
          smooth(
              transferSeconds, measured.get(TRANSFER_NS) / NS_PER_SECOND / measured.get(EXCHANGES));
    }
    unmeasuredSeconds += seconds;
    if (measured.remote().count() > 0) {
      // The samples are between delegates, which an update must reach first.
      double latest = localStaleness() + remotePairs * Math.max(0, measured.remote().staleness());
      staleness = smooth(staleness, latest);
      // The bound counts only this machine's own updates that the others lack. With the mean of
      // both directions, a machine that has been slowed down would slow down further.
      double unseen =
          localStaleness()
              + remotePairs
                  * Math.max(0, measured.remote().staleness() + measured.remote().delay());
      stalenessSeconds =
          smooth(stalenessSeconds, unseen * hosted * seconds / measured.get(UPDATES));
      unmeasuredSeconds = 0;
    }
  }

  private void adapt(NodeMeasurements measured) {
    double cpuNeed =
        settings.savesCpu() ? cheapLength() : gossipTimeRatio / MAX_GOSSIP_PER_STEP_TIME;
    if (relievesSharedLanes() && !settings.savesCpu()) {
      cpuLength = 1;
    } else if (cpuNeed > cpuLength * (1 + HYSTERESIS)
        || cpuNeed < (cpuLength - 1) * (1 - HYSTERESIS)) {
      cpuLength = cpuLengthFor(cpuNeed);
    }
    if (measured.remote().count() > 0) {
      double error = staleness / (cpuLength * target);
      effort = Math.max(MIN_EFFORT, Math.min(MAX_EFFORT, effort * (1 + SMOOTHING * (error - 1))));
    }
    if (choosesBits && measured.get(EXCHANGES) > 0) {
      double load = exchangeRate * exchangeSeconds;
      double nsPerByte = NS_PER_SECOND * exchangeSeconds / modelBytes.applyAsDouble(bits);
      if (!quantization.savesTime(nsPerByte)) {
        bits = Float.SIZE;
      } else if (load > SATURATED) {
        bits = MIN_BITS;
      }
    }
  }

  /**
   * Returns the update length at which gossip would be cheap if all nodes used it; NaN until a
   * model has been sent or mixed. The measured share of gossip would not do, because it includes
   * the models that other nodes send: one node would fall silent, and leave its share to the
   * others.
   */
  private double cheapLength() {
    int here = neighbours.length;
    double localShare = machines < 2 ? 1 : here < 2 ? 0 : LOCAL_SHARE;
    double pushes = here < 2 ? 0 : StalenessLaw.harmonic(here - 1) / localShare;
    double moves =
        machines < 2 ? 0 : StalenessLaw.harmonic(machines - 1) * remotePairs / (1 - localShare);
    // A push is sent and mixed. Every learner mixes a move, but only the delegate sends for it.
    double modelsPerUpdate = (2 * pushes + effort * moves * (1 + 1.0 / here)) / target;
    double cost = gossipedModels > 0 ? gossipSteps / gossipedModels : Double.NaN;
    double gossipPerStepTime = modelsPerUpdate * cost;
    // A time limit or early stopping may end the run at any step t. Gossip that costs c steps per
    // update has then taken the share c/τ, and the share τ/t is unmixed, which loses about half of
    // its worth. τ = √(2·c·t) minimises the sum.
    double longest =
        Math.min(settings.maxUpdateLength(), Math.sqrt(2 * gossipPerStepTime * updatesPerLearner));
    double cheap = Math.min(longest, gossipPerStepTime / CHEAP_GOSSIP_PER_STEP_TIME);
    // However short the run, gossip must leave half of the time to training.
    return Math.max(cheap, gossipPerStepTime);
  }

  /** Returns the update length nearest to {@code need} that the run allows. */
  private int cpuLengthFor(double need) {
    int shortest = Math.min(settings.minUpdateLength(), settings.maxUpdateLength());
    double wanted = Math.min(ControlSettings.MAX_EXCHANGE_LENGTH, Math.max(shortest, need));
    return lengthFor(Math.min(wanted, settings.maxStaleness() / target));
  }

  private NodeChoice choose() {
    if (machines < 2) {
      return new NodeChoice(
          GossipPlan.ofLength(cpuLength),
          Float.SIZE,
          0,
          NodeChoice.NONE.demand(),
          bottleneck(cpuLength),
          false,
          Double.POSITIVE_INFINITY,
          Double.NaN);
    }
    int length = Math.max(cpuLength, linkLength());
    double assumedSeconds = Math.min(MAX_UNMEASURED_SECONDS, unmeasuredSeconds);
    double seconds = Double.isNaN(stalenessSeconds) ? assumedSeconds : stalenessSeconds;
    double maxRate = maxRate(Math.max(seconds, 1 / NS_PER_SECOND));
    double localPushes =
        neighbours.length < 2 ? 0 : StalenessLaw.harmonic(neighbours.length - 1) / localStaleness();
    int leadFactor = cpuLength * Math.max(MIN_LEAD_FACTOR, LEAD_FACTORS_OF_FEW / neighbours.length);
    return new NodeChoice(
        new GossipPlan(length, leadFactor, localPushes, 0, 1, maxRate, neighbours),
        bits,
        exchangesPerSecond(),
        NodeChoice.NONE.demand(),
        bottleneck(length),
        updateRate > SATURATED * maxRate,
        length > cpuLength ? linkBytesPerSecond : Double.POSITIVE_INFINITY,
        target,
        SECOND_MOMENT_STEPS,
        bits == Float.SIZE ? bits : SliceQuantizer.DIFFERENCE_BITS);
  }

  /** Returns the updates per second that a learner may make while models are this old. */
  private double maxRate(double ageSeconds) {
    double bounded = settings.maxStaleness() / ageSeconds;
    if (!relievesSharedLanes() || Double.isNaN(updateSeconds)) {
      return bounded;
    }
    double busyRate = threads / (hosted * updateSeconds);
    // The mean lies up to a half below a bound, so twice the target does not undercut the target.
    return Math.min(bounded, Math.max(2 * target / ageSeconds, MIN_BUSY_SHARE * busyRate));
  }

  private boolean relievesSharedLanes() {
    return settings.relievesLanes() && hosted > threads;
  }

  /** Returns the update length at which the staleness that the link allows equals the target. */
  private int linkLength() {
    if (Double.isNaN(staleness)) {
      // No model has arrived yet, so the other machines' models are as old as the run.
      return Double.isNaN(updateRate)
          ? 1
          : lengthFor(remotePairs * unmeasuredSeconds * updateRate / target);
    }
    return isBehind() ? lengthFor(staleness / target) : 1;
  }

  private double exchangesPerSecond() {
    if (Double.isNaN(updateRate)) {
      return FIRST_EXCHANGES_PER_SECOND / cpuLength;
    }
    double whole = cpuLength * target;
    double rest = (whole - Math.min(localStaleness(), LOCAL_SHARE * whole)) / remotePairs;
    return updateRate * effort * StalenessLaw.harmonic(machines - 1) / (2 * rest);
  }

  /** Returns whether more exchanges cannot bring the staleness down to its target. */
  private boolean isBehind() {
    return effort == MAX_EFFORT || exchangeRate * exchangeSeconds > SATURATED;
  }

  /** Returns the staleness that local pushes aim at, in configured updates. */
  private double localStaleness() {
    if (neighbours.length < 2) {
      return 0;
    }
    // Behind a slow link, a machine gossips as it would alone.
    boolean isLinkBound = choice.plan().updateLength() > cpuLength;
    return cpuLength * target * (isLinkBound ? 1 : LOCAL_SHARE);
  }

  private Bottleneck bottleneck(int length) {
    if (length == cpuLength) {
      return cpuLength > 1 ? Bottleneck.CPU : Bottleneck.NONE;
    }
    // Each link carries one request and one reply per exchange, so this is half of its duration.
    return 4 * transferSeconds < exchangeSeconds ? Bottleneck.LATENCY : Bottleneck.BANDWIDTH;
  }

  private static int lengthFor(double need) {
    return (int) Math.max(1, Math.round(need));
  }

  private static double smooth(double mean, double latest) {
    return Double.isNaN(mean) ? latest : mean + SMOOTHING * (latest - mean);
  }
}
