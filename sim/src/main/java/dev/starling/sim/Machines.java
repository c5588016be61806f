package dev.starling.sim;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeSum;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.RelayedFrame;
import dev.starling.learning.push.LagSampler;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LinkLog;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceEncoder;
import dev.starling.params.SliceQuantizer;
import dev.starling.run.NodeControl;
import dev.starling.run.VirtualTime;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The machines of a simulation: charges mini-batches and pushes to their cores and links, and does
 * what a node does under its controller, including quantization and fan-out. Only outbound links
 * are limited. Used by one thread.
 */
final class Machines implements AutoCloseable {
  /** The unit of {@link MachineOptions#packetSeconds}. */
  private static final int PACKET_BYTES = 1408;

  private static final double MILLION = 1e6;

  private final MachineOptions options;
  private final VirtualSlot[] slots;
  private final LinkLog links;
  private final Placement placement;
  private final Machine[] machines;
  private final int versions;

  /** The model size that pushes are charged for. */
  private final int parameters;

  /** That size over the true one. */
  private final double scale;

  private final CounterTotals counters = CounterTotals.none();
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final SliceEncoder encoder = new SliceEncoder();
  private final RelayedFrame relayed = new RelayedFrame();
  private final ParameterView slice = new ParameterView();
  private final ParameterVector encoded;
  private final ParameterVector decoded;
  private IntLongConsumer choiceListener = (learner, nowNs) -> {};

  Machines(MachineOptions options, VirtualSlot[] slots, FrameCut cut, LinkLog links) {
    this.options = options;
    this.slots = slots;
    this.links = links;
    versions = cut.versions();
    parameters = options.parameters() > 0 ? options.parameters() : cut.parameters();
    scale = (double) parameters / Math.max(1, cut.parameters());
    int[] machineOf = new int[slots.length];
    long[] threadOf = new long[slots.length];
    machines = new Machine[options.count()];
    for (int id = 0; id < machines.length; id++) {
      int[] learners = IntStream.range(firstOf(id), firstOf(id + 1)).toArray();
      for (int learner : learners) {
        machineOf[learner] = id;
        threadOf[learner] =
            (long) id << Integer.SIZE | learner % Machine.threads(options, learners.length);
      }
      machines[id] =
          new Machine(
              options,
              learners,
              new NodeControl(options.control(), options.stalenessTarget(), this::pushBytes));
    }
    placement = new Placement(machineOf, threadOf);
    encoded = ParameterVector.allocate(SliceEncoder.maxWords(cut.parameters()));
    decoded = ParameterVector.allocate(cut.parameters());
  }

  /** Gives every learner its machine's first plan. */
  void start(long nowNs) {
    for (int id = 0; id < machines.length; id++) {
      int hosted = machines[id].learners.length;
      machines[id].control.place(placement, id, hosted, Machine.threads(options, hosted));
      follow(machines[id], nowNs);
    }
  }

  Machine of(int learner) {
    return machines[placement.machineOf(learner)];
  }

  /** Counts a learner's updates, and lets its machine's controller act. */
  void onUpdates(int learner, long made, long nowNs) {
    Machine machine = of(learner);
    machine.measured.add(NodeSum.MODELS, slots[learner].learner().takeGossipedModels());
    machine.onUpdates(made, nowNs, counters);
    follow(machine, nowNs);
  }

  boolean crosses(SentMessage message) {
    return placement.machineOf(message.source) != placement.machineOf(message.target);
  }

  /**
   * Charges the sender's thread for a message, and returns its size. Marks a push to another
   * machine with its controller's choice.
   *
   * @param trueBytes the size with the learners' actual model and no quantization
   */
  long prepare(SentMessage message, long trueBytes, long nowNs) {
    Machine machine = of(message.source);
    long modelBytes = (long) Float.BYTES * (message.endParameter - message.firstParameter);
    long bytes = trueBytes + (long) ((scale - 1) * modelBytes);
    if (!crosses(message)) {
      machine.gossip(message.source, mixSeconds(modelBytes / Float.BYTES), nowNs);
      return bytes;
    }
    if (machine.choice.plan().isActive() && message.parametersKind == FrameKind.PUSH_PARAMETERS) {
      message.choice = machine.choice;
      bytes =
          (long)
              NodeControl.pushBytes(
                  versions, parameters, machine.choice.bits(), options.transport().headerShare);
      counters.add(LaneCounter.PUSHES_REMOTE, 1);
    }
    chargeLink(message.source, message.target, bytes, nowNs);
    return bytes;
  }

  /** Charges both threads for a frame of an exchange, and returns its size with its headers. */
  long chargeFrame(FrameView frame, int headerBytes, long nowNs) {
    double payload =
        (frame.carriesVersions() ? 1 : scale)
            * frame.length()
            * frame.kind().payload().elementBytes();
    long bytes = headerBytes + (long) payload;
    chargeLink(frame.source(), frame.target(), bytes, nowNs);
    return bytes;
  }

