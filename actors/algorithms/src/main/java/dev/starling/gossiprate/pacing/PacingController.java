package dev.starling.gossiprate.pacing;

import static dev.starling.gossiprate.NodeSum.BLOCKED_NS;
import static dev.starling.gossiprate.NodeSum.DEMANDS;
import static dev.starling.gossiprate.NodeSum.ENCODED_VALUES;
import static dev.starling.gossiprate.NodeSum.ENCODING_NS;
import static dev.starling.gossiprate.NodeSum.GOSSIP_NS;
import static dev.starling.gossiprate.NodeSum.LINK_BYTES;
import static dev.starling.gossiprate.NodeSum.STEP_NS;
import static dev.starling.gossiprate.NodeSum.THREAD_NS;
import static dev.starling.gossiprate.NodeSum.UPDATES;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeChoice.Bottleneck;
import dev.starling.gossiprate.NodeController;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.gossiprate.QuantizationCost;
import dev.starling.gossiprate.StalenessLaw;
import java.util.function.IntToDoubleFunction;

/**
 * Holds the staleness target on a network, for all learners of one node. A pure decision:
 * measurements and their duration go in, a {@link NodeChoice} comes out. Starling's own method.
 *
 * <p><b>Gossip rates.</b> {@link TwoLevelLaw} gives the local and the remote pushes per update that
 * meet the target S* without delay or loss. Both are multiplied by an effort c. With updates of
 * length k, the staleness in configured updates should then be k·S* / c; the measured excess δ over
 * that is a disturbance, which c = 1/(1 − δ/(k·S*)) cancels (internal model control).
 *
 * <p><b>Limits.</b> Three resources limit the updates per second. The link allows its budget
 * ({@link BandwidthEstimator}) over the bytes per update. Latency allows the rate at which δ takes
 * half of the target. The CPU allows gossip twice the time of training. When the learners could go
 * faster, the controller first quantizes pushes to 16 or 8 bits, then lengthens updates up to
 * {@link ControlSettings#maxUpdateLength()}, and last slows the learners down. It skips
 * quantization on a link so fast that encoding takes longer than it saves ({@link
 * QuantizationCost}).
 *
 * <p><b>Agreement.</b> A machine that pushed less often than the others would lose weight in the
 * objective. Nodes therefore exchange a {@link NodeDemand}, and all use the largest k, the lowest
 * link rate and the mean δ that they have heard lately. Only the bits are a node's own choice.
 *
 * <p>Used by one thread at a time.
 *
 * <p>An update has 1 to 4 steps. With IID partitions it has up to 64, but at most a fiftieth of the
 * run's updates. With a stated {@code clock.lead}, it has at most a quarter of that value. The
 * measures are reversed when the network recovers. The link rate in the summary is an estimate from
 * back-pressure, which overloaded cores can cause too.
 */
public final class PacingController implements NodeController {
  /**
   * Factor on the lead per unit of the update length, because versions from other machines are
   * older than the mean.
   */
  private static final int LEAD_PER_LENGTH = 2;

  private static final double NS_PER_SECOND = 1e9;

  /** The first period is short, because the learners start with no limit; the next ones double. */
  private static final long FIRST_PERIOD_NS = 25_000_000;

  private static final long PERIOD_NS = 200_000_000;
  private static final long MAX_PERIOD_NS = 5_000_000_000L;

  /** Demands that a period waits for, so that rare pushes do not make the decisions noisy. */
  private static final int MIN_DEMANDS = 8;

  /** Share of a period with a blocked push that ends the period without them. */
  private static final double JAMMED = 0.9;

  /** Weight of the latest period in the moving averages. */
  private static final double SMOOTHING = 0.3;

  /** Share of the target that pairs on one machine get; their pushes are far cheaper. */
  private static final double LOCAL_SHARE = 0.5;

  /** Fewest remote models that a learner mixes per S* updates; versions alone would need fewer. */
  private static final double MIN_REMOTE_MIXES = 0.5;

  private static final double MIN_EFFORT = 0.8;
  private static final double MAX_EFFORT = 4;

  /** Share of the target that latency may take; the effort is then 2. */
  private static final double LATENCY_SHARE = 0.5;

  /** Latency explains at most this many push delays per hop of the excess; the rest is loss. */
  private static final double DELAYS_PER_HOP = 2;

  private static final double MAX_GOSSIP_PER_STEP_TIME = 2;

  /**
   * Share of the learners' speed that the update length must sustain. The speed is measured while a
   * thread works, and waiting for peers keeps the learners from reaching it anyway.
   */
  private static final double SUSTAINED_SHARE = 0.6;

