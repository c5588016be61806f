package dev.starling.sim.experiment;

import dev.starling.config.RateFormula;
import dev.starling.run.NamedTopology;
import dev.starling.sim.staleness.MeasuringWindow;
import dev.starling.sim.staleness.RateProfile;
import dev.starling.sim.staleness.RenewalLaw;
import dev.starling.sim.staleness.Scheme;
import dev.starling.sim.staleness.StalenessExperiment;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.commons.lang3.math.NumberUtils;

/** Sweep engine backed by the version-only staleness simulator. Stateless. */
final class StalenessSweep implements SweepEngine {
  private static final List<SweepCheck> CHECKS =
      List.of(
          new SweepCheck(
              "coverage", "fraction of pairs in which the holder has an update of the origin"),
          new SweepCheck("first_half", "mean staleness in the first half of the window (updates)"),
          new SweepCheck(
              "second_half",
              "mean staleness in the second half; equals first_half if the burn-in was long enough"),
          new SweepCheck("gossip_events", "ticks of the gossip clocks, burn-in included"));

  @Override
  public List<SweepKey> keys(Set<String> mentioned) {
    return List.of(StalenessKey.values());
  }

  @Override
  public String learnersKey() {
    return StalenessKey.LEARNERS.key();
  }

  @Override
  public List<SweptFigure> figures() {
    return List.copyOf(StalenessTrial.FIGURES);
  }

  @Override
  public List<SweepCheck> checks() {
    return CHECKS;
  }

  /** Adds one value at a time to a valid experiment, so that an error belongs to that value. */
  @Override
  public Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted) {
    boolean ages = wanted.stream().anyMatch(figure -> figure.key().startsWith("age"));
    int n = settings.read(StalenessKey.LEARNERS.key(), text -> whole(text, "learners"));
    RateProfile gossip = settings.read(StalenessKey.GOSSIP_RATE.key(), text -> rate(text, n));
    double lambda = gossip.isEqual() ? gossip.first() : Double.NaN;
    Function<String, Double> time = text -> time(text, n, lambda);
    Scheme scheme = settings.read(StalenessKey.SCHEME.key(), Scheme::parse);
    RateProfile rates = settings.read(StalenessKey.UPDATE_RATE.key(), text -> rate(text, n));
    RenewalLaw updates =
        settings.read(
            StalenessKey.UPDATE_SHIFT.key(), time.andThen(shift -> new RenewalLaw(rates, shift)));
    int tracked =
        settings.read(StalenessKey.TRACKED_ORIGINS.key(), text -> whole(text, "tracked origins"));
    MeasuringWindow window = window(settings, time, text -> derivable(text, n, lambda));
    StalenessExperiment plain =
        settings.read(
            StalenessKey.LEARNERS.key(),
            any ->
                new StalenessExperiment(
                    n,
                    tracked,
                    "complete",
                    scheme,
                    updates,
                    new RenewalLaw(gossip, 0),
                    0,
                    window,
                    ages,
                    seed));
    StalenessExperiment shifted =
        settings.read(
            StalenessKey.GOSSIP_SHIFT.key(),
            time.andThen(shift -> plain.withGossip(new RenewalLaw(gossip, shift))));
    StalenessExperiment delayed =
        settings.read(StalenessKey.HOP_DELAY.key(), time.andThen(shifted::withHopDelay));
    return new StalenessTrial(
        settings.read(
            StalenessKey.TOPOLOGY.key(),
            text -> {
              // Fail now rather than mid-sweep; building a complete graph costs nothing.
              NamedTopology.open(text, n, seed);
              return delayed.withTopology(text);
            }));
  }

  private static MeasuringWindow window(
      PointSettings settings, Function<String, Double> time, Function<String, Double> derivable) {
    double duration =
        settings
            .read(StalenessKey.DURATION.key(), time.andThen(MeasuringWindow::ofDuration))
            .duration();
    double burnIn =
        settings
            .read(
                StalenessKey.BURN_IN.key(),
                derivable.andThen(
                    value -> new MeasuringWindow(value, duration, MeasuringWindow.DERIVED)))
            .burnIn();
    return settings.read(
        StalenessKey.INTERVAL.key(),
        derivable.andThen(value -> new MeasuringWindow(burnIn, duration, value)));
  }

  private static RateProfile rate(String text, int n) {
    return text.contains(":")
        ? RateProfile.parse(text)
        : RateProfile.equal(RateFormula.value(text, n, Double.NaN));
  }

  private static double time(String text, int n, double lambda) {
    double time = RateFormula.value(text, n, lambda);
    if (!(time >= 0)) {
      throw new IllegalArgumentException("must be at least 0 time units");
    }
    return time;
  }

  private static double derivable(String text, int n, double lambda) {
    return text.equals("auto") ? MeasuringWindow.DERIVED : time(text, n, lambda);
  }

  private static int whole(String text, String what) {
    double value = NumberUtils.toDouble(text, Double.NaN);
    if (value != (int) value || value < 1) {
      throw new IllegalArgumentException(what + " must be a whole number of at least 1");
    }
    return (int) value;
  }
}
