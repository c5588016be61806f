package dev.starling.summary;

import dev.starling.measure.LaneCounter;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A span of run time, in seconds, in which a machine was silent but its peers still addressed it.
 */
record UndetectedLoss(double from, double until) {
  /** Returns the share of a run that lies in at least one such span. */
  static double shareOf(RunMeasurements measured) {
    // The crash of a learner silences its machine for certain only if the machine has no other.
    boolean isOnePerMachine = measured.totals().get(LaneCounter.PUSHES_FANNED_OUT) == 0;
    ChurnPlan crashes = isOnePerMachine ? measured.run().churn() : ChurnPlan.NONE;
    return shareOf(measured.host().departures(), crashes, measured.seconds());
  }

  /**
   * Returns that share for the given lost nodes and scheduled crashes.
   *
   * @param departures null if there were none
   */
  static double shareOf(List<NodeDeparture> departures, ChurnPlan churn, double runSeconds) {
    Stream<UndetectedLoss> nodes =
        Stream.ofNullable(departures)
            .flatMap(List::stream)
            .filter(gone -> gone.learners() > 0 && !Double.isNaN(gone.lastHeardSeconds()))
            .map(gone -> lasting(gone.lastHeardSeconds(), gone.detectionSeconds()));
    Stream<UndetectedLoss> crashes =
        churn.events().stream()
            .filter(event -> event.kind() == ChurnEvent.Kind.CRASH)
            .map(crash -> lasting(crash.seconds(), churn.detectionSeconds()));
    List<UndetectedLoss> losses =
        Stream.concat(nodes, crashes)
            .sorted(Comparator.comparingDouble(UndetectedLoss::from))
            .toList();
    double seconds = 0;
    double countedUntil = 0;
    for (UndetectedLoss loss : losses) {
      double end = Math.min(runSeconds, loss.until);
      seconds += Math.max(0, end - Math.max(countedUntil, loss.from));
      countedUntil = Math.max(countedUntil, end);
    }
    return seconds == 0 ? 0 : seconds / runSeconds;
  }

  private static UndetectedLoss lasting(double from, double seconds) {
    return new UndetectedLoss(from, from + seconds);
  }
}