  /** Share of that speed below which a pace counts as slowing the learners down. */
  private static final double SLOWED = 0.5;

  /** Factor by which other nodes' link rates may have grown since they were heard. */
  private static final double HEARD_RATE_MARGIN = 2;

  /** Latency is reported as a full link if their needs are within this factor of each other. */
  private static final double QUEUEING_MARGIN = 2;

  /** Updates per second below which the pace never falls, so that a dead link stops nobody. */
  private static final double MIN_RATE = 0.1;

  /** Share by which a need must pass a threshold before the update length follows. */
  private static final double HYSTERESIS = 0.15;

  /**
   * With IID data, long updates cost next to no accuracy. They then grow this many times faster
   * than the need, which leaves the CPU to training and the link's queue empty.
   */
  private static final double IID_GAIN = 4;

  private static final int MIN_BITS = 8;

  /** Pushes up to this size are never quantized, which would save little. */
  private static final int SMALL_PUSH_BYTES = 4096;

  /** Need below which pushes of twice the size are tried. */
  private static final double AMPLE = 0.4;

  private static final int FIRST_PROBE_PERIODS = 5;
  private static final int MAX_PROBE_PERIODS = 320;

  private final ControlSettings settings;
  private final boolean choosesBits;
  private final double target;
  private final IntToDoubleFunction pushBytes;
  private final BandwidthEstimator link = new BandwidthEstimator();
  private final QuantizationCost quantization = new QuantizationCost();

  private Layout layout;
  private NodeChoice choice = NodeChoice.NONE;
  private int bits;
  private long periodNs = FIRST_PERIOD_NS;
  private int ownLength = 1;
  private double effort = 1;
  private int amplePeriods;
  private int probePeriods = FIRST_PROBE_PERIODS;

  // Moving averages; rates are configured updates per second and learner.
  private double rate = Double.NaN;
  private double freeRate = Double.NaN;
  private double gossipTimeRatio = Double.NaN;
  private double linkNsPerByte = Double.NaN;
  private double ownExcess;
  private double excess;
  private double delay;

  // What the other nodes demanded in the previous period.
  private int earlierLength;
  private double earlierLinkRate = Double.POSITIVE_INFINITY;

  /**
   * @param target S*, in updates
   * @param pushBytes bytes of one push on the link, by bits per parameter
   */
  public PacingController(ControlSettings settings, double target, IntToDoubleFunction pushBytes) {
    this.settings = settings;
    this.target = target;
    this.pushBytes = pushBytes;
    choosesBits = settings.choosesBits() && pushBytes.applyAsDouble(Float.SIZE) > SMALL_PUSH_BYTES;
    // Until the link is known, the smallest pushes are the safe ones.
    bits = choosesBits ? MIN_BITS : Float.SIZE;
  }

  /** Returns the latest decision. */
  public NodeChoice choice() {
    return choice;
  }

  @Override
  public NodeChoice place(Placement placement, int machine, int hosted, int threads) {
    if (!settings.isOn() || placement.machines() < 2 || hosted == 0) {
      layout = null;
      choice = NodeChoice.NONE;
    } else {
      layout = Layout.of(placement, machine, hosted, threads, target);
      choice = choose(choice.plan().updateLength(), choice.plan().maxRate(), choice.bottleneck());
    }
    return choice;
  }

  @Override
  public boolean isDue(NodeMeasurements measured, long elapsedNs) {
    // A link that has collapsed delivers few demands, and must not wait for them.
    boolean isInformative =
        measured.get(DEMANDS) >= MIN_DEMANDS
            || (measured.get(UPDATES) > 0
                && measured.get(BLOCKED_NS) > JAMMED * measured.get(THREAD_NS));
    return elapsedNs >= (isInformative ? periodNs : MAX_PERIOD_NS);
  }

  @Override
  public NodeChoice decide(NodeMeasurements measured, long elapsedNs) {
    // Without updates, as after the last one, there is nothing to learn about the limits.
    if (layout != null && measured.get(UPDATES) > 0) {
      observe(measured, elapsedNs / NS_PER_SECOND);
      choice = adapt(measured);
      periodNs = Math.min(PERIOD_NS, 2 * periodNs);
    }
    measured.clear();
    return choice;
  }

