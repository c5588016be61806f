package dev.starling.sim.trial;

import dev.starling.config.IdleKey;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnOptions;
import dev.starling.run.ChurnQueue;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.experiment.TrialPlan;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Turns the simulator's faults and churn into those of real nodes. Stateless. */
final class RealCounterparts {

  private static final Map<String, String> BY_SIMULATED_KEY =
      Map.of(
          "network.loss", "faults.loss",
          "network.latency", "faults.delay",
          "network.duplication", "faults.duplication",
          "churn.mean-up", "churn.events",
          "churn.mean-down", "churn.events",
          "churn.crashes", "churn.events");

  private RealCounterparts() {}

  /**
   * Returns a plan's configuration for real time.
   *
   * @throws IllegalArgumentException that begins with a key that has no counterpart
   */
  static RunConfig config(TrialPlan plan, long seed) {
    RunConfig stated = plan.config(seed);
    stated.requireRealTime();
    TrialPlan real = plan;
    for (IdleKey idle : stated.idleKeys(RunCommand.LOCAL)) {
      if (!isSimulated(idle)) {
        continue;
      }
      String other = BY_SIMULATED_KEY.get(idle.key());
      if (other == null) {
        throw new IllegalArgumentException(
            idle.key()
                + " has no counterpart in real time; remove it, or set it in an arm with trial.time = virtual");
      }
      boolean isFault = other.startsWith("faults.");
      for (String rival : List.of(other, isFault ? "faults.links" : "churn.trace")) {
        if (!stated.text(rival).equals(Keys.named(rival).defaultText())) {
          throw new IllegalArgumentException(
              "%s becomes %s in real time, so it cannot be combined with %s"
                  .formatted(idle.key(), other, rival));
        }
      }
      real =
          isFault
              ? real.with("faults.enabled=true").with(other + "=" + stated.text(idle.key()))
              : real.with(other + "=" + randomChurn(stated));
    }
    return real.config(seed);
  }

  static boolean isSimulated(IdleKey idle) {
    return Keys.find(idle.key()).filter(Key::isSimulationOnly).isPresent();
  }

  /** Returns the events that a simulation with the same seed draws. */
  private static String randomChurn(RunConfig config) {
    RunDescription run = config.describe();
    ChurnOptions churn = VirtualOptionsReader.read(config.virtual(), run).churn();
    if (churn.hasAbsences() && run.limits().seconds() == 0) {
      throw new IllegalArgumentException("churn.mean-up needs run.seconds above 0");
    }
    ChurnQueue queue = new ChurnQueue(churn, run.learners(), run.seed());
    StringJoiner events = new StringJoiner("; ");
    for (long ns = queue.nextNs(); ns < run.limits().seconds() * 1e9; ns = queue.nextNs()) {
      ChurnEvent event = queue.takeEvent(ns);
      String kind = event.kind().name().toLowerCase(Locale.ROOT);
      events.add(String.format(Locale.ROOT, "%.6fs %s %d", ns / 1e9, kind, event.learner()));
    }
    return events.toString();
  }
}
