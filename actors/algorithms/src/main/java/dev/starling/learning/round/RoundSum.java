package dev.starling.learning.round;

import dev.starling.algorithm.Message;
import dev.starling.algorithm.RoundMixing;
import dev.starling.algorithm.WeightedMessage;
import dev.starling.algorithm.robust.Attack;
import dev.starling.algorithm.robust.RobustRule;
import dev.starling.learning.message.FrameView;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.WordBuffer;
import dev.starling.topology.MixingRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The weighted sum of the vectors that a learner receives in one exchange. Frames are added
 * directly from the transport's buffer, each once and in order per source. A Byzantine-robust rule
 * needs all models at once, so with such a rule one vector is buffered per neighbour and all are
 * aggregated at the end. Messages of arrays are buffered too, and not summed. Used by one thread.
 */
final class RoundSum implements AutoCloseable {
  private final ParameterVector sum;
  private final long[] versions;
  private final Attack attack;
  private final Optional<RobustRule> rule;
  private final List<ParameterVector> kept = new ArrayList<>();
  private final List<long[]> keptVersions = new ArrayList<>();
  private final List<WordBuffer> keptArrays = new ArrayList<>();
  private boolean isKeeping;
  private boolean hasArrays;
  private int[] sources = {};
  private float[] weights = {};
  private int[] versionsTaken = {};
  private int[] taken = {};

  /** By source: the end of its elements. The first word of a message of arrays tells it. */
  private int[] ends = {};

  private float own;
  private int missing;
  private boolean hasOwn;

  /**
   * @param attack observes every received frame of parameters
   * @param rule aggregates the neighbours' models; if empty, the graph's weights are used
   */
  RoundSum(int parameters, int origins, Attack attack, Optional<RobustRule> rule) {
    this.attack = attack;
    this.rule = rule;
    sum = ParameterVector.allocate(parameters);
    versions = new long[origins];
  }

  /**
   * Resets the sum for the in-neighbours in {@code row}.
   *
   * @param mixing determines the range of elements that is sent
   */
  void begin(MixingRow row, RoundMembers members, RoundMixing mixing) {
    int degree = row.degree();
    sources = new int[degree];
    weights = new float[degree];
    versionsTaken = new int[degree];
    taken = new int[degree];
    hasArrays = mixing.arrays().isPresent();
    int end = hasArrays ? mixing.to() : Math.min(mixing.to(), sum.length());
    ends = new int[degree];
    Arrays.fill(ends, end);
    Arrays.fill(taken, Math.min(mixing.from(), end));
    for (int index = 0; index < degree; index++) {
      sources[index] = members.learner(row.neighbour(index));
      weights[index] = (float) row.weight(index);
    }
    // The own weight is 1 minus the float32 weights, so that rounding does not scale all models in
    // each round.
    double others = 0;
    for (float weight : weights) {
      others += weight;
    }
    own = row.own() > 0 ? (float) (1 - others) : 0;
    isKeeping = rule.isPresent() && mixing.among() == RoundMixing.Among.NEIGHBOURS;
    while (isKeeping && kept.size() < degree) {
      kept.add(ParameterVector.allocate(sum.length()));
      keptVersions.add(new long[versions.length]);
    }
    while (hasArrays && keptArrays.size() < degree) {
      keptArrays.add(new WordBuffer());
    }
    missing = degree;
    hasOwn = false;
    if (!hasArrays) {
      sum.fill(0);
    }
    Arrays.fill(versions, 0);
    keptVersions.forEach(known -> Arrays.fill(known, 0));
  }

  /** Adds the learner's own published vector. */
  void addOwn(RoundOffer offer) {
    if (isKeeping) {
      sum.copyFrom(offer.vector());
    } else if (!hasArrays) {
      Kernels.axpy(own, offer.vector(), sum);
    }
    offer.addVersionsTo(versions);
    hasOwn = true;
  }

  boolean isComplete() {
    return hasOwn && missing == 0;
  }

  ParameterVector vector() {
    return sum;
  }

  /** Applies the robust rule, if any, to the buffered vectors. Call once the sum is complete. */
  void finish() {
    if (isKeeping) {
      double[] graph = IntStream.range(0, weights.length).mapToDouble(at -> weights[at]).toArray();
      rule.orElseThrow().mix(sum, kept.subList(0, weights.length), graph).stream()
          .forEach(at -> RoundOffer.raise(versions, keptVersions.get(at)));
    }
  }

  /** Returns the learner's own message and then its neighbours'. Call once the sum is complete. */
  List<WeightedMessage> arrays(int self, RoundOffer offer) {
    List<WeightedMessage> all = new ArrayList<>();
    all.add(new WeightedMessage(self, own, offer.arrays()));
    for (int at = 0; at < sources.length; at++) {
      Message arrays = Message.decode(keptArrays.get(at).bytes(ends[at]));
      all.add(new WeightedMessage(sources[at], weights[at], arrays));
    }
    return all;
  }

  /** Returns the element-wise maximum of the versions of all vectors in the sum. */
  long[] versions() {
    return versions;
  }

  int[] sources() {
    return sources;
  }

  /** Returns the next element expected from {@code source}; −1 if it is not an in-neighbour. */
  int taken(int source) {
    int at = indexOf(source);
    return at < 0 ? -1 : taken[at];
  }

  /** Whether the whole vector of {@code source} has been added. */
  boolean has(int source) {
    int at = indexOf(source);
    return at >= 0 && taken[at] == ends[at] && versionsTaken[at] == versions.length;
  }

  /** Whether {@code frame} has already been added. */
  boolean has(FrameView frame) {
    int at = indexOf(frame.source());
    return at >= 0 && frame.offset() < (frame.carriesVersions() ? versionsTaken[at] : taken[at]);
  }

  /**
   * Adds a frame if it is the next one expected from its source.
   *
   * @return whether the frame was added
   */
  boolean add(FrameView frame) {
    int at = indexOf(frame.source());
    if (at < 0) {
      return false;
    }
    if (frame.carriesVersions()) {
      int end = frame.offset() + frame.length();
      if (frame.offset() > versionsTaken[at] || end <= versionsTaken[at]) {
        return false;
      }
      long[] known = isKeeping ? keptVersions.get(at) : versions;
      for (int i = 0; i < frame.length(); i++) {
        int column = frame.offset() + i;
        known[column] = Math.max(known[column], frame.version(i));
      }
      versionsTaken[at] = end;
    } else {
      if (versionsTaken[at] < versions.length || frame.offset() != taken[at]) {
        return false;
      }
      attack.observe(frame.offset(), frame.parameters());
      if (hasArrays) {
        WordBuffer words = keptArrays.get(at);
        words.vector(taken[at] + frame.length()).copyFrom(frame.offset(), frame.parameters());
        ends[at] = words.bytes(1).getInt();
      } else if (isKeeping) {
        kept.get(at).copyFrom(frame.offset(), frame.parameters());
      } else {
        Kernels.axpy(weights[at], frame.parameters(), sum, frame.offset());
      }
      taken[at] += frame.length();
    }
    if (has(frame.source())) {
      missing--;
    }
    return true;
  }

  @Override
  public void close() {
    sum.close();
    kept.forEach(ParameterVector::close);
  }

  private int indexOf(int source) {
    for (int at = 0; at < sources.length; at++) {
      if (sources[at] == source) {
        return at;
      }
    }
    return -1;
  }
}