  private void observe(NodeMeasurements measured, double seconds) {
    observeLink(measured, seconds);
    int length = choice.plan().updateLength();
    double perLearner = (double) measured.get(UPDATES) / layout.hosted();
    double busySeconds =
        (measured.get(STEP_NS) + measured.get(GOSSIP_NS)) / NS_PER_SECOND / layout.threads();
    rate = smooth(rate, perLearner / seconds);
    if (measured.get(STEP_NS) > 0) {
      freeRate = smooth(freeRate, perLearner / busySeconds);
      gossipTimeRatio =
          smooth(
              gossipTimeRatio, (double) length * measured.get(GOSSIP_NS) / measured.get(STEP_NS));
    }
    if (measured.remote().count() > 0) {
      double staleness =
          layout.localPairs() * measured.local().staleness()
              + (1 - layout.localPairs()) * measured.remote().staleness();
      ownExcess = smooth(ownExcess, staleness - length * target / effort);
      delay = smooth(delay, measured.remote().delay());
    }
    excess =
        measured.get(DEMANDS) == 0
            ? ownExcess
            : (ownExcess + (layout.machines() - 1) * measured.excessSum() / measured.get(DEMANDS))
                / layout.machines();
  }

  private void observeLink(NodeMeasurements measured, double seconds) {
    double sent = measured.get(LINK_BYTES) / seconds;
    double blockedShare = (double) measured.get(BLOCKED_NS) / measured.get(THREAD_NS);
    boolean isCalm = link.onPeriod(sent, blockedShare, pushBytes.applyAsDouble(bits));
    observeQuantization(measured);
    double own = linkRate();
    // A queue before a full link shows as latency first, and then keeps the budget from being used.
    if (isCalm && own < latencyRate()) {
      boolean isLimiting =
          choice.plan().updateLength() * own < SLOWED * freeRate
              && own < HEARD_RATE_MARGIN * earlierLinkRate;
      link.grow(seconds, sent, isLimiting);
    }
  }

  /**
   * A link is as slow as its budget says, or as pushes wait for it. Both include the time in which
   * they are being encoded.
   */
  private void observeQuantization(NodeMeasurements measured) {
    quantization.onEncoded(measured.get(ENCODED_VALUES), measured.get(ENCODING_NS));
    if (measured.get(LINK_BYTES) > 0) {
      double sendingNs =
          Math.max(
              (double) measured.get(BLOCKED_NS),
              NS_PER_SECOND * measured.get(LINK_BYTES) / link.budget());
      linkNsPerByte =
          smooth(
              linkNsPerByte,
              Math.max(0, sendingNs - measured.get(ENCODING_NS)) / measured.get(LINK_BYTES));
    }
  }

  private NodeChoice adapt(NodeMeasurements measured) {
    int heardLength = Math.max(measured.updateLength(), earlierLength);
    double heardLinkRate = Math.min(measured.linkRate(), earlierLinkRate);
    earlierLength = measured.updateLength();
    earlierLinkRate = measured.linkRate();

    // A need is the update length at which a resource would keep up with the learners.
    double speed = settings.choosesPace() && freeRate > 0 ? SUSTAINED_SHARE * freeRate : rate;
    double latencyNeed = speed / latencyRate();
    double cpuNeed = gossipTimeRatio > 0 ? gossipTimeRatio / MAX_GOSSIP_PER_STEP_TIME : 0;
    if (choosesBits) {
      adaptBits(speed / linkRate(), Math.max(latencyNeed, cpuNeed));
    }
    double linkRate = Math.min(linkRate(), heardLinkRate);
    double linkNeed = speed / linkRate;
    double need = Math.max(linkNeed, Math.max(latencyNeed, cpuNeed));
    adaptLength(settings.isIid() && need > 1 ? 1 + IID_GAIN * (need - 1) : need);
    int length = Math.min(settings.maxUpdateLength(), Math.max(ownLength, heardLength));
    double maxRate =
        settings.choosesPace()
            ? Math.max(MIN_RATE, length * Math.min(linkRate, latencyRate()))
            : Double.POSITIVE_INFINITY;
    double left = 1 - excess / (length * target);
    effort = Math.max(MIN_EFFORT, 1 / Math.max(1 / maxEffort(length), left));
    boolean isQueueing =
        need == latencyNeed && link.hasRecurred() && need < QUEUEING_MARGIN * linkNeed;
    Bottleneck scarcest =
        need == linkNeed || isQueueing
            ? Bottleneck.BANDWIDTH
            : need == latencyNeed ? Bottleneck.LATENCY : Bottleneck.CPU;
    return choose(length, maxRate, need < AMPLE ? Bottleneck.NONE : scarcest);
  }

  /** More pushes make up for loss, but when latency takes the target they only lengthen queues. */
  private double maxEffort(int length) {
    return latencyExcess() > LATENCY_SHARE * length * target ? 1 / (1 - LATENCY_SHARE) : MAX_EFFORT;
  }

