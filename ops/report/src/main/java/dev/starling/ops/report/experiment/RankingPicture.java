package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.Ranking;
import dev.starling.sim.sweep.SweepResult;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws a {@link Ranking} as a forest plot: one row per arm with its mean and 95 % confidence
 * interval, best first. A column on the right gives the experiment's second ranked metric. Arms
 * tied with the best are highlighted, for each metric separately. Not thread-safe.
 */
final class RankingPicture {
  private static final int MARGIN = 16;
  private static final int NAMES = 190 + MARGIN;
  private static final int RATE = 80;
  private static final int NUMBERS = 70;
  private static final int SECOND_COLUMN = 110;
  private static final int LINE = 20;
  private static final int HEAD = 36;
  private static final int POINT = 9;
  private static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);
  private static final Font BOLD = TEXT.deriveFont(Font.BOLD);

  private final Ranking ranking;

  /** Ranking of the arms by the second metric; null if the experiment ranks only one. */
  private final Ranking second;

  private final SeriesNotes notes;
  private final List<SweepResult> lines;
  private final double least;
  private final double most;

  private RankingPicture(Ranking ranking, Ranking second, SeriesNotes notes) {
    this.notes = notes;
    this.ranking = ranking;
    this.second = second;
    Comparator<SweepResult> byMean = Comparator.comparingDouble(each -> each.measured().mean());
    lines =
        arms(ranking)
            .sorted(ranking.figure().isBetterLarge() ? byMean.reversed() : byMean)
            .toList();
    least = lines.stream().mapToDouble(RankingPicture::low).min().orElse(0);
    most = lines.stream().mapToDouble(RankingPicture::high).max().orElse(1);
  }

  /** Returns one plot per condition, with one panel per task. */
  static List<Plot> plots(Experiment experiment, List<SweepResult> results, SeriesNotes notes) {
    List<Ranking> first = Ranking.of(experiment, experiment.figures().get(0), results);
    Optional<List<Ranking>> second =
        experiment.figures().stream()
            .skip(1)
            .filter(SweptFigure::isRanked)
            .findFirst()
            .map(figure -> Ranking.of(experiment, figure, results));
    Map<String, List<RankingPicture>> panels = new LinkedHashMap<>();
    for (int i = 0; i < first.size(); i++) {
      panels
          .computeIfAbsent(first.get(i).condition(), condition -> new ArrayList<>())
          .add(
              new RankingPicture(
                  first.get(i), second.isPresent() ? second.get().get(i) : null, notes));
    }
    return panels.entrySet().stream()
        .map(each -> plot(experiment.name() + "-" + each.getKey(), each.getValue()))
        .toList();
  }

  private static Plot plot(String name, List<RankingPicture> panels) {
    Ranking first = panels.get(0).ranking;
    return new Plot(
        name,
        first.condition() + ": " + first.figure().title(),
        SweepCanvas.WIDTH,
        panels.stream().mapToInt(RankingPicture::height).sum(),
        (graphics, width, ignored) -> {
          int top = 0;
          for (RankingPicture panel : panels) {
            panel.paint(graphics, width, top);
            top += panel.height();
          }
        });
  }

  private int height() {
    return HEAD + LINE * lines.size() + LINE / 2;
  }

  private void paint(Graphics2D graphics, int width, int top) {
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, top, width, height());
    graphics.setStroke(new BasicStroke(2));
    style(graphics, false);
    graphics.drawString(ranking.title() + ": " + ranking.figure().title(), MARGIN, top + LINE + 4);
    if (second != null) {
      drawRightAligned(graphics, second.figure().title(), width - MARGIN, top + LINE + 4);
    }
    int right = second == null ? width : width - SECOND_COLUMN;
    for (int line = 0; line < lines.size(); line++) {
      SweepResult result = lines.get(line);
      boolean isBest = ranking.groups().get(0).contains(result);
      double mean = result.measured().mean();
      int y = top + HEAD + LINE * line + LINE / 2;
      style(graphics, false);
      graphics.drawString(
          notes.withRate(result.point().arm(), List.of(result.point())), MARGIN, y + 5);
      drawValue(graphics, ranking, result.point(), right - MARGIN, y + 5);
      if (second != null) {
        drawValue(graphics, second, result.point(), width - MARGIN, y + 5);
      }
      graphics.setColor(isBest ? Palette.BLUE : Palette.AXIS);
      graphics.draw(new Line2D.Double(x(low(result), right), y, x(high(result), right), y));
      graphics.fill(
          new Ellipse2D.Double(x(mean, right) - POINT / 2.0, y - POINT / 2.0, POINT, POINT));
    }
  }

  /** Draws the mean of an arm, or a dash if a run has no value. */
  private static void drawValue(Graphics2D graphics, Ranking of, SweepPoint arm, int right, int y) {
    Optional<SweepResult> result = arms(of).filter(each -> each.point().equals(arm)).findFirst();
    style(graphics, result.isPresent() && of.groups().get(0).contains(result.get()));
    String text =
        result.map(each -> String.format(Locale.ROOT, "%,.1f", each.measured().mean())).orElse("–");
    drawRightAligned(graphics, text, right, y);
  }

  private static void style(Graphics2D graphics, boolean isBest) {
    graphics.setFont(isBest ? BOLD : TEXT);
    graphics.setColor(isBest ? Palette.BLUE : Palette.INK);
  }

  private static void drawRightAligned(Graphics2D graphics, String text, int right, int y) {
    graphics.drawString(text, right - graphics.getFontMetrics().stringWidth(text), y);
  }

  private static Stream<SweepResult> arms(Ranking ranking) {
    return ranking.groups().stream().flatMap(List::stream);
  }

  private static double low(SweepResult result) {
    return Double.isNaN(result.low()) ? result.measured().mean() : result.low();
  }

  private static double high(SweepResult result) {
    return Double.isNaN(result.high()) ? result.measured().mean() : result.high();
  }

  private double x(double value, int width) {
    double share = most > least ? (value - least) / (most - least) : 0.5;
    int left = NAMES + (notes.rates().differ() ? RATE : 0);
    return left + share * (width - left - NUMBERS);
  }
}
