package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/**
 * Exact sampler of the unit exponential distribution that mostly avoids transcendental functions:
 * the ziggurat of Marsaglia and Tsang ("The ziggurat method for generating random variables", J.
 * Stat. Software 5(8), 2000) with 256 layers of equal area, and with layer and position taken from
 * different bits (Doornik, 2005). One comparison accepts almost every point; 1.1 % of the draws
 * evaluate the exponential function. The tables use {@link StrictMath}, so samples are identical on
 * every platform. Pure.
 */
final class ExponentialLaw {
  private static final int LAYERS = 256;

  /** Start of the tail; {@link #AREA} is the area of each layer. */
  private static final double TAIL = 7.69711747013105;

  private static final double AREA = 3.949659822581557e-3;
  private static final double UNIT = 0x1.0p-53;

  /** Right edge of each layer, in decreasing order; {@link #DENSITY} is the density there. */
  private static final double[] EDGE = new double[LAYERS + 1];

  private static final double[] DENSITY = new double[LAYERS + 1];

  static {
    EDGE[0] = AREA / StrictMath.exp(-TAIL);
    EDGE[1] = TAIL;
    for (int i = 2; i < LAYERS; i++) {
      EDGE[i] = -StrictMath.log(AREA / EDGE[i - 1] + StrictMath.exp(-EDGE[i - 1]));
    }
    EDGE[LAYERS] = 0;
    for (int i = 0; i <= LAYERS; i++) {
      DENSITY[i] = StrictMath.exp(-EDGE[i]);
    }
  }

  private ExponentialLaw() {}

  /** Draws a sample using {@code random}. */
  static double next(RandomStream random) {
    long bits = random.nextLong();
    int layer = (int) bits & (LAYERS - 1);
    double x = (bits >>> 11) * UNIT * EDGE[layer];
    return x < EDGE[layer + 1] ? x : beyond(layer, x, random);
  }

  /** Handles the slow path, where point {@code x} of {@code layer} may lie above the density. */
  private static double beyond(int layer, double x, RandomStream random) {
    if (layer == 0) {
      // The distribution is memoryless, so the tail is again exponential.
      return TAIL + next(random);
    }
    double height = DENSITY[layer] + random.nextDouble() * (DENSITY[layer + 1] - DENSITY[layer]);
    return height < StrictMath.exp(-x) ? x : next(random);
  }
}