  private void adaptBits(double linkNeed, double otherNeed) {
    double need = Math.max(linkNeed, otherNeed);
    boolean savesTime = quantization.savesTime(linkNsPerByte);
    amplePeriods = need < AMPLE || !savesTime ? amplePeriods + 1 : 0;
    if (need > 1 && savesTime && bits > MIN_BITS) {
      bits = need > 2 ? MIN_BITS : bits / 2;
      probePeriods = Math.min(MAX_PROBE_PERIODS, 2 * probePeriods);
    } else if (amplePeriods >= probePeriods && bits < Float.SIZE) {
      bits = savesTime ? 2 * bits : Float.SIZE;
      amplePeriods = 0;
    }
  }

  private void adaptLength(double need) {
    boolean mayGrow =
        !choosesBits || choice.bits() == MIN_BITS || !quantization.savesTime(linkNsPerByte);
    if (mayGrow && need > ownLength * (1 + HYSTERESIS)) {
      double wanted = Math.ceil(need / (1 + HYSTERESIS));
      // With IID data an overshoot is harmless, and doubling would take too many periods.
      double next = settings.isIid() ? wanted : Math.min(2 * ownLength, wanted);
      ownLength = (int) Math.min(settings.maxUpdateLength(), next);
    } else if (ownLength > 1 && need < (ownLength - 1) * (1 - HYSTERESIS / 3)) {
      int wanted = (int) Math.ceil(need / (1 - HYSTERESIS / 3));
      ownLength = Math.max(1, Math.max(wanted, ownLength * 3 / 4));
    }
  }

  /** Returns the updates per second that this node's link sustains. */
  private double linkRate() {
    double pushes = layout.hosted() * layout.remotePushes() * effort;
    return link.budget() / (pushes * pushBytes.applyAsDouble(bits));
  }

  /** Returns the updates per second at which latency takes its share of the target. */
  private double latencyRate() {
    double lag = latencyExcess();
    return lag > 0 ? LATENCY_SHARE * target * rate / lag : Double.POSITIVE_INFINITY;
  }

  /** Returns the part of δ that shrinks when the learners slow down. */
  private double latencyExcess() {
    return Math.min(excess, DELAYS_PER_HOP * layout.hops() * delay);
  }

  private NodeChoice choose(int length, double maxRate, Bottleneck bottleneck) {
    double scale = effort / length;
    GossipPlan plan =
        new GossipPlan(
            length,
            settings.choosesLead() ? LEAD_PER_LENGTH * length : 1,
            scale * layout.localPushes(),
            scale * layout.remotePushes(),
            layout.fanOut(),
            maxRate,
            layout.neighbours());
    NodeDemand demand = new NodeDemand(ownLength, linkRate(), ownExcess);
    return new NodeChoice(
        plan,
        bits,
        0,
        demand,
        bottleneck,
        maxRate < SLOWED * freeRate,
        link.budget(),
        layout.predicted() / effort);
  }

  private static double smooth(double mean, double latest) {
    return Double.isNaN(mean) ? latest : mean + SMOOTHING * (latest - mean);
  }

  /**
   * The figures that follow from a placement. Pushes are per learner and update, at an effort of 1.
   *
   * @param localPairs share of a learner's peers that are on its machine
   * @param hops mean number of pushes between machines that carry an update to a holder
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Layout(
      int machines,
      int hosted,
      int threads,
      int[] neighbours,
      double localPairs,
      double hops,
      double localPushes,
      double remotePushes,
      int fanOut,
      double predicted) {

    static Layout of(Placement placement, int machine, int hosted, int threads, double target) {
      int[] neighbours = placement.learnersOn(machine);
      int machines = placement.machines();
      int learners = placement.placed();
      double meanSize = (double) learners / machines;
      TwoLevelLaw law = TwoLevelLaw.of(placement);
      double localRate = localRate(law.size(), target);
      double machineRate =
          Math.max(
              law.requiredMachineRate(localRate, target),
              MIN_REMOTE_MIXES / target * meanSize / placement.fanOut());
      // Every pair of learners on different machines gets the same rate in both directions, which
      // keeps the expected mixing matrix doubly stochastic on machines of any size.
      double perPair = machineRate / meanSize / (learners - meanSize);
      return new Layout(
          machines,
          hosted,
          threads,
          neighbours,
          (neighbours.length - 1.0) / (learners - 1),
          StalenessLaw.harmonic(machines - 1),
          localRate(neighbours.length, target),
          perPair * (learners - neighbours.length),
          placement.fanOut(),
          law.mean(localRate, machineRate));
    }

    private static double localRate(int size, double target) {
      return StalenessLaw.harmonic(size - 1) / (LOCAL_SHARE * target);
    }
  }
}
