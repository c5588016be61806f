package dev.starling.algorithm.async;

import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * DivShare: after each update the model leaves in F parts, each to J neighbours drawn for it alone,
 * so that a slow link still carries something new to many.
 *
 * <pre>  x_i[c] ← (x_i[c] + Σ_{j∈R(c)} x_j[c]) / (1 + |R(c)|)</pre>
 *
 * <p>for each parameter c, over the parts with c that have come since the last update. F is {@code
 * algorithm.fragments}, and J {@code algorithm.fanout-fraction} of the neighbours. What has not
 * left when the next update is made is not sent. Of whom a part has come counts as known.
 *
 * <p>Source: sacs-epfl/divshare, async-dp/src/asyncNodes/node/DivShare.py; arXiv 2410.12918. There,
 * parts are drawn parameter by parameter; here one is a stretch of the model.
 */
public final class DivShare extends AsyncAlgorithm {
  public static final Setting FRAGMENTS =
      Setting.ofInt("fragments", 10, "[1, inf)", "F: fragments in which the model is sent.")
          .withAlias("every");

  private final List<RunningMean> means = new ArrayList<>();
  private final int parts;
  private final long seed;

  public DivShare(AsyncSetup setup) {
    super(setup);
    seed = setup.seed();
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

  /** In an order drawn anew each time: the link may be too slow for the last ones. */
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
    RandomStream.named(seed, "order", update * topology().size() + self()).shuffle(order);
    for (int index : order) {
      out.add(targets[index], index / fanOut);
    }
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    means.get(message.kind()).add(message, 1, theta);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    means.forEach(RunningMean::reset);
  }
}
