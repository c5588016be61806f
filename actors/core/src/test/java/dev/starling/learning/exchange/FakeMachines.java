package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.random.RandomStream;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.UnsafeApi;

/**
 * Hosts {@link MachineExchange}s over models that do not train, in ticks of virtual time. The seed
 * draws the machines, the model size, the precision and the links. The learners of a machine start
 * equal. Fails as soon as a frame exceeds its limit or a move is applied twice.
 */
final class FakeMachines implements AutoCloseable {
  private static final long TICK_NS = 10_000_000;
  private static final int MAX_TICKS = 200_000;
  private static final int[] MODEL_SIZES = {1, 2, 127, 129, 2048, 2049, 5003, 20_001};

  final int parameters;
  final int bits;
  final int moveBits;
  final List<Member> members = new ArrayList<>();

  /** Probability that a frame is lost. */
  double loss;

  /** Probability that a frame arrives twice. */
  double duplication;

  /** The most values that a request may have under way. */
  int window;

  /** By learner id: the weight of its model in the sum that is conserved. */
  final double[] weights;

  private final long seed;
  private final RandomStream random;
  private final Placement placement;
  private final int maxPayloadBytes;
  private final int maxDelayTicks;
  private final double backPressure;
  private final ParameterVector arriving;
  private Delegates delegates;
  private double rate = 1000;
  private long nowNs;
  private boolean areSequencesUnique = true;

  FakeMachines(long seed) {
    this.seed = seed;
    random = RandomStream.named(seed, "machines", 0);
    parameters = MODEL_SIZES[(int) (seed % MODEL_SIZES.length)];
    bits = Byte.SIZE << (seed % 3);
    // Groups and stored runs answer 8 bits with 8 bits.
    moveBits = bits == Byte.SIZE && seed % 9 != 6 ? SliceQuantizer.DIFFERENCE_BITS : bits;
    maxPayloadBytes = Math.max(16, (parameters * bits / Byte.SIZE) >> random.nextInt(5));
    maxDelayTicks = random.nextInt(6);
    backPressure = 0.3 * random.nextInt(3);
    arriving = ParameterVector.allocate(parameters + 2);
    window = parameters;
    int[] machineOf =
        IntStream.range(0, 2 + random.nextInt(8))
            .flatMap(machine -> IntStream.generate(() -> machine).limit(1 + random.nextInt(4)))
            .toArray();
    random.shuffle(machineOf);
    weights = new double[machineOf.length];
    Arrays.fill(weights, 1);
    placement = new Placement(machineOf, IntStream.of(machineOf).asLongStream().toArray());
    for (int id = 0; id < machineOf.length; id++) {
      members.add(new Member(id, machineOf.length));
    }
    place();
  }

  Member delegate(int rank) {
    return members.get(delegates.at(rank));
  }

  List<Member> delegates() {
    return IntStream.range(0, delegates.count()).mapToObj(this::delegate).toList();
  }

  List<Member> live() {
    return members.stream().filter(member -> member.isLive).toList();
  }

  /** Runs until every delegate has completed {@code count} more exchanges as the initiator. */
  void exchange(int count) {
    List<Member> initiators = delegates();
    initiators.forEach(member -> member.completed = 0);
    runUntil(
        "exchanges go on",
        () -> delegates.count() < 2 || initiators.stream().allMatch(m -> m.completed >= count));
  }

  /** Starts no further exchange, and runs until no frame is under way or waiting. */
  void drain() {
    rate = 0;
    place();
    runUntil("the links drain", () -> live().stream().allMatch(Member::isIdle));
  }

  void runUntil(String expectation, BooleanSupplier isDone) {
    for (int tick = 0; tick < MAX_TICKS && !isDone.getAsBoolean(); tick++) {
      tick();
    }
    assertThat(isDone.getAsBoolean()).as("%s with %s", expectation, this).isTrue();
  }

