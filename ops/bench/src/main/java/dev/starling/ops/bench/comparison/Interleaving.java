package dev.starling.ops.bench.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.CloseHelper;

/** Measures contenders in alternation (A B A B …), so that machine noise affects all equally. */
public final class Interleaving {
  private Interleaving() {}

  public static ComparisonResult run(String benchmark, Comparison comparison, Pace pace) {
    return new ComparisonResult(benchmark, comparison, measure(comparison, pace));
  }

  /** Opens the contenders, measures them, and closes them. */
  public static List<ComparisonResult.Line> measure(Comparison comparison, Pace pace) {
    List<Contender> contenders = comparison.contenders().get();
    try {
      double[][] figures = new double[contenders.size()][pace.rounds()];
      for (int round = -pace.warmups(); round < pace.rounds(); round++) {
        for (int i = 0; i < contenders.size(); i++) {
          double figure = contenders.get(i).measure(pace.seconds());
          if (round >= 0) {
            figures[i][round] = figure;
          }
        }
      }
      List<ComparisonResult.Line> all = new ArrayList<>();
      for (int i = 0; i < figures.length; i++) {
        double[] rounds = figures[i];
        double[] ratios = new double[rounds.length];
        Arrays.setAll(ratios, round -> figures[0][round] / rounds[round]);
        Contender each = contenders.get(i);
        all.add(
            new ComparisonResult.Line(
                each.name(), Samples.of(rounds), Samples.of(ratios), each.note()));
      }
      return all;
    } finally {
      CloseHelper.closeAll(contenders);
    }
  }
}
