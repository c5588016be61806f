package dev.starling.algorithm;

import dev.starling.algorithm.compress.Compressor;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.robust.RobustRule;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.Topologies;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * CHOCO-SGD: decentralised SGD that sends compressed model differences and still preserves the
 * average.
 *
 * <pre>
 *   q_i = C(x_i − x̂_i),   x̂_i ← x̂_i + q_i,   s_i ← s_i + Σ_j w_ij·q_j,   x_i ← x_i + γ·(s_i − x̂_i)
 * </pre>
 *
 * <p>x̂_i is the public copy of x_i that all neighbours know, and s_i = Σ_j w_ij·x̂_j. C is {@code
 * algorithm.compression}; without compression and with γ = 1 this is {@link Dsgd}. The lossier C
 * is, the smaller the consensus step size γ must be, or models diverge, so γ is {@code
 * algorithm.consensus-lr} times {@link Compressor#boldness()}. Source: Koloskova, Stich and Jaggi,
 * "Decentralized stochastic optimization and gossip algorithms with compressed communication".
 */
public class ChocoSgd extends RoundAlgorithm {
  public static final Setting CONSENSUS_LR =
      Setting.ofDouble(
          "consensus-lr",
          1,
          "(0, inf)",
          "γ: size of the step towards the neighbours' models. Lower it if models diverge.");

  private final ParameterVector known = vector();
  private final ParameterVector neighbours = vector();
  private final double size;
  private final Optional<Compressor> compressor;
  private final List<RoundMixing> mixings;
  private final int[] words;
  private final float[] values;
  private int draw;

  public ChocoSgd(AlgorithmSetup setup) {
    this(setup, setup.settings().getDouble(CONSENSUS_LR));
  }

  /**
   * @param step γ, before scaling by {@link Compressor#boldness()}
   */
  ChocoSgd(AlgorithmSetup setup, double step) {
    super(setup);
    compressor =
        Compressors.parse(setup.settings().compression())
            // Compression does not shrink a tiny vector.
            .filter(smaller -> smaller.words(setup.parameters()) < setup.parameters());
    double boldness = compressor.map(Compressor::boldness).orElse(1.0);
    size = step * boldness;
    words = new int[compressor.map(each -> each.words(setup.parameters())).orElse(0)];
    values = new float[setup.parameters()];
    RoundMixing plain = new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offer, this::take);
    mixings = List.of(compressor.isPresent() ? plain.packedInto(words.length) : plain);
  }

  /**
   * Falls back to a ring if the graph is time-varying or directed, as it can be after learners are
   * lost, because s_i is valid for one fixed W only.
   */
  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    boolean isSteady = chosen.period() == 1 && chosen.isSymmetric();
    return isSteady ? chosen : Topologies.parse("ring", chosen.size(), 0).rounds();
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return mixings;
  }

  /** Returns the rule that decompresses and sums the differences; empty without compression. */
  @Override
  public Optional<RobustRule> rule() {
    return compressor.map(each -> this::addUp);
  }

  /** Resets the public copies to 0, so that all learners agree on them. */
  @Override
  public void restart(boolean isFirst) {
    known.fill(0);
    neighbours.fill(0);
    draw = 0;
  }

  private void offer(ParameterVector theta, ParameterVector offered) {
    offered.copyFrom(theta);
    Kernels.axpy(-1, known, offered);
    if (compressor.isPresent()) {
      offered.copyTo(0, values, 0, values.length);
      compressor.get().pack(values, draw, words, 0);
      offered.copyBitsFrom(words);
    }
  }

  /** Replaces {@code own} with Σ_j w_ij·q_j. On entry, all vectors hold compressed words. */
  private BitSet addUp(ParameterVector own, List<ParameterVector> others, double[] weights) {
    float[] sum = new float[values.length];
    double rest = 1;
    for (int other = 0; other < weights.length; other++) {
      rest -= weights[other];
      add(weights[other], others.get(other), sum);
    }
    add(rest, own, sum);
    own.copyFrom(sum);
    BitSet all = new BitSet();
    all.set(0, weights.length);
    return all;
  }

  private void add(double weight, ParameterVector packed, float[] sum) {
    Arrays.fill(values, 0);
    unpack(packed);
    for (int i = 0; i < sum.length; i++) {
      sum[i] += (float) weight * values[i];
    }
  }

  /** Decompresses {@code packed} and adds the result to {@link #values}. */
  private void unpack(ParameterVector packed) {
    packed.copyBitsTo(words);
    compressor.orElseThrow().unpack(words, 0, draw, values);
  }

  private void take(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    if (compressor.isPresent()) {
      known.copyTo(0, values, 0, values.length);
      unpack(offered);
      known.copyFrom(values);
    } else {
      Kernels.axpy(1, offered, known);
    }
    Kernels.axpy(1, mixed, neighbours);
    approach(theta, neighbours, known, size);
    draw++;
  }

  /** Takes the consensus step x_i ← x_i + γ·(s_i − x̂_i). */
  void approach(ParameterVector theta, ParameterVector sum, ParameterVector own, double step) {
    Kernels.axpy((float) step, sum, theta);
    Kernels.axpy((float) -step, own, theta);
  }

  @Override
  protected void checkpoint(StateFields state) {
    draw = state.field(draw);
  }
}
