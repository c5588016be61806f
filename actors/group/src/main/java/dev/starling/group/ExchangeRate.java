package dev.starling.group;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.ExchangeController;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeController;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.NodeSum;
import dev.starling.gossiprate.Placement;
import dev.starling.random.RandomStream;

/**
 * Decides at which steps a member begins to exchange a fragment. It runs the {@link
 * ExchangeController} of runs with the trainer's steps as its clock, so the rate follows the
 * trainer through evaluations and changes of speed. The gaps are nearly regular, which needs fewer
 * exchanges for the same staleness than a Poisson process; their jitter keeps members from
 * colliding again and again. Used by one thread.
 */
final class ExchangeRate {
  private static final ControlSettings RATE_ONLY =
      new ControlSettings(
          true,
          false,
          1,
          false,
          false,
          true,
          true,
          Double.POSITIVE_INFINITY,
          false,
          ControlSettings.MIN_CHEAP_LENGTH);

  /** The controller's clock: one step counts as one second. */
  private static final long STEP_NS = 1_000_000_000;

  /** A period spans this many staleness targets, so that it sees the effect of the last one. */
  private static final int TARGETS_PER_PERIOD = 2;

  private final NodeController controller;
  private final NodeMeasurements measured = new NodeMeasurements();
  private final RandomStream random;
  private final int fragments;
  private final double periodSteps;

  /** A member sends two models per exchange that it begins: that request, and one reply. */
  private final double maxPerStep;

  /** Fragments to begin per step. */
  private double perStep;

  private double credit;
  private double gap;

  /** The fragments that may still begin before the next step. */
  private int allowance;

  ExchangeRate(MemberSettings settings, int fragments, RandomStream random) {
    this.fragments = fragments;
    this.random = random;
    controller = new ExchangeController(RATE_ONLY, settings.stalenessTarget(), bits -> 0);
    periodSteps = TARGETS_PER_PERIOD * settings.stalenessTarget();
    maxPerStep = Math.min(1, settings.pushesPerStep() / 2);
    gap = random.nextDouble();
  }

  /** Applies the law to the members of {@code placement}, in which each has its own machine. */
  void place(Placement placement, int slot) {
    controller.place(placement, slot, 1, 1);
    measured.clear();
    measured.addWork(1, 0, 0, 0);
    decide();
  }

  /** Records how many steps of a partner the model lacks. */
  void onStaleness(long steps) {
    measured.addLag(true, (double) steps, (double) steps);
  }

  void onSteps(long steps) {
    allowance = fragments;
    // What a slow link cannot use expires.
    credit = Math.min(gap + perStep, credit + (double) steps * perStep);
    measured.addWork(steps, 0, 0, 0);
    if (measured.get(NodeSum.UPDATES) >= periodSteps && measured.remote().count() > 0) {
      decide();
    }
  }

  /** Returns whether a fragment may begin now, at most one model per step, and counts it if so. */
  boolean tryBegin() {
    if (allowance == 0 || credit < gap) {
      return false;
    }
    allowance--;
    credit -= gap;
    gap = 0.5 + random.nextDouble();
    return true;
  }

  private void decide() {
    NodeChoice choice = controller.decide(measured, measured.get(NodeSum.UPDATES) * STEP_NS);
    perStep = fragments * Math.min(maxPerStep, choice.exchangesPerSecond());
  }
}
