package dev.starling.ops.report;

import java.awt.BasicStroke;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;

/**
 * A forest plot: each row has a name, a value with its interval, and figures in columns.
 *
 * @param lastTitle the heading of the last column; may be empty
 * @param hasBars whether the scale starts at 0, with a bar up to each value
 * @param rows each with the same number of figures
 */
public record IntervalTable(String title, String lastTitle, boolean hasBars, List<Row> rows) {
  private static final int MARGIN = 16;
  private static final int MIN_NAMES = 190;
  private static final int MIN_COLUMN = 70;
  private static final int LINE = 20;
  private static final int HEAD = 36;
  private static final int POINT = 9;
  private static final Font BOLD = PlotText.TEXT.deriveFont(Font.BOLD);

  /** The point of a row is highlighted with its first figure. */
  public record Row(String name, double low, double value, double high, List<Cell> figures) {}

  public record Cell(String text, boolean isHighlighted) {
    private PlotText toText() {
      return isHighlighted ? new PlotText(text, BOLD, Palette.BLUE) : new PlotText(text);
    }
  }

  /** Returns the table as a panel for {@link Plot#stacked}. */
  public Plot plot() {
    return new Plot("", title, Plot.WIDTH, HEAD + LINE * rows.size() + LINE / 2, this::paint);
  }

  private void paint(Graphics2D graphics, int width, int height) {
    new PlotText(title).paint(graphics, MARGIN, LINE);
    PlotText last = new PlotText(lastTitle);
    last.paint(graphics, width - MARGIN - last.width(), LINE);
    double right = width - MARGIN;
    for (int column = rows.isEmpty() ? 0 : rows.get(0).figures.size(); column-- > 0; ) {
      int shown = column;
      for (int line = 0; line < rows.size(); line++) {
        PlotText figure = rows.get(line).figures.get(column).toText();
        figure.paint(graphics, right - figure.width(), middle(line));
      }
      right -= Math.max(MIN_COLUMN, widest(row -> row.figures.get(shown).toText()) + MARGIN);
    }
    double left = MARGIN + Math.max(MIN_NAMES, widest(row -> new PlotText(row.name)) + MARGIN);
    DoubleUnaryOperator x = scale(left, right);
    for (int line = 0; line < rows.size(); line++) {
      paint(graphics, rows.get(line), x, middle(line));
    }
  }

  private void paint(Graphics2D graphics, Row row, DoubleUnaryOperator x, double y) {
    new PlotText(row.name).paint(graphics, MARGIN, y);
    double at = x.applyAsDouble(row.value);
    graphics.setColor(row.figures.get(0).isHighlighted ? Palette.BLUE : Palette.AXIS);
    graphics.setStroke(new BasicStroke(2));
    graphics.draw(new Line2D.Double(x.applyAsDouble(row.low), y, x.applyAsDouble(row.high), y));
    graphics.fill(new Ellipse2D.Double(at - POINT / 2.0, y - POINT / 2.0, POINT, POINT));
    if (hasBars) {
      double zero = x.applyAsDouble(0);
      graphics.setColor(Palette.faint(graphics.getColor()));
      graphics.fill(new Rectangle2D.Double(zero, y - MARGIN / 2.0, at - zero, MARGIN));
    }
  }

  private DoubleUnaryOperator scale(double left, double right) {
    double least = hasBars ? 0 : rows.stream().mapToDouble(Row::low).min().orElse(0);
    double most = rows.stream().mapToDouble(Row::high).max().orElse(1);
    return value -> left + (right - left) * (most > least ? (value - least) / (most - least) : 0.5);
  }

  private double widest(Function<Row, PlotText> text) {
    return rows.stream().map(text).mapToDouble(PlotText::width).max().orElse(0);
  }

  private static double middle(int line) {
    return HEAD + LINE * (line + 0.5);
  }
}
