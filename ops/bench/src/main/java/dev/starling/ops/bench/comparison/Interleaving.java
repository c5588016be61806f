package dev.starling.ops.bench.comparison;

import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** Measures contenders in alternation (A B A B …), so that machine noise affects all equally. */
public final class Interleaving {
  private Interleaving() {}

  /**
   * One contender's raw measurements.
   *
   * @param rounds the measurement of each round
   * @param note remark on the last round
   */
  public record Measurements(String contender, double[] rounds, String note) {}

  public static ComparisonResult run(String benchmark, Comparison comparison, Pace pace) {
    return result(benchmark, comparison, measure(comparison, pace));
  }

  /** Opens the contenders, measures them, and closes them. */
  public static List<Measurements> measure(Comparison comparison, Pace pace) {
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
      List<Measurements> all = new ArrayList<>();
      for (int i = 0; i < figures.length; i++) {
        all.add(new Measurements(contenders.get(i).name(), figures[i], contenders.get(i).note()));
      }
      return all;
    } finally {
      CloseHelper.closeAll(contenders);
    }
  }

  public static ComparisonResult result(
      String benchmark, Comparison comparison, List<Measurements> figures) {
    double[] own = figures.get(0).rounds();
    List<ComparisonResult.Line> lines = new ArrayList<>();
    for (Measurements each : figures) {
      double[] ratios = new double[own.length];
      for (int round = 0; round < ratios.length; round++) {
        ratios[round] = own[round] / each.rounds()[round];
      }
      lines.add(
          new ComparisonResult.Line(
              each.contender(), Samples.of(each.rounds()), Samples.of(ratios), each.note()));
    }
    return new ComparisonResult(benchmark, comparison, lines);
  }
}