  void tick() {
    nowNs += TICK_NS;
    members.forEach(Member::tick);
  }

  /** Hands a learner a frame that no peer has sent, and which may reuse a sequence number. */
  void inject(Member target, ExchangeFrame frame) {
    areSequencesUnique = false;
    target.exchange.onFrame(frame, nowNs);
  }

  /** Replaces a learner's exchange, whose sequence numbers then begin again. */
  void restart(Member member) {
    member.exchange.close();
    member.generation++;
    member.open();
    place();
  }

  void depart(Member member) {
    member.isLive = false;
    place();
  }

  /** Gives the learners of each machine a weight from 1 to 16. */
  void weighMachines() {
    for (Member delegate : delegates()) {
      double weight = 1 + 15 * random.nextDouble();
      for (int learner : placement.learnersOn(placement.machineOf(delegate.id))) {
        weights[learner] = weight;
      }
    }
  }

  /** Returns the weighted mean over the live learners, by parameter. */
  double[] mean() {
    double[] mean = new double[parameters];
    List<Member> live = live();
    double total = live.stream().mapToDouble(member -> weights[member.id]).sum();
    for (Member member : live) {
      float[] values = member.theta.toArray();
      for (int i = 0; i < parameters; i++) {
        mean[i] += weights[member.id] * values[i] / total;
      }
    }
    return mean;
  }

  /** Returns the largest distance of a live learner's parameter from its value in {@code point}. */
  double distanceFrom(double[] point) {
    double largest = 0;
    for (Member member : live()) {
      float[] values = member.theta.toArray();
      for (int i = 0; i < parameters; i++) {
        largest = Math.max(largest, Math.abs(values[i] - point[i]));
      }
    }
    return largest;
  }

  @Override
  public String toString() {
    return "seed %d: %d learners on %d machines, %d parameters of %d bits, frames of %d bytes"
        .formatted(seed, members.size(), placement.machines(), parameters, bits, maxPayloadBytes);
  }

  @Override
  public void close() {
    for (Member member : members) {
      member.exchange.close();
      member.theta.close();
    }
    arriving.close();
  }

  private void place() {
    delegates =
        new Delegates(placement, members.size(), id -> members.get(id).isLive).weighted(weights);
    NodeChoice none = NodeChoice.NONE;
    NodeChoice choice =
        new NodeChoice(
            none.plan(),
            bits,
            rate,
            none.demand(),
            none.bottleneck(),
            false,
            1,
            1,
            Long.MAX_VALUE,
            moveBits);
    live().forEach(member -> member.exchange.follow(delegates, choice, nowNs));
  }

  private static List<?> key(boolean isRequest, ExchangeFrame frame) {
    return List.of(isRequest, frame.source(), frame.pushSequence());
  }

  private boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  /** A learner with its exchange. */
  final class Member implements ExchangedModel, ExchangeHost {
    final int id;
    final ParameterVector theta = ParameterVector.allocate(parameters);
    MachineExchange exchange;
    boolean needsModel;
    boolean mayBegin = true;
    int valueFramesSent;

    /** Exchanges that this learner began and that were answered completely. */
    int completed;

    /** By parameter: the own version that the exchange sees; null while it sees the latest. */
    private long[] readVersions;

    /** The values that have been asked for, and will be read at a later tick. */
    private final BitSet wanted = new BitSet();

    /** Whether a model that is read on demand leaves all reads waiting. */
    boolean isStalled;

    private final VersionVector versions;
    private final LearnerCounters counters = new LearnerCounters();
    private final DivergenceGuard guard =
        new DivergenceGuard(
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH));
    private final ArrayDeque<Flight> inbox = new ArrayDeque<>();
    private final Map<List<?>, BitSet> moved = new HashMap<>();

    /** The sender's generation, by the {@link #key} of each request and reply. */
    private final Map<List<?>, Integer> generations = new HashMap<>();

