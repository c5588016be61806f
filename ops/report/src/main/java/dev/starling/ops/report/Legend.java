package dev.starling.ops.report;

import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/**
 * The legend below a plot: centred rows of swatches and labels on a common baseline, wrapped at the
 * plot's width. XChart's own legend does not wrap. Not thread-safe.
 */
final class Legend {
  private static final int MARGIN = 16;
  private static final int ROW_HEIGHT = 24;
  private static final int SWATCH_WIDTH = 30;
  private static final int SWATCH_GAP = 8;
  private static final int ENTRY_GAP = 26;

  private record Entry(PlotText name, Pen pen) {
    double textOffset() {
      return pen == null ? 0 : SWATCH_WIDTH + SWATCH_GAP;
    }

    double width() {
      return textOffset() + name.width();
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  /**
   * @param pen null for text without a swatch, such as the unit of the other entries
   */
  void add(String name, Pen pen) {
    entries.add(new Entry(new PlotText(name), pen));
  }

  /** Returns the legend's height when wrapped at {@code width}. */
  int height(int width) {
    return rows(width).size() * ROW_HEIGHT + MARGIN / 2;
  }

  /** Returns a painter of the legend below a chart, which gets the remaining height. */
  Plot.Painter below(Plot.Painter chart) {
    return (graphics, width, height) -> {
      int top = height - height(width);
      chart.paint(graphics, width, top);
      double middle = top + ROW_HEIGHT / 2.0;
      for (List<Entry> row : rows(width)) {
        double x = Math.max(0, width - width(row)) / 2;
        for (Entry entry : row) {
          if (entry.pen() != null) {
            paintSwatch(graphics, entry.pen(), x, middle);
          }
          entry.name().paint(graphics, x + entry.textOffset(), middle);
          x += entry.width() + ENTRY_GAP;
        }
        middle += ROW_HEIGHT;
      }
    };
  }

  private static void paintSwatch(Graphics2D graphics, Pen pen, double x, double middle) {
    graphics.setColor(pen.color());
    if (pen.stroke() != null) {
      graphics.setStroke(pen.stroke());
      graphics.draw(new Line2D.Double(x, middle, x + SWATCH_WIDTH, middle));
    }
    if (pen.marker() != null) {
      pen.marker().paint(graphics, x + SWATCH_WIDTH / 2.0, middle, 0);
    } else if (pen.stroke() == null) {
      graphics.fill(new Rectangle2D.Double(x, middle - 7, SWATCH_WIDTH, 14));
    }
  }

  private List<List<Entry>> rows(int width) {
    List<List<Entry>> rows = new ArrayList<>();
    List<Entry> row = new ArrayList<>();
    for (Entry entry : entries) {
      if (!row.isEmpty() && width(row) + ENTRY_GAP + entry.width() > width - 2 * MARGIN) {
        rows.add(row);
        row = new ArrayList<>();
      }
      row.add(entry);
    }
    if (!row.isEmpty()) {
      rows.add(row);
    }
    return rows;
  }

  private static double width(List<Entry> row) {
    return row.stream().mapToDouble(Entry::width).sum() + ENTRY_GAP * (row.size() - 1.0);
  }
}
