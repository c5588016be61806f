package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * DivShare: after each update the model is sent in F fragments, each to J independently sampled
 * neighbours, so that even a slow link carries something new to many peers.
 *
 * <pre>  x_i[c] ← (x_i[c] + Σ_{j∈R(c)} x_j[c]) / (1 + |R(c)|)</pre>
 *
 * <p>R(c) are the fragments that contain parameter c and were received since the last update. F is
 * {@code algorithm.fragments}, and J is {@code algorithm.fanout-fraction} of the neighbours.
 * Fragments still queued at the next update are discarded. Receiving any one fragment counts as
 * having heard from its sender.
 *
 * <p>Source: sacs-epfl/divshare, async-dp/src/asyncNodes/node/DivShare.py; arXiv 2410.12918. There,
 * a fragment's parameters are sampled individually; here a fragment is a contiguous range.
 */
public final class DivShare extends AsyncAlgorithm {
  public static final Setting FRAGMENTS =
      Setting.ofInt("fragments", 10, "[1, inf)", "F: fragments in which the model is sent.");

  private final List<RunningMean> means = new ArrayList<>();

  /** The fragments that have been replaced since a return from a checkpoint. */
  private final BitSet adopted = new BitSet();

  private final int parts;

  public DivShare(AlgorithmSetup setup) {
    super(setup);
    parts = Math.min(setup.settings().getInt(FRAGMENTS), setup.parameters());
    for (int part = 0; part < parts; part++) {
      means.add(saved(new RunningMean()));
    }
  }

  @Override
  public int kinds() {
    return parts;
  }

  @Override
  public int firstOf(int part) {
    return (int) ((long) part * parameters() / parts);
  }

  @Override
  public int endOf(int part) {
    return firstOf(part + 1);
  }

  /** Queues the fragments in random order, because a slow link may never send the last ones. */
  @Override
  protected void share(long update, Outbox out) {
    out.discard();
    int fanOut = fanOut();
    int[] targets = new int[parts * fanOut];
    int[] order = new int[targets.length];
    for (int part = 0; part < parts; part++) {
      System.arraycopy(targets(update * parts + part), 0, targets, part * fanOut, fanOut);
    }
    Arrays.setAll(order, index -> index);
    RandomStream.named(seed(), "order", update * topology().size() + self()).shuffle(order);
    for (int index : order) {
      out.add(targets[index], index / fanOut);
    }
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    means.get(message.kind()).add(message, 1, theta);
  }

  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    if (!adopted.get(message.kind())) {
      adopted.set(message.kind());
      theta.copyFrom(message.from(), message.part());
    }
    return adopted.cardinality() == parts;
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    means.forEach(RunningMean::reset);
  }
}