    private int generation;
    private int offeredBytes;
    private boolean isLive = true;
    private boolean isPolling;

    private Member(int id, int learners) {
      this.id = id;
      versions = new VersionVector(Origins.of(learners, learners, 1, 0), id, Version.of(0, 1 + id));
      RandomStream start = RandomStream.named(seed, "model", placement.machineOf(id));
      for (int i = 0; i < parameters; i++) {
        theta.set(i, (float) (2 * start.nextDouble() - 1));
      }
      open();
    }

    private void open() {
      RandomStream times = RandomStream.named(seed, "times" + generation, id);
      exchange = new MachineExchange(this, this, new NodeMeasurements(), times);
      moved.clear();
    }

    private boolean isIdle() {
      return inbox.isEmpty() && !exchange.isBlocked() && wanted.isEmpty();
    }

    /** Hides the model from the exchange, except for the values that it asks for. */
    void readOnDemand() {
      readVersions = new long[parameters];
      Arrays.fill(readVersions, Version.NONE);
    }

    /** Makes a step that changes no value, and then reads what has been asked for. */
    private void serveReads() {
      versions.advanceOwn();
      wanted.stream().forEach(i -> readVersions[i] = versions.own());
      wanted.clear();
    }

    @Override
    public void prefetch(int offset, int count, long version) {
      for (int i = offset; readVersions != null && i < offset + count; i++) {
        wanted.set(i, wanted.get(i) || readVersions[i] < version);
      }
    }

    @Override
    public long versionAt(int offset, int count) {
      return readVersions == null
          ? versions.own()
          : Arrays.stream(readVersions, offset, offset + count).min().orElse(versions.own());
    }

    @Override
    public boolean tryBeginRequest() {
      return mayBegin;
    }

    @Override
    public int maxWindow() {
      return window;
    }

    private void tick() {
      if (!isLive) {
        inbox.clear();
        return;
      }
      if (readVersions != null && !isStalled && happens(0.5)) {
        serveReads();
      }
      while (!inbox.isEmpty() && inbox.peek().dueNs <= nowNs) {
        Flight flight = inbox.poll();
        boolean isRequest =
            flight.kind == FrameKind.EXCHANGE_VERSIONS
                || flight.kind == FrameKind.EXCHANGE_PARAMETERS;
        generations.put(key(isRequest, flight.frame), flight.generation);
        exchange.onFrame(flight.in(arriving), nowNs);
      }
      isPolling = true;
      exchange.poll(nowNs);
      isPolling = false;
    }

    @Override
    public int maxPayloadBytes(int peer) {
      if (!members.get(peer).isLive) {
        offeredBytes = NOT_CONNECTED;
      } else {
        offeredBytes = happens(backPressure) ? FULL : 16 + random.nextInt(maxPayloadBytes);
      }
      return offeredBytes;
    }

    @Override
    public boolean send(ExchangeFrame frame) {
      int bytes = frame.length() * frame.kind().payload().elementBytes();
      if (bytes <= 0 || bytes > offeredBytes) {
        throw new AssertionError(bytes + " bytes of " + offeredBytes + ", " + FakeMachines.this);
      }
      if (frame.kind() == FrameKind.REPLY_MOVE) {
        assertThat(frame.length())
            .as("the words of a move, %s", FakeMachines.this)
            .isEqualTo(
                SliceQuantizer.words(SliceQuantizer.count(frame.parameters(), true), moveBits));
      }
      if (readVersions != null && !frame.carriesVersions()) {
        assertThat(versionAt(frame.offset(), SliceQuantizer.count(frame.parameters(), true)))
            .as("the version of the values in a frame, %s", FakeMachines.this)
            .isGreaterThan(Version.NONE)
            .isGreaterThanOrEqualTo(frame.sourceVersion());
      }
      offeredBytes = FULL;
      if (happens(backPressure / 4)) {
        return false;
      }
      valueFramesSent += frame.carriesVersions() ? 0 : 1;
      Flight flight =
          new Flight(frame, generation, nowNs + TICK_NS * random.nextInt(maxDelayTicks + 1));
      int copies = happens(loss) ? 0 : happens(duplication) ? 2 : 1;
      for (int copy = 0; copy < copies; copy++) {
        members.get(frame.target()).inbox.add(flight);
      }
      return true;
    }

