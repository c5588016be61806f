package dev.starling.ops.report;

import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.awt.BasicStroke;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.util.Arrays;

/**
 * Draws one round's mixing graph into a square panel. Not thread-safe.
 *
 * @param columns the number of columns of a row-major grid layout; 0 for a circle
 * @param x the panel's left edge
 * @param y the panel's top edge
 */
record RoundDrawing(MixingRounds rounds, int round, int columns, double x, double y, double side) {
  private static final double MARGIN = 22;
  private static final double DOT = 7;
  private static final double ARROW = 8;

  /** Learners spaced more closely than this are not labelled. */
  private static final double ROOM_FOR_NUMBER = 15;

  void paint(Graphics2D graphics, boolean isNumbered) {
    for (int reader = 0; reader < rounds.size(); reader++) {
      MixingRow row = rounds.row(reader, round);
      for (int index = 0; index < row.degree(); index++) {
        int read = row.neighbour(index);
        boolean isMutual = Arrays.stream(rounds.readers(reader, round)).anyMatch(i -> i == read);
        if (!isMutual || read < reader) {
          paintEdge(graphics, place(read), place(reader), row.weight(index), !isMutual);
        }
      }
    }
    for (int learner = 0; learner < rounds.size(); learner++) {
      paintLearner(graphics, learner);
    }
    if (isNumbered) {
      // The label goes in a corner of the panel, which is empty.
      text(graphics, "round " + (round + 1), x + 1.5 * MARGIN, y + MARGIN / 2);
    }
  }

  private Point2D place(int learner) {
    return columns == 0 ? onCircle(learner, side / 2 - MARGIN) : onGrid(learner);
  }

  /** Places learners clockwise from the top. */
  private Point2D onCircle(int learner, double radius) {
    double angle = 2 * Math.PI * learner / rounds.size();
    double shown = rounds.size() == 1 ? 0 : radius;
    return new Point2D.Double(
        x + side / 2 + shown * StrictMath.sin(angle), y + side / 2 - shown * StrictMath.cos(angle));
  }

  private Point2D onGrid(int learner) {
    int rows = (rounds.size() + columns - 1) / columns;
    double step = (side - 2 * MARGIN) / Math.max(1, Math.max(columns, rows) - 1);
    double left = x + side / 2 - step * (columns - 1) / 2;
    double top = y + side / 2 - step * (rows - 1) / 2;
    int row = learner / columns;
    return new Point2D.Double(left + step * (learner % columns), top + step * row);
  }

  private void paintEdge(
      Graphics2D graphics, Point2D from, Point2D to, double weight, boolean hasArrow) {
    graphics.setColor(Palette.BLUE);
    graphics.setStroke(new BasicStroke((float) (0.4 + 2.6 * weight)));
    graphics.draw(new Line2D.Double(from, to));
    if (hasArrow) {
      double length = from.distance(to);
      double dx = (to.getX() - from.getX()) / length;
      double dy = (to.getY() - from.getY()) / length;
      double tipX = to.getX() - dx * DOT / 2;
      double tipY = to.getY() - dy * DOT / 2;
      Path2D head = new Path2D.Double();
      head.moveTo(tipX, tipY);
      head.lineTo(tipX - dx * ARROW - dy * ARROW / 3, tipY - dy * ARROW + dx * ARROW / 3);
      head.lineTo(tipX - dx * ARROW + dy * ARROW / 3, tipY - dy * ARROW - dx * ARROW / 3);
      head.closePath();
      graphics.fill(head);
    }
  }

  private void paintLearner(Graphics2D graphics, int learner) {
    Point2D place = place(learner);
    graphics.setColor(Palette.INK);
    graphics.fill(new Ellipse2D.Double(place.getX() - DOT / 2, place.getY() - DOT / 2, DOT, DOT));
    double apart = columns == 0 ? Math.PI * (side - 2 * MARGIN) / rounds.size() : side / columns;
    if (apart >= ROOM_FOR_NUMBER) {
      Point2D beside =
          columns == 0
              ? onCircle(learner, side / 2 - MARGIN / 2.5)
              : new Point2D.Double(place.getX() + DOT * 1.4, place.getY() - DOT * 1.2);
      text(graphics, Integer.toString(learner), beside.getX(), beside.getY());
    }
  }

  /** Draws text centred at the given point. */
  static void text(Graphics2D graphics, String text, double x, double y) {
    new PlotText(text, PlotText.TEXT.deriveFont(12f), Palette.INK).paintCentred(graphics, x, y);
  }
}
