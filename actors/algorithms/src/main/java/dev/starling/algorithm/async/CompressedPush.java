package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Averaging;
import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.compress.Compressor;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topology;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Push gossip with compressed model differences. Both ends of a link keep a copy x̂ of the sender's
 * model, initialized to the run's initial model:
 *
 * <pre>  q = C(θ_p − x̂),   x̂ ← x̂ + q,   θ ← (1 − w)·θ + w·x̂,   w = √b / 2</pre>
 *
 * <p>b is {@link Compressor#boldness()}, or 1 for a full model, because the quantization error of a
 * copy is mixed in too and reappears in later differences. A given pair of learners communicates
 * too rarely for gradual resynchronization as in {@link SentCopies}. Instead, a push identifies its
 * base copy by a hash. On a mismatch the receiver mixes nothing and replies with a NAK, and the
 * next push is a full model. This one mechanism recovers from message loss, restarts and different
 * initial models, so copies need no checkpointing.
 *
 * <p>Message kinds: full model, one kind per compressor, and the NAK ({@code complaint}). Memory:
 * two models per neighbour. The scheme is this project's own.
 */
public final class CompressedPush extends AsyncAlgorithm {
  private static final int WHOLE = 0;

  private final boolean isAdaptive;
  private final boolean isHalfPrecision;
  private final List<Compressor> compressors;
  private final int complaint;
  private final int[][] wordsByKind;
  private final PeerVectors sent;
  private final PeerVectors heard;
  private final BitSet lackCopy = new BitSet();
  private final float[] first;
  private final float[] values;

  private final Averaging averaging;

  /**
   * @param averaging mixes each model in; borrowed
   */
  public CompressedPush(AlgorithmSetup setup, Averaging averaging) {
    super(setup.unpacked());
    this.averaging = averaging;
    int length = setup.parameters();
    isAdaptive = setup.settings().compression().equals(Compressors.ADAPTIVE);
    isHalfPrecision = setup.settings().compression().equals("half");
    compressors =
        Compressors.choices(setup.settings().compression()).stream()
            // Compression does not shrink a tiny model.
            .filter(each -> 1 + each.words(length) < length)
            .toList();
    complaint = compressors.size() + 1;
    wordsByKind = new int[complaint + 1][1];
    for (int kind = 1; kind < complaint; kind++) {
      wordsByKind[kind] = new int[1 + compressorOf(kind).words(length)];
    }
    sent = new PeerVectors(length);
    heard = new PeerVectors(length);
    first = new float[length];
    values = new float[length];
  }

  /**
   * Validates a compression setting for push gossip on the given graph.
   *
   * @return {@code compression}
   * @throws IllegalArgumentException if the compression is unknown or unsuitable for gossip, or
   *     learners have too many neighbours to keep copies for each
   */
  public static String requireFits(Topology graph, String compression) {
    if (!Compressors.choices(compression).isEmpty()) {
      GraphRequirement.BOUNDED_DEGREE.check(graph, compression);
    }
    if (!compression.matches("adaptive|half|rotated.*")) {
      throw new IllegalArgumentException(
          compression
              + " leaves the peers' copies too stale for the rare messages of gossip; use adaptive, rotated:2 or half, or --algorithm swift");
    }
    return compression;
  }

  /** Sets the run's initial model. Must be called before any message is handled. */
  public void beginWith(ParameterVector theta) {
    theta.copyTo(0, first, 0, first.length);
  }

  /** Returns whether the compression level adapts to the link. */
  public boolean isAdaptive() {
    return isAdaptive;
  }

  /** Returns the message kinds available for a push, largest first. */
  public int[] choices() {
    return IntStream.range(isAdaptive ? WHOLE : complaint - 1, complaint).toArray();
  }

  /**
   * Returns the kind of the next push: {@code wanted}, or a full model if {@code peer} lacks the
   * base copy.
   */
  public int takeKind(int peer, int wanted) {
    int kind = lackCopy.get(peer) ? WHOLE : wanted;
    lackCopy.clear(peer);
    return kind;
  }

  /** Returns the number of peers that this learner may push to. */
  public int neighbours() {
    return topology().degree(self());
  }

  /**
   * Records that a message compressed for {@code peer} was not sent, so the next must be a full
   * model.
   */
  public void onUnsent(int peer) {
    lackCopy.set(peer);
  }

  @Override
  public boolean isPush(int kind) {
    return kind != complaint;
  }

  @Override
  public void forget(int learner) {
    sent.forget(learner);
    heard.forget(learner);
  }

  @Override
  public int kinds() {
    return complaint + 1;
  }

  @Override
  public int endOf(int kind) {
    return kind == WHOLE ? parameters() : wordsByKind[kind].length;
  }

  @Override
  public boolean isPacked(int kind) {
    return kind != WHOLE;
  }

  @Override
  public void pack(int target, Contents message) {
    int kind = message.kind();
    if (kind == WHOLE) {
      lackCopy.clear(target);
      replace(sent.of(target), message);
      return;
    }
    int[] words = wordsByKind[kind];
    if (kind != complaint) {
      PeerVectors.Kept copy = copyOf(sent, target);
      Kernels.axpy(-1, copy.vector, message.vector());
      message.vector().copyTo(0, values, 0, values.length);
      words[0] = (int) copy.number;
      compressorOf(kind).pack(values, words[0], words, 1);
      update(copy, kind);
    }
    message.putWords(words);
  }

  @Override
  public boolean unpack(int source, ParameterVector theta, Contents message, Outbox out) {
    int kind = message.kind();
    if (kind == complaint) {
      lackCopy.set(source);
      return false;
    }
    PeerVectors.Kept copy = copyOf(heard, source);
    message.getWords(wordsByKind[kind]);
    if (wordsByKind[kind][0] != (int) copy.number) {
      out.add(source, complaint);
      return false;
    }
    update(copy, kind);
    message.putModel(values);
    return true;
  }

  /**
   * Keeps θ if the push was quantized to a few bits. A peer that has just learned of the return
   * starts from the initial model again, so its first copy is mostly quantization error.
   */
  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    return (message.kind() != WHOLE && !isHalfPrecision) || super.adopt(theta, message);
  }

  @Override
  protected void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (message.kind() == WHOLE) {
      replace(heard.of(source), message);
    }
    double boldness = message.kind() == WHOLE ? 1 : compressorOf(message.kind()).boldness();
    float weight = (float) (Math.sqrt(boldness) / 2);
    averaging.mix(theta, 0, message.part(), weight, 1);
  }

  /**
   * Forces full models next, because copies sent before θ diverged may be far from its replacement.
   */
  @Override
  public void reset() {
    super.reset();
    lackCopy.set(0, topology().size());
  }

  @Override
  public void close() {
    super.close();
    sent.close();
    heard.close();
  }

  private Compressor compressorOf(int kind) {
    return compressors.get(kind - 1);
  }

  /**
   * Applies a compressed difference to a copy, identically on both ends. The first word is the
   * copy's previous hash. Leaves the updated copy in {@link #values}.
   */
  private void update(PeerVectors.Kept copy, int kind) {
    int[] words = wordsByKind[kind];
    copy.vector.copyTo(0, values, 0, values.length);
    compressorOf(kind).unpack(words, 1, words[0], values);
    copy.vector.copyFrom(values);
    copy.number = Arrays.hashCode(words);
  }

  private void replace(PeerVectors.Kept copy, Contents whole) {
    whole.vector().copyTo(0, values, 0, values.length);
    set(copy, values);
  }

  private PeerVectors.Kept copyOf(PeerVectors all, int learner) {
    if (!all.has(learner)) {
      set(all.of(learner), first);
    }
    return all.of(learner);
  }

  private static void set(PeerVectors.Kept copy, float[] model) {
    copy.vector.copyFrom(model);
    copy.number = Arrays.hashCode(model);
  }
}
