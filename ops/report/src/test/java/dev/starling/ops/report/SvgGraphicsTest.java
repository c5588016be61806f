package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import org.junit.jupiter.api.Test;

class SvgGraphicsTest {
  private final SvgDocument document = new SvgDocument("p", 20, 10);
  private final Graphics2D graphics = new SvgGraphics(document);

  @Test
  void shouldJoinTouchingSegmentsOfOneStyleAndRoundToTwoDecimals() {
    graphics.draw(new Line2D.Double(-0.0001, -0.05, 1.23456, 5));
    graphics.draw(new Line2D.Double(1.23456, 5, 1.999, 6));
    graphics.draw(new Line2D.Double(2, 6.5, 8, 6));
    graphics.setStroke(CurveChart.Pen.DASHED.stroke());
    graphics.drawLine(8, 6, 9, 9);

    assertThat(document.toString())
        .containsSubsequence(
            "d=\"M0 -0.05L1.23 5L2 6\"",
            "d=\"M2 6.5L8 6\"",
            "stroke-width=\"1.8\"",
            "stroke-dasharray=\"8 5\" d=\"M8 6L9 9\"");
  }

  @Test
  void shouldApplyTheTransformTheClipAndTheOpacity() {
    graphics.setClip(0, 0, 5, 5);
    graphics.translate(3, 1);
    graphics.setColor(Palette.faint(Palette.BLUE));
    graphics.fillRect(0, 0, 4, 2);
    graphics.setClip(null);
    graphics.fillRect(0, 0, 1, 1);

    assertThat(document.toString())
        .contains("<clipPath id=\"p-clip0\"><path d=\"M0 0L5 0L5 5L0 5")
        .contains(
            "fill=\"#0072b2\" opacity=\"0.17\" clip-path=\"url(#p-clip0)\" d=\"M3 1L7 1L7 3L3 3")
        .containsOnlyOnce("clip-path");
  }

  @Test
  void shouldEscapeText() {
    graphics.drawString("<b>", 0, 9);

    assertThat(document.toString()).contains("x=\"0\" y=\"9\">&lt;b&gt;</text>");
  }
}
