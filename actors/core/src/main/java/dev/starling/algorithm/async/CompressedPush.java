package dev.starling.algorithm.async;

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
 * Pushes as compressed differences. Both ends of a link keep a copy x̂ of the model that is sent
 * over it, at first the model that the run began with:
 *
 * <pre>  q = C(θ_p − x̂),   x̂ ← x̂ + q,   θ ← (1 − w)·θ + w·x̂,   w = √b / 2</pre>
 *
 * <p>b is the boldness of the compressor, and 1 for a whole model: the error of a coarse copy is
 * mixed in too, and comes back in the next differences. Two learners hear from each other too
 * seldom for copies to heal by and by, as {@link SentCopies} do. So a push names the copy that it
 * belongs to by a hash; who has another mixes nothing and says so, and gets a whole model next.
 * That mends losses, restarts and starts from different models alike, and no copy has to be saved.
 *
 * <p>Kinds of messages: whole models, one for each compressor, and that complaint. Memory: two
 * models for each neighbour. A proposal of this project.
 */
public final class CompressedPush extends AsyncAlgorithm {
  private static final int WHOLE = 0;

  private final boolean isAdaptive;
  private final List<Compressor> compressors;
  private final int complaint;
  private final int[][] wordsByKind;
  private final PeerVectors sent;
  private final PeerVectors heard;
  private final BitSet lackCopy = new BitSet();
  private final float[] first;
  private final float[] values;

  public CompressedPush(AsyncSetup setup) {
    super(setup.unpacked());
    int length = setup.parameters();
    isAdaptive = setup.settings().compression().equals(Compressors.ADAPTIVE);
    compressors =
        Compressors.choices(setup.settings().compression()).stream()
            // A tiny model takes no less room that way.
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
   * @return {@code compression}
   * @throws IllegalArgumentException when there is none of that name, or learners have too many
   *     neighbours to keep copies for each
   */
  public static String requireFits(Topology graph, String compression) {
    if (!Compressors.choices(compression).isEmpty()) {
      GraphRequirement.BOUNDED_DEGREE.check(graph, compression);
    }
    if (!compression.matches("adaptive|half|rotated.*")) {
      throw new IllegalArgumentException(
          compression
              + " lets copies lag, which holds back learners that hear from each other as seldom as"
              + " with gossip; adaptive, rotated:2 or half would do, or --algorithm swift");
    }
    return compression;
  }

  /** Before all else: the model that the run began with. */
  public void beginWith(ParameterVector theta) {
    theta.copyTo(0, first, 0, first.length);
  }

  /** Whether the link decides how much is sent. */
  public boolean isAdaptive() {
    return isAdaptive;
  }

  /** The kinds that a push may have, those with more words first. */
  public int[] choices() {
    return IntStream.range(isAdaptive ? WHOLE : complaint - 1, complaint).toArray();
  }

  /** Of the next push: {@code wanted}, unless {@code peer} could not read that. */
  public int takeKind(int peer, int wanted) {
    int kind = lackCopy.get(peer) ? WHOLE : wanted;
    lackCopy.clear(peer);
    return kind;
  }

  /** To how many this learner may push. */
  public int neighbours() {
    return topology().degree(self());
  }

  /** What was packed for {@code peer} has not left. */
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

  @Override
  protected void take(ParameterVector theta, int source, Contents message, Outbox out) {
    if (message.kind() == WHOLE) {
      replace(heard.of(source), message);
    }
    double boldness = message.kind() == WHOLE ? 1 : compressorOf(message.kind()).boldness();
    Kernels.mix(theta, 0, message.part(), (float) (Math.sqrt(boldness) / 2));
  }

  /** What was sent before θ diverged may be far from the model that takes its place. */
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

  /** The same on both ends; the words begin with the hash before. Leaves the copy in the values. */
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
