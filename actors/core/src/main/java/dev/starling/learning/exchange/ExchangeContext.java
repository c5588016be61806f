package dev.starling.learning.exchange;

import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceEncoder;
import dev.starling.params.SliceQuantizer;

/**
 * The state and the operations that both roles of a {@link MachineExchange} share: the placement,
 * the quantizer with its scratch memory, and the application of a move. Used by one thread.
 */
final class ExchangeContext implements AutoCloseable {
  /** Slices per model, so that a reply can leave while the rest of the request arrives. */
  private static final int SLICES = 8;

  /** Below this many values, the headers of a frame would add more than a twentieth. */
  private static final int MIN_SLICE = 2048;

  /** Weight of the latest exchange in the moving averages. */
  private static final double SMOOTHING = 0.2;

  final ExchangedModel model;
  final ExchangeHost host;
  final NodeMeasurements measured;
  final ExchangeFrame frame = new ExchangeFrame();
  final int parameters;
  final int id;

  /** The values of one slice. */
  final ParameterVector values;

  /** Null until the host knows the placement. */
  Delegates delegates;

  int modelBits = Float.SIZE;
  int moveBits = Float.SIZE;
  long secondMomentSteps = Long.MAX_VALUE;

  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final SliceEncoder encoder = new SliceEncoder();
  private final MachineMean mean;
  private final ParameterVector encoded;
  private final ParameterView words = new ParameterView();
  private final ParameterView slice = new ParameterView();
  private final int sliceValues;
  private long planningNs;
  private long stepsAtLastMove;
  private double intervalSteps;
  private double roundTripSteps;

  ExchangeContext(ExchangedModel model, ExchangeHost host, NodeMeasurements measured) {
    this.model = model;
    this.host = host;
    this.measured = measured;
    id = model.versions().owner();
    parameters = model.parameters().length();
    // Two slices are the least from which the RequestWindow can tell bandwidth from latency.
    int least = Math.min(MIN_SLICE, (parameters + 1) / 2);
    sliceValues =
        Math.min(MachineExchange.MAX_SLICE, Math.max(least, (parameters + SLICES - 1) / SLICES));
    values = ParameterVector.allocate(Math.min(parameters, MachineExchange.MAX_SLICE));
    // Peers' values pass through it, which a device would take for checked.
    values.address();
    encoded = ParameterVector.allocate(SliceQuantizer.words(values.length(), Float.SIZE) + 2);
    mean = new MachineMean(model);
    stepsAtLastMove = steps();
  }

  long steps() {
    return model.counters().get(LearnerCounter.STEPS);
  }

  void count(LearnerCounter counter) {
    model.counters().increment(counter);
  }

  int sliceValues() {
    return sliceValues;
  }

  /**
   * Prepares to {@link #encode} the next slice of a message, and returns its number of values.
   *
   * @param maxBytes the largest payload of the slice's frame
   */
  int plan(OutgoingSlices message, int maxCount, int maxBytes, int bits) {
    long startNs = host.cpuNs();
    int count =
        encoder.plan(
            model.parameters(),
            model.tensors(),
            message.nextOffset(),
            message.nextCount(Math.min(sliceValues, maxCount)),
            bits,
            Math.min(maxBytes / Float.BYTES, encoded.length()));
    planningNs = host.cpuNs() - startNs;
    return count;
  }

  /**
   * Returns this machine's model, of which only the given range is valid; see {@link MachineMean}.
   */
  ParameterVector machineModel(int offset, int count) {
    return mean.read(offset, count, delegates == null ? 1 : delegates.sizeAt(id));
  }

  /** Asks the model for the next {@code count} values of a message, which may wrap around. */
  void prefetch(OutgoingSlices message, int count) {
    int first = message.nextCount(count);
    model.prefetch(message.nextOffset(), first, message.version());
    if (count > first) {
      model.prefetch(0, count - first, message.version());
    }
  }

  /** Returns whether the next {@code count} values of a message are as new as its version. */
  boolean isReadable(OutgoingSlices message, int count) {
    return model.versionAt(message.nextOffset(), message.nextCount(count)) >= message.version();
  }

  /**
   * Sends the next frame of versions of a message whose first {@code count} values are readable.
   */
  boolean sendVersions(OutgoingSlices message, FrameKind kind, int count, int maxBytes) {
    long version = model.versionAt(message.nextOffset(), message.nextCount(count));
    return message.sendVersions(kind, model.versions(), version, maxBytes, frame, host);
  }

  /** Returns a view of some values, valid until the next call. */
  ParameterView view(ParameterVector vector, int offset, int count) {
    return slice.wrap(vector, offset, count);
  }

  /** Quantizes the planned slice; the result is valid until the next call. */
  ParameterView encode(ParameterVector vector, int offset, int count, int bits) {
    long startNs = host.cpuNs();
    words.wrap(encoded, 0, encoder.words());
    encoder.encode(vector, offset, words);
    if (bits < Float.SIZE) {
      measured.addEncoded(count, planningNs + host.cpuNs() - startNs);
    }
    return words;
  }

  /**
   * Decodes a slice into {@link #values}.
   *
   * @param similar a model that is close to the encoded one; null for none
   * @return whether the values are finite and within the model's bound
   */
  boolean decode(ParameterView from, ParameterVector similar, int offset) {
    int count = quantizer.decode(from, similar, offset, values);
    return model.guard().isSane(offset, view(values, 0, count));
  }

  /** Returns 1/T, where T is the number of steps between two moves plus a round trip. */
  double moveRate() {
    return 1
        / Math.max(
            1, Math.max(intervalSteps, (double) (steps() - stepsAtLastMove)) + roundTripSteps);
  }

  void onRoundTrip(long steps) {
    roundTripSteps += (roundTripSteps == 0 ? 1 : SMOOTHING) * (steps - roundTripSteps);
  }

  /**
   * Applies the move in {@link #values} to this machine's learners.
   *
   * @param sign 1 at the responder, −1 at the initiator
   */
  void applyMove(IncomingSlices from, int offset, int count, int sign, double moveRate) {
    Kernels.scale(sign * delegates.moveFactor(id, from.peer), values, 0, count);
    host.deliver(aim(from, moveRate).carry(FrameKind.MOVE, offset, view(values, 0, count)));
  }

  /** Hands the peer's versions to this machine's learners, once every parameter has moved. */
  void complete(IncomingSlices from) {
    long steps = steps();
    intervalSteps +=
        (intervalSteps == 0 ? 1 : SMOOTHING) * (steps - stepsAtLastMove - intervalSteps);
    stepsAtLastMove = steps;
    long[] versions = from.metadata.versions();
    host.deliver(aim(from, 0).carry(FrameKind.MOVE_VERSIONS, versions, 0, versions.length));
  }

  /** Returns the frame, with the header of {@code from} as this machine's learners see it. */
  ExchangeFrame aim(IncomingSlices from, double moveRate) {
    return frame.aim(from.peer, id, from.sequence, from.metadata.sourceVersion(), moveRate);
  }

  /** Counts a request or reply whose last frame was sent. The first fragment counts for all. */
  void onSent(int peer) {
    if (model.fragment().index() == 0) {
      count(LearnerCounter.PUSHES_SENT);
    }
    host.onSent(peer);
  }

  @Override
  public void close() {
    values.close();
    encoded.close();
    mean.close();
  }
}
