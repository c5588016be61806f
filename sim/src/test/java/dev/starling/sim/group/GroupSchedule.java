package dev.starling.sim.group;

import dev.starling.group.MemberSettings;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A random life of a group, drawn from a seed.
 *
 * @param founders number of members that start together, on the first machines
 * @param finishesNs when the trainers call finish; they leave after the last time
 */
record GroupSchedule(
    long seed,
    int founders,
    MemberSettings settings,
    GroupLink link,
    List<Long> finishesNs,
    List<Fault> faults)
    implements GroupLink.Schedule {
  static final int MACHINES = 8;
  static final long SECOND = 1_000_000_000;

  private static final int MAX_FAULTS = 6;

  /** At this loss, the 20 heartbeats in a row that drop a member are as good as never lost. */
  private static final double TOLERATED_LOSS = 0.3;

  enum Kind {
    /** The trainer dies, and may be started again after the duration. */
    CRASH,
    /** The node dies, and is started again after the duration. */
    RESTART,
    NEWCOMER,
    /** The trainer makes no steps, as during an evaluation. */
    IDLE,
    /** The same, with other weights in θ. */
    PAUSE,
    DIVERGE,
    /** The trainer's next finish has a short timeout. */
    GIVE_UP,
    SPLIT,
    ONE_WAY_SPLIT,
    DELAY,
    LOSS,
    /** One weight becomes huge, but stays below the bound of a diverged model. */
    JUMP
  }

  /**
   * One fault.
   *
   * @param machines selects the victim, or is the bit mask of one side of the affected links
   * @param degree in [0, 1)
   */
  record Fault(Kind kind, long startNs, long durationNs, int machines, double degree) {
    long endNs() {
      return startNs + durationNs;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%n  %s at %.3f s for %.3f s, machines %d, degree %.2f",
          kind,
          startNs / 1e9,
          durationNs / 1e9,
          machines,
          degree);
    }
  }

  static GroupSchedule of(long seed) {
    RandomStream random = RandomStream.named(seed, "schedule", 0);
    List<Long> finishesNs = new ArrayList<>(List.of(between(25, 50, random)));
    for (int more = random.nextInt(3); more > 0; more--) {
      finishesNs.add(between(4, 25, random));
    }
    finishesNs.sort(null);
    List<Fault> faults = new ArrayList<>();
    for (int more = 1 + random.nextInt(MAX_FAULTS); more > 0; more--) {
      faults.add(fault(anyKind(random), finishesNs, random));
    }
    // Independent draws would seldom put a newcomer, or a fault of the same member, into the time
    // of another fault.
    if (random.nextInt(3) > 0) {
      Kind[] kinds = {Kind.IDLE, Kind.IDLE, Kind.PAUSE, Kind.SPLIT, Kind.RESTART};
      Fault other = fault(kinds[random.nextInt(kinds.length)], finishesNs, random);
      faults.add(other);
      faults.add(during(other, Kind.NEWCOMER, random));
      if (random.nextInt(2) == 0) {
        faults.add(during(other, anyKind(random), random));
      }
    }
    return new GroupSchedule(
        seed,
        1 + random.nextInt(5),
        new MemberSettings(
            1 + random.nextInt(2),
            random.nextInt(4) == 0 ? 2 : 4,
            random.nextInt(4) == 0 ? 1 : 2,
            random.nextInt(10) == 0 ? MemberSettings.AUTO_BITS : Float.SIZE,
            random.nextInt(5) == 0 ? 4 : 0,
            random.nextInt(4) == 0),
        new GroupLink(random.nextInt(2) == 0 ? 3e6 : 1e8, between(0, 0.05, random), 0),
        finishesNs,
        faults);
  }

  /** May add a jump, and a crash whose restart comes near the end, which other draws seldom hit. */
  GroupSchedule withRareFaults() {
    RandomStream random = RandomStream.named(seed, "rare faults", 0);
    List<Fault> all = new ArrayList<>(faults);
    if (random.nextInt(2) == 0) {
      all.add(fault(Kind.JUMP, finishesNs, random));
    }
    if (random.nextInt(3) == 0) {
      long crashNs = finishesNs.get(finishesNs.size() - 1) - between(0, 6, random);
      all.add(new Fault(Kind.CRASH, crashNs, between(4, 7, random), random.nextInt(MACHINES), 0));
    }
    return new GroupSchedule(seed, founders, settings, link, finishesNs, all);
  }

  private static Kind anyKind(RandomStream random) {
    return Kind.values()[random.nextInt(Kind.JUMP.ordinal())];
  }

  private static Fault during(Fault other, Kind kind, RandomStream random) {
    long startNs = other.startNs() + (long) (random.nextDouble() * (double) other.durationNs());
    return new Fault(kind, startNs, between(0.1, 8, random), other.machines(), random.nextDouble());
  }

  /** Half of the faults begin just after a call of finish, where the protocol has most states. */
  private static Fault fault(Kind kind, List<Long> finishesNs, RandomStream random) {
    long startNs =
        random.nextInt(2) == 0
            ? between(0, 30, random)
            : finishesNs.get(random.nextInt(finishesNs.size())) + between(0, 1.5, random);
    double longest = kind == Kind.IDLE || kind == Kind.PAUSE ? 45 : random.nextInt(2) == 0 ? 2 : 12;
    return new Fault(
        kind,
        startNs,
        between(0.1, longest, random),
        random.nextInt(1 << MACHINES),
        random.nextDouble());
  }

  /** Draws a time between two numbers of seconds, in nanoseconds. */
  static long between(double min, double max, RandomStream random) {
    return (long) ((min + (max - min) * random.nextDouble()) * SECOND);
  }

  @Override
  public GroupLink between(int from, int to, long nowNs) {
    GroupLink now = link;
    for (Fault fault : faults) {
      if (nowNs >= fault.startNs() && nowNs < fault.endNs()) {
        int side = (fault.machines() >> from & 1) - (fault.machines() >> to & 1);
        double loss =
            switch (fault.kind()) {
              case SPLIT -> side != 0 ? 1 : 0;
              case ONE_WAY_SPLIT -> side > 0 ? 1 : 0;
              case LOSS -> lossOf(fault);
              default -> 0;
            };
        long delayNs = side != 0 ? delayNsOf(fault) : 0;
        now =
            new GroupLink(
                now.bitsPerSecond(), now.latencyNs() + delayNs, Math.max(now.loss(), loss));
      }
    }
    return now;
  }

  private static double lossOf(Fault fault) {
    return 0.8 * fault.degree();
  }

  private static long delayNsOf(Fault fault) {
    return fault.kind() == Kind.DELAY ? (long) (7 * SECOND * StrictMath.pow(fault.degree(), 3)) : 0;
  }

  /** Whether no fault of the network in this time could make members lose sight of each other. */
  boolean isConnected(long fromNs, long toNs) {
    return faults.stream()
        .filter(fault -> fault.startNs() <= toNs && fault.endNs() + delayNsOf(fault) >= fromNs)
        .allMatch(fault ->
            switch (fault.kind()) {
              case SPLIT, ONE_WAY_SPLIT -> false;
              case LOSS -> lossOf(fault) <= TOLERATED_LOSS;
              case DELAY -> delayNsOf(fault) <= SECOND;
              default -> true;
            });
  }
}
