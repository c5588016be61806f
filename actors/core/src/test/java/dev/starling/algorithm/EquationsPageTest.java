package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Computes the equations of docs/equations.md for a model of one parameter, in the page's symbols,
 * and compares them with the classes over a random sequence of events.
 */
class EquationsPageTest {
  private static final long SEED = 7;
  private static final int EVENTS = 3000;
  private static final int LEARNERS = 6;
  private static final int[] NO_STATISTICS = {};

  private final Random random = new Random(SEED);
  private final ParameterVector gossiped = ParameterVector.allocate(1);
  private final ParameterVector message = ParameterVector.allocate(1);

  @AfterEach
  void close() {
    gossiped.close();
    message.close();
  }

  @Test
  void shouldDescribePrimalGossip() {
    double beta = 0.5;
    double nu = (1 + beta) / 2;
    double horizon = 32;
    double y = 0;
    double z = 0;
    double gain = 1;
    double t = 0;
    gossiped.fill(0);
    try (PrimalAveraging primal =
        new PrimalAveraging(AlgorithmSettings.GOSSIP, 1, beta, NO_STATISTICS)) {
      primal.resetTo(gossiped);
      for (int block = 0; block < EVENTS; block++) {
        int steps = 1;
        while (!primal.countStep()) {
          steps++;
        }
        assertMatches("steps", steps, Math.ceil(Math.min(8, Math.min(gain * horizon, 1 + t / 2))));
        double delta = 0.01 * random.nextGaussian();
        double rateShare = 1 - (double) block / EVENTS;
        primal.beginStep(gossiped).set(0, (float) (primal.beginStep(gossiped).get(0) + delta));

        y += gain / nu * delta;
        t += steps;
        gain = Math.min(LEARNERS, Math.sqrt(1 + 4 * rateShare * t / horizon));
        z += Math.min(1, steps / Math.min(gain * horizon, 1 + t / 2)) * (y - z);
        primal.endBlock(gossiped, t, LEARNERS, rateShare);

        assertMatches("y", gossiped.get(0), y);
        assertMatches("z", primal.model(gossiped).get(0), z);
        assertMatches("x", primal.beginStep(gossiped).get(0), z + nu / gain * (y - z));
      }
    }
  }

  @Test
  void shouldDescribeAnchoredGossip() {
    AnchoredEquations page = new AnchoredEquations();
    DriftLimit limit = new DriftLimit(AlgorithmSettings.GOSSIP, 1, 0.5);
    ParameterVector scratch = ParameterVector.allocate(1);
    gossiped.fill(0);
    int limitedSteps = 0;
    try (Anchor anchor =
        new Anchor(
            AlgorithmSettings.GOSSIP,
            LEARNERS,
            0,
            limit,
            NO_STATISTICS,
            scratch,
            ParameterVector::close)) {
      anchor.resetTo(gossiped);
      anchor.shareMoves(AnchoredEquations.MACHINE_LEARNERS);
      for (int event = 0; event < EVENTS; event++) {
        double value = 0.1 * random.nextGaussian();
        // The last events are all steps, so that the anchor must follow the learner's own model.
        int kind = event > EVENTS - 200 ? 0 : random.nextInt(4);
        if (kind < 2) {
          ParameterVector point = anchor.beginStep(gossiped);
          assertMatches("x", point.get(0), page.step(value));
          point.set(0, (float) (point.get(0) + value));
          anchor.endStep(gossiped, true);
          assertMatches("rate", anchor.stepFactor(), Math.max(0.5, 1 / (1 + 4 * page.theta())));
          limitedSteps += page.theta() > 0 ? 1 : 0;
        } else if (kind == 2) {
          anchor.mix(gossiped, 0, messageOf(5 * value), 0.5, 1);
          page.push(5 * value);
        } else {
          anchor.move(gossiped, 0, messageOf(value));
          page.move(value);
        }
        assertMatches("y", gossiped.get(0), page.y);
        assertMatches("z", anchor.model(gossiped).get(0), page.z);
      }
    }
    assertThat(limitedSteps).as("steps under the overshoot limit, seed %d", SEED).isPositive();
  }

  @Test
  void shouldDescribeTheDriftCorrection() {
    double initialRate = 0.5;
    double h = 0;
    try (DriftCorrection correction = new DriftCorrection(1, NO_STATISTICS, initialRate)) {
      for (int event = 0; event < EVENTS; event++) {
        double move = random.nextGaussian();
        double rate = initialRate * random.nextDouble();
        double span = 1 + random.nextInt(300);
        double runSteps = 1 + random.nextInt(60_000);
        double weight = Math.min(1, 200 * span / runSteps);
        double longSpan = Math.max(span, 100);

        h *= 1 - 0.005 * span / longSpan;
        h += 0.8 * weight * move / (Math.max(rate, initialRate / 20) * longSpan);
        correction.onMove(
            0, messageOf(move), DriftCorrection.weightInRun(1 / span, runSteps), 1 / span, rate);

        gossiped.fill(0);
        correction.apply(gossiped, rate);
        assertMatches("η·h", gossiped.get(0), rate * h);
      }
    }
  }

  private ParameterView messageOf(double value) {
    message.fill((float) value);
    return new ParameterView().wrap(message, 0, 1);
  }

  private static void assertMatches(String symbol, double computed, double described) {
    assertThat(computed).as("%s, seed %d", symbol, SEED).isCloseTo(described, within(1e-4));
  }

  /** A learner with the default settings, plain SGD, and one step per update. */
  private static final class AnchoredEquations {
    static final int MACHINE_LEARNERS = 3;
    private static final double NU = 0.2;

    double y;
    double z;
    private double p;
    private double receivedPerUpdate;
    private double received;
    private int updates;
    private int measurements;
    private double gap;
    private double stepLength;

    /** Returns x. */
    double step(double delta) {
      double latestGap = Math.abs(z + NU * (y - z) - (y + p));
      double theta = theta();
      release(theta);
      double x = z + (NU + theta * (1 - NU)) * (y - z);
      p += delta;
      updates++;
      if (updates % 4 == 0) {
        measurements++;
        double weight = Math.max(0.1, 1.0 / measurements);
        gap += weight * (latestGap - gap);
        stepLength += weight * (Math.abs(delta) - stepLength);
      }
      receivedPerUpdate += Math.max(0.1, 1.0 / updates) * (received - receivedPerUpdate);
      received = 0;
      release(1 / (1 + receivedPerUpdate));
      z += Math.max(0, 1 / lag() - receivedPerUpdate / 2) * (y - z);
      return x;
    }

    void push(double model) {
      z += anchorRate() * (model - z);
      y += (model - y) / 2;
      release(1 / (1 + receivedPerUpdate));
      received++;
    }

    void move(double move) {
      z += anchorRate() * ((y - z) / MACHINE_LEARNERS + 2 * move);
      y += move;
      release(1 / (1 + receivedPerUpdate));
      received += 1.0 / MACHINE_LEARNERS;
    }

    double theta() {
      return gap == 0 ? 0 : Math.max(0, 1 - 1.25 * stepLength / gap);
    }

    private void release(double share) {
      y += share * p;
      p *= 1 - share;
    }

    private double anchorRate() {
      return Math.max(0.02, Math.min(0.5, 1 / (lag() * receivedPerUpdate)));
    }

    private double lag() {
      return Math.min(16, 1 + updates / 4.0);
    }
  }
}
