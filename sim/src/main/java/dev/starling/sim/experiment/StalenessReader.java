package dev.starling.sim.experiment;

import dev.starling.run.NamedTopology;
import dev.starling.sim.staleness.MeasuringWindow;
import dev.starling.sim.staleness.RateProfile;
import dev.starling.sim.staleness.RenewalLaw;
import dev.starling.sim.staleness.Scheme;
import dev.starling.sim.staleness.StalenessExperiment;
import java.util.function.Function;

/**
 * Builds a {@link StalenessTrial} from the settings of an experiment file. Errors name the value's
 * location and key; an invalid combination is attributed to the value that is read last. Not
 * thread-safe.
 */
final class StalenessReader {
  private final PointSettings settings;
  private final long seed;
  private final boolean ages;

  /**
   * @param ages whether to measure the age of information
   */
  StalenessReader(PointSettings settings, long seed, boolean ages) {
    this.settings = settings;
    this.seed = seed;
    this.ages = ages;
  }

  /** Adds one value at a time to a valid experiment, so that an error belongs to that value. */
  StalenessTrial trial() {
    int n = read(StalenessKey.LEARNERS, text -> whole(text, "learners"));
    RateProfile gossip = read(StalenessKey.GOSSIP_RATE, text -> rate(text, n));
    double lambda = gossip.isEqual() ? gossip.first() : Double.NaN;
    Function<String, Double> time = text -> time(text, n, lambda);
    Scheme scheme = read(StalenessKey.SCHEME, Scheme::parse);
    RateProfile rates = read(StalenessKey.UPDATE_RATE, text -> rate(text, n));
    RenewalLaw updates =
        read(StalenessKey.UPDATE_SHIFT, time.andThen(shift -> new RenewalLaw(rates, shift)));
    int tracked = read(StalenessKey.TRACKED_ORIGINS, text -> whole(text, "tracked origins"));
    MeasuringWindow window = window(time, text -> derivable(text, n, lambda));
    StalenessExperiment plain =
        read(
            StalenessKey.LEARNERS,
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
        read(
            StalenessKey.GOSSIP_SHIFT,
            time.andThen(shift -> plain.withGossip(new RenewalLaw(gossip, shift))));
    StalenessExperiment delayed = read(StalenessKey.HOP_DELAY, time.andThen(shifted::withHopDelay));
    return new StalenessTrial(
        read(StalenessKey.TOPOLOGY, text -> delayed.withTopology(topology(text, n))));
  }

  private MeasuringWindow window(
      Function<String, Double> time, Function<String, Double> derivable) {
    double duration =
        read(StalenessKey.DURATION, time.andThen(MeasuringWindow::ofDuration)).duration();
    double burnIn =
        read(
                StalenessKey.BURN_IN,
                derivable.andThen(
                    value -> new MeasuringWindow(value, duration, MeasuringWindow.DERIVED)))
            .burnIn();
    return read(
        StalenessKey.INTERVAL,
        derivable.andThen(value -> new MeasuringWindow(burnIn, duration, value)));
  }

  private <T> T read(StalenessKey key, Function<String, T> reader) {
    return settings.read(key.key(), reader);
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

  private String topology(String text, int n) {
    // Fail now rather than mid-sweep; building a complete graph costs nothing.
    NamedTopology.open(text, n, seed);
    return text;
  }

  private static int whole(String text, String what) {
    double value;
    try {
      value = Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(what + " must be a whole number", e);
    }
    if (value != (int) value || value < 1) {
      throw new IllegalArgumentException(what + " must be a whole number of at least 1");
    }
    return (int) value;
  }
}
