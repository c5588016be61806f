package dev.starling.topology;

/** Repeats one {@link GroupRounds} schedule over all learners cyclically. */
record RepeatedGroup(GroupRounds group) implements MixingRounds {

  @Override
  public int size() {
    return group.size();
  }

  @Override
  public int period() {
    return Math.max(1, group.count());
  }

  @Override
  public MixingRow row(int learner, long round) {
    return group.count() == 0
        ? MixingRow.alone()
        : group.row(learner, (int) (round % group.count()));
  }

  @Override
  public int[] readers(int learner, long round) {
    return row(learner, round).neighbours();
  }

  @Override
  public boolean isSymmetric() {
    return true;
  }

  @Override
  public boolean isExact() {
    return true;
  }
}
