package dev.starling.sim.experiment;

import dev.starling.group.MemberSettings;

/** Parameters that an experiment on a group can sweep, from the slowest-varying to the fastest. */
enum GroupKey implements SweepKey {
  MODEL("run.model", "linear", "model"),
  SOURCE("data.source", "synthetic:linear?scale=none", "data set"),
  SPLIT("data.split", "iid", "partitioning of the data among the members"),
  LEARNING_RATE("steps.size", "0.05", "learning rate of plain SGD"),
  BATCH("steps.batch", "16", "samples per step and member"),
  SPEEDS("clock.speeds", "1", "factors of the step rate, for equal blocks of members"),
  STEPS("group.steps", "200", "mean number of steps per member"),
  STEP_SECONDS("group.step-seconds", "0.1", "time of a step at speed 1, in seconds"),
  STALENESS_TARGET(
      "group.staleness-target",
      "" + MemberSettings.DEFAULT_STALENESS_TARGET,
      "staleness target, in steps"),
  EQUAL_WEIGHT("group.equal-weight", "false", "whether each member's data count the same"),
  PUSHES_PER_STEP(
      "group.pushes-per-step",
      "" + MemberSettings.DEFAULT_PUSHES_PER_STEP,
      "most requests and replies per step"),
  BITS("group.bits", "auto", "bits per parameter of a push"),
  MAX_LEAD("group.max-lead", "0", "steps by which a member may lead the slowest; 0: no bound"),
  MEGABITS("link.megabits", "1000", "uplink of each member, in Mbit/s"),
  LATENCY("link.latency-seconds", "0.001", "one-way delay, in seconds"),
  MEMBERS("group.members", "4", "members, n");

  private final String key;
  private final String fallback;
  private final String meaning;

  GroupKey(String key, String fallback, String meaning) {
    this.key = key;
    this.fallback = fallback;
    this.meaning = meaning;
  }

  @Override
  public String key() {
    return key;
  }

  @Override
  public String meaning() {
    return meaning;
  }

  @Override
  public boolean isTechnical() {
    return this == SOURCE;
  }

  @Override
  public String fallback() {
    return fallback;
  }

  /** Whether this is a key of a run's configuration, which validates it. */
  boolean isOfRun() {
    return !key.startsWith("group.") && !key.startsWith("link.");
  }
}
