package dev.starling.ops.report;

import dev.starling.check.Check;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.Topology;
import java.awt.Graphics2D;

/**
 * Draws a topology, with learners on a circle or grid and edge widths that grow with the mixing
 * weight. A one-way edge has an arrow towards the receiver. A time-varying topology gets one panel
 * for each of its first rounds. Stateless.
 */
public final class GraphPlot {
  /** The plot is unreadable with more learners. */
  public static final int MOST_LEARNERS = 256;

  private static final int MOST_ROUNDS = 12;
  private static final int DRAWN_ROUNDS = 6;
  private static final int TITLE_HEIGHT = 36;

  private GraphPlot() {}

  /**
   * @param name the topology's name
   * @param columns the number of columns of a row-major grid layout; 0 for a circle
   * @throws IllegalArgumentException if there are too many learners to draw
   */
  public static Plot of(Topology topology, String name, int columns) {
    int size = topology.size();
    Check.argument(
        size <= MOST_LEARNERS, "a plot shows at most %s learners, not %s", MOST_LEARNERS, size);
    MixingRounds rounds = topology.rounds();
    int shown = rounds.period() == 0 ? DRAWN_ROUNDS : Math.min(MOST_ROUNDS, rounds.period());
    String title =
        name
            + (size == 1 ? ", 1 learner" : ", " + size + " learners")
            + (shown == 1 ? "" : ", rounds 1 to " + shown)
            + (shown == rounds.period() ? "" : " of " + periodText(rounds.period()));
    return new Plot(
        "topology",
        title,
        (graphics, width, height) -> {
          RoundDrawing.text(graphics, title, width / 2.0, TITLE_HEIGHT / 2.0);
          paint(rounds, shown, columns, graphics, width, height);
        });
  }

  private static String periodText(int period) {
    return period == 0 ? "a random sequence" : Integer.toString(period);
  }

  /** Lays out the rounds as a grid of the largest square panels that fit. */
  private static void paint(
      MixingRounds rounds, int shown, int columns, Graphics2D graphics, int width, int height) {
    int free = height - TITLE_HEIGHT;
    int across = 1;
    while (side(across, shown, width, free) < side(across + 1, shown, width, free)) {
      across++;
    }
    double side = side(across, shown, width, free);
    double left = (width - side * across) / 2;
    for (int round = 0; round < shown; round++) {
      int row = round / across;
      double x = left + side * (round % across);
      double y = TITLE_HEIGHT + side * row;
      new RoundDrawing(rounds, round, columns, x, y, side).paint(graphics, shown > 1);
    }
  }

  private static double side(int across, int shown, int width, int height) {
    int down = (shown + across - 1) / across;
    return Math.min((double) width / across, (double) height / down);
  }
}
