package dev.starling.sim.experiment;

import dev.starling.config.RateFormula;
import dev.starling.config.RunConfig;
import dev.starling.group.MemberSettings;
import dev.starling.group.Roster;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.sim.group.GroupLink;
import dev.starling.sim.group.GroupTraining;
import dev.starling.sim.group.GroupTraining.Outcome;
import dev.starling.sim.staleness.StalenessTheory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The training of one simulated group. Immutable.
 *
 * @param settings the value of every key, as text; a number may be a {@link RateFormula} in n
 */
record GroupTrial(Map<GroupKey, String> settings) implements Trial {
  static final List<OutcomeFigure<Outcome>> FIGURES =
      List.of(
          new OutcomeFigure<>("staleness", "mean staleness (steps)", Outcome::staleness),
          new OutcomeFigure<>(
              "traffic", "traffic (bits per parameter, step and member)", Outcome::traffic),
          new OutcomeFigure<>("final-loss", "test loss of the final model", Outcome::loss),
          new OutcomeFigure<>(
              "final-accuracy", "test accuracy of the final model", Outcome::accuracy, 1, true),
          new OutcomeFigure<>("seconds", "time until the final model (s)", Outcome::seconds));

  private static final List<Double> UNKNOWN = Collections.nCopies(FIGURES.size(), Double.NaN);

  /** Approximate costs of a step with its pushes, and of a heartbeat, in pushes of a learner. */
  private static final double STEP_WORK = 30;

  private static final double HEARTBEAT_WORK = 5;

  GroupTrial {
    settings = Map.copyOf(settings);
  }

  /**
   * @throws IllegalArgumentException with a message that begins with the offending key
   */
  GroupTraining.Plan plan(long seed) {
    return new GroupTraining.Plan(
        config(seed).describe("trial"),
        memberSettings(members()),
        new GroupLink(
            1e6 * number(GroupKey.MEGABITS, 0.1, 1e6),
            (long) (1e9 * number(GroupKey.LATENCY, 0, 1)),
            0),
        steps(),
        stepSeconds());
  }

  private RunConfig config(long seed) {
    List<String> overrides =
        new ArrayList<>(
            List.of("algorithm.name=gossip", "run.learners=" + members(), "run.seed=" + seed));
    Stream.of(GroupKey.values())
        .filter(GroupKey::isOfRun)
        .forEach(key -> overrides.add(key.key() + "=" + settings.get(key)));
    return RunConfig.load(Optional.empty(), overrides);
  }

  private MemberSettings memberSettings(int members) {
    double stalenessTarget = number(GroupKey.STALENESS_TARGET);
    String equalWeight = settings.get(GroupKey.EQUAL_WEIGHT);
    if (!List.of("true", "false").contains(equalWeight)) {
      throw refused(GroupKey.EQUAL_WEIGHT, "must be true or false");
    }
    double pushesPerStep = number(GroupKey.PUSHES_PER_STEP);
    String bits = settings.get(GroupKey.BITS);
    int fixedBits = bits.equals("auto") ? MemberSettings.AUTO_BITS : whole(GroupKey.BITS, 8, 32);
    int maxLead = whole(GroupKey.MAX_LEAD, 0, 1_000_000_000);
    try {
      return new MemberSettings(
          members,
          stalenessTarget,
          pushesPerStep,
          fixedBits,
          maxLead,
          Boolean.parseBoolean(equalWeight));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("group." + e.getMessage(), e);
    }
  }

  private int members() {
    return whole(GroupKey.MEMBERS, 1, ExternalLearner.SLOTS);
  }

  private int steps() {
    return whole(GroupKey.STEPS, 1, 10_000_000);
  }

  private double stepSeconds() {
    return number(GroupKey.STEP_SECONDS, 0.001, 600);
  }

  private int whole(GroupKey key, int min, int max) {
    double value = number(key);
    if (value != (int) value || value < min || value > max) {
      throw refused(key, "must be a whole number in [%d, %d]".formatted(min, max));
    }
    return (int) value;
  }

  private double number(GroupKey key, double min, double max) {
    double value = number(key);
    if (!(value >= min && value <= max)) {
      throw refused(key, "must lie in [%s, %s]".formatted(min, max));
    }
    return value;
  }

  private double number(GroupKey key) {
    int n = key == GroupKey.MEMBERS ? 0 : members();
    try {
      return RateFormula.value(settings.get(key), n, Double.NaN);
    } catch (IllegalArgumentException e) {
      throw refused(key, e.getMessage());
    }
  }

  private IllegalArgumentException refused(GroupKey key, String rule) {
    return new IllegalArgumentException(key.key() + " = " + settings.get(key) + ": " + rule);
  }

  @Override
  public String setting(SweepKey key) {
    return settings.get((GroupKey) key);
  }

  @Override
  public TrialResult run(long seed) {
    List<Double> measured = OutcomeFigure.read(FIGURES, GroupTraining.run(plan(seed)));
    return new TrialResult(StalenessTheory.Kind.EXACT, List.of(), measured, UNKNOWN);
  }

  @Override
  public TrialResult theory(long seed) {
    return new TrialResult(StalenessTheory.Kind.EXACT, List.of(), UNKNOWN, UNKNOWN);
  }

  @Override
  public List<TrialInput> inputs() {
    return TrialInput.filesOf(config(0));
  }

  @Override
  public double work() {
    double heartbeats = members() * stepSeconds() * 1e9 / (double) Roster.TICK.toNanos();
    return (double) members() * steps() * (STEP_WORK + HEARTBEAT_WORK * heartbeats);
  }
}
