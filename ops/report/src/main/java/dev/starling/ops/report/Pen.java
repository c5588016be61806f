package dev.starling.ops.report;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import org.knowm.xchart.style.markers.Marker;

/**
 * The style of a series. Lines differ in dash or weight too, so that colour never carries meaning
 * alone.
 *
 * @param stroke null for no line
 * @param marker null for no points; a pen without line and points fills an area
 */
public record Pen(Color color, BasicStroke stroke, Marker marker) {
  /** Returns the pen of a main curve. */
  public static Pen bold(Color color) {
    return line(color, 2.6);
  }

  /** Returns the pen of a secondary curve. */
  public static Pen thin(Color color) {
    return line(color, 1.4);
  }

  /** Returns the pen of a reference line: a baseline, prediction or target. */
  public static Pen dashed(Color color) {
    return line(color, 1.8, 8, 5);
  }

  /** Returns the pen of a second reference line. */
  public static Pen dotted(Color color) {
    return line(color, 2, 3, 3);
  }

  /** Returns the pen of the {@code index}-th run in a comparison. */
  public static Pen ofRun(int index) {
    int hue = index % Palette.RUNS.size();
    Color color = Palette.RUNS.get(hue);
    return hue < Palette.RUNS.size() / 2 ? bold(color) : line(color, 2.6, 11, 6);
  }

  /**
   * Returns the pen of a line.
   *
   * @param dashes the lengths of dashes and gaps in turn, in pixels; none for a solid line
   */
  public static Pen line(Color color, double width, float... dashes) {
    boolean isSolid = dashes.length == 0;
    int cap = isSolid ? BasicStroke.CAP_ROUND : BasicStroke.CAP_BUTT;
    BasicStroke stroke =
        new BasicStroke((float) width, cap, BasicStroke.JOIN_ROUND, 10, isSolid ? null : dashes, 0);
    return new Pen(color, stroke, null);
  }

  /** Returns a pen that fills, or after {@link #withPoints} draws unconnected points. */
  public static Pen fill(Color color) {
    return new Pen(color, null, null);
  }

  /** Returns this pen with a shape, {@code size} pixels across, at each point. */
  public Pen withPoints(Marker shape, int size) {
    // XChart has only one size per chart.
    Marker sized =
        new Marker() {
          @Override
          public void paint(Graphics2D graphics, double x, double y, int sizeOfChart) {
            shape.paint(graphics, x, y, size);
          }
        };
    return new Pen(color, stroke, sized);
  }

  boolean isDashed() {
    return stroke != null && stroke.getDashArray() != null;
  }
}