  private void chargeLink(int source, int target, long bytes, long nowNs) {
    counters.add(LaneCounter.LINK_BYTES, bytes);
    double packetSeconds =
        Math.ceil((double) bytes / PACKET_BYTES)
            * options.packetSeconds()
            * options.transport().cpuShare;
    of(source).gossip(source, packetSeconds, nowNs);
    of(target).gossip(target, packetSeconds, nowNs);
  }

  int maxPayloadBytes() {
    return options.transport().maxPayloadBytes;
  }

  /** Returns whether machines exchange in pairs, instead of their learners pushing. */
  boolean exchanges() {
    return options.control().exchanges();
  }

  /** Registers who is told of each learner whose machine has a new choice. */
  void onChoice(IntLongConsumer listener) {
    choiceListener = listener;
  }

  /** Returns the one-way latency between the machines of two learners. */
  long latencyNs(int source, int target) {
    boolean isNear = regionOf(source) == regionOf(target);
    return VirtualTime.nanos(isNear ? options.latencySeconds() : options.regionLatencySeconds());
  }

  /** Hands a frame to its addressee, which must be present, as a node without fan-out does. */
  void deliver(FrameView frame, VirtualSlot target, long nowNs) {
    Machine machine = of(target.id());
    if (frame.kind().payload() == FrameKind.Payload.PARAMETERS) {
      machine.gossip(target.id(), mixSeconds(frame.length()), nowNs);
    } else if (frame.kind() == FrameKind.PUSH_VERSIONS && machine.choice.plan().isActive()) {
      boolean isRemote = of(frame.source()) != machine;
      LagSampler.sample(frame, target.learner().versions(), isRemote, machine.measured);
    }
    target.onFrame(frame, nowNs);
  }

  /**
   * Quantizes a frame that was sent under {@code choice}, and hands it to its addressee, which must
   * be present, and to the next learners of that thread.
   *
   * @param model the sender's model, of which the frame is a slice
   */
  void fanOut(FrameView frame, ParameterVector model, NodeChoice choice, long nowNs) {
    boolean isFirst = frame.carriesVersions() && frame.offset() == 0;
    if (isFirst) {
      of(frame.target()).measured.addDemand(choice.demand().encode());
    }
    ParameterView received =
        frame.carriesVersions() ? null : quantized(frame, model, choice.bits());
    int target = frame.target();
    for (int i = 0; i < placement.fanOut(); i++) {
      if (!slots[target].isAbsent()) {
        if (isFirst && i > 0) {
          counters.add(LaneCounter.PUSHES_FANNED_OUT, 1);
          links.onSent(frame.source(), target);
        }
        deliver(relayed.wrap(frame, target, received), slots[target], nowNs);
      }
      target = placement.nextOnThread(target);
    }
  }

  /** Returns the update length that the machines use, as a rounded mean. */
  int updateLength() {
    return (int)
        Math.round(
            Arrays.stream(machines)
                .mapToInt(machine -> machine.choice.plan().updateLength())
                .average()
                .orElse(1));
  }

  Placement placement() {
    return placement;
  }

  CounterTotals counters() {
    return counters;
  }

  @Override
  public void close() {
    encoded.close();
    decoded.close();
  }

  private ParameterView quantized(FrameView frame, ParameterVector model, int bits) {
    Learner addressee = slots[frame.target()].learner();
    encoder.plan(
        model, addressee.tensors(), frame.offset(), frame.length(), bits, encoded.length());
    encoder.encode(model, frame.offset(), slice.wrap(encoded, 0, encoder.words()));
    quantizer.decode(
        slice,
        addressee.state().isActive() ? addressee.parameters() : null,
        frame.offset(),
        decoded);
    return slice.wrap(decoded, 0, frame.length());
  }

  @SuppressWarnings("ReferenceEquality") // Each decision is a new object.
  private void follow(Machine machine, long nowNs) {
    if (machine.choice != machine.control.choice()) {
      machine.choice = machine.control.choice();
      for (int learner : machine.learners) {
        if (!slots[learner].isAbsent()) {
          slots[learner].onPlan(machine.choice.plan(), nowNs);
          choiceListener.accept(learner, nowNs);
        }
      }
    }
  }

  /** Returns the estimate that the controller of a real node has, too. */
  private double pushBytes(int bits) {
    return NodeControl.pushBytes(versions, parameters, bits);
  }

  private double mixSeconds(long trueParameters) {
    return trueParameters * scale / MILLION * options.mixSeconds();
  }

  private int firstOf(int machine) {
    return (int) (((long) machine * slots.length + machines.length - 1) / machines.length);
  }

  /** Takes a learner and the time. */
  @FunctionalInterface
  interface IntLongConsumer {
    void accept(int learner, long nowNs);
  }

  private int regionOf(int learner) {
    return (int) ((long) placement.machineOf(learner) * options.regions() / machines.length);
  }
}
