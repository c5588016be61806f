package dev.starling.ops.report;

import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.font.FontRenderContext;

/** One line of text in a plot. */
record PlotText(String text, Font font, Color color) {
  static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);
  static final Font SMALL = TEXT.deriveFont(13f);
  private static final FontRenderContext MEASURE = new FontRenderContext(null, true, true);

  PlotText(String text) {
    this(text, TEXT, Palette.INK);
  }

  double width() {
    return font.getStringBounds(text, MEASURE).getWidth();
  }

  /** Paints the text from {@code left} on, centred vertically at {@code y}. */
  void paint(Graphics2D graphics, double left, double y) {
    graphics.setFont(font);
    graphics.setColor(color);
    graphics.drawString(text, (float) left, (float) y + font.getSize2D() / 3);
  }

  void paintCentred(Graphics2D graphics, double x, double y) {
    paint(graphics, x - width() / 2, y);
  }
}