    @Override
    public void onSent(int peer) {}

    @Override
    public void deliver(ExchangeFrame frame) {
      if (!frame.carriesVersions()) {
        requireFirstMove(frame);
      } else if (!isPolling) {
        completed++;
      }
      for (int learner : placement.learnersOn(placement.machineOf(id))) {
        Member member = members.get(learner);
        if (member.needsModel) {
          continue;
        }
        if (frame.carriesVersions()) {
          member.versions.raise(frame.allVersions());
        } else {
          Kernels.axpy(1, frame.parameters(), member.theta, frame.offset());
        }
      }
    }

    /** A responder moves while it is polled, and an initiator while it takes a frame. */
    private void requireFirstMove(ExchangeFrame frame) {
      List<?> message = key(isPolling, frame);
      List<?> key = List.of(message, generations.getOrDefault(message, 0));
      BitSet done = moved.computeIfAbsent(key, _ -> new BitSet());
      int end = frame.offset() + frame.length();
      if (areSequencesUnique && !done.get(frame.offset(), end).isEmpty()) {
        throw new AssertionError("learner " + id + " moved twice for " + key + ", seed " + seed);
      }
      done.set(frame.offset(), end);
    }

    @Override
    public void deliverToOwn(ExchangeFrame frame) {
      assertThat(needsModel).isTrue();
      if (frame.kind() == FrameKind.PUSH_PARAMETERS) {
        assertThat(frame.length()).isEqualTo(parameters);
        theta.copyFrom(0, frame.parameters());
        needsModel = false;
      }
    }

    @Override
    public long cpuNs() {
      return 0;
    }

    @Override
    public ParameterVector parameters() {
      return theta;
    }

    @Override
    public ParameterVector anchor() {
      return null;
    }

    @Override
    public VersionVector versions() {
      return versions;
    }

    @Override
    public DivergenceGuard guard() {
      return guard;
    }

    @Override
    public LearnerCounters counters() {
      return counters;
    }

    @Override
    public boolean canExchange() {
      return !needsModel;
    }

    @Override
    public boolean needsModel() {
      return needsModel;
    }

    @Override
    public AdamOptimizer sharedAdam() {
      return null;
    }
  }

  /** A copy of a frame on its way. */
  private static final class Flight {
    final ExchangeFrame frame = new ExchangeFrame();
    final int generation;
    final long dueNs;
    private final FrameKind kind;
    private final int offset;
    private final int[] words;

    Flight(ExchangeFrame leaving, int generation, long dueNs) {
      this.generation = generation;
      this.dueNs = dueNs;
      kind = leaving.kind();
      offset = leaving.offset();
      frame.aimLike(leaving);
      words = new int[leaving.carriesVersions() ? 0 : leaving.length()];
      if (leaving.carriesVersions()) {
        frame.carry(kind, leaving.allVersions().clone(), offset, leaving.length());
      }
      for (int i = 0; i < words.length; i++) {
        words[i] = UnsafeApi.getInt(leaving.parameters().address() + (long) i * Integer.BYTES);
      }
    }

    /** Returns the frame, with its words in {@code memory}. */
    ExchangeFrame in(ParameterVector memory) {
      for (int i = 0; i < words.length; i++) {
        UnsafeApi.putInt(memory.address() + (long) i * Integer.BYTES, words[i]);
      }
      return words.length == 0
          ? frame
          : frame.carry(kind, offset, new ParameterView().wrap(memory, 0, words.length));
    }
  }
}
