package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Plot;
import dev.starling.sim.sweep.Ranking;
import dev.starling.sim.sweep.SweepResult;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.util.List;
import java.util.Locale;

/**
 * Draws a {@link Ranking} as a forest plot: one row per arm with its mean and 95 % confidence
 * interval, best first. Arms tied with the best are highlighted. Not thread-safe.
 */
final class RankingPicture {
  private static final int MARGIN = 16;
  private static final int NAMES = 190 + MARGIN;
  private static final int NUMBERS = 70;
  private static final int LINE = 20;
  private static final int HEAD = 44;
  private static final int POINT = 9;
  private static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);

  private final Ranking ranking;
  private final List<SweepResult> lines;
  private final double least;
  private final double most;

  private RankingPicture(Ranking ranking) {
    this.ranking = ranking;
    lines = ranking.groups().stream().flatMap(List::stream).toList();
    least = lines.stream().mapToDouble(RankingPicture::low).min().orElse(0);
    most = lines.stream().mapToDouble(RankingPicture::high).max().orElse(1);
  }

  static Plot plot(String name, Ranking ranking) {
    RankingPicture picture = new RankingPicture(ranking);
    String caption = ranking.condition() + ": " + ranking.figure().title();
    return new Plot(
        name,
        caption,
        SweepCanvas.WIDTH,
        height(picture.lines.size()),
        (graphics, width, ignored) -> picture.paint(graphics, width, caption));
  }

  private static int height(int lines) {
    return HEAD + LINE * (lines + 1);
  }

  private void paint(Graphics2D graphics, int width, String caption) {
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, width, height(lines.size()));
    graphics.setFont(TEXT);
    graphics.setStroke(new BasicStroke(2));
    graphics.setColor(Palette.INK);
    graphics.drawString(caption, MARGIN, LINE + 4);
    for (int line = 0; line < lines.size(); line++) {
      SweepResult result = lines.get(line);
      boolean isBest = ranking.groups().get(0).contains(result);
      double mean = result.measured().mean();
      int y = HEAD + LINE * line + LINE / 2;
      graphics.setColor(Palette.INK);
      graphics.drawString(result.point().arm(), MARGIN, y + 5);
      graphics.drawString(String.format(Locale.ROOT, "%,.1f", mean), width - NUMBERS + 16, y + 5);
      graphics.setColor(isBest ? Palette.BLUE : Palette.AXIS);
      graphics.draw(new Line2D.Double(x(low(result), width), y, x(high(result), width), y));
      graphics.fill(
          new Ellipse2D.Double(x(mean, width) - POINT / 2.0, y - POINT / 2.0, POINT, POINT));
    }
  }

  private static double low(SweepResult result) {
    return Double.isNaN(result.low()) ? result.measured().mean() : result.low();
  }

  private static double high(SweepResult result) {
    return Double.isNaN(result.high()) ? result.measured().mean() : result.high();
  }

  private double x(double value, int width) {
    double share = most > least ? (value - least) / (most - least) : 0.5;
    return NAMES + share * (width - NAMES - NUMBERS);
  }
}
