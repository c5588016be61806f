package dev.starling.ops.bench.comparison;

/** A performance goal for Starling: an absolute value, or a ratio to another contender. */
public sealed interface Target {
  /** Precedes the time of a run that reached its limit, in a note. */
  String TIMED_OUT = "more than ";

  /** Returns true if larger measurements are better. */
  default boolean moreIsBetter() {
    return true;
  }

  /** Returns false if the goal was missed. A contender that was not measured causes no miss. */
  boolean isReached(ComparisonResult result);

  /** Returns true if every contender that the goal refers to was measured. */
  default boolean isMeasured(ComparisonResult result) {
    return true;
  }

  /** Returns the goal as text, such as {@code ≥ 0.9 × bare loop}. */
  String text();

  /** No goal. */
  record None() implements Target {
    @Override
    public boolean isReached(ComparisonResult result) {
      return true;
    }

    @Override
    public String text() {
      return "";
    }
  }

  /** The median is at least {@code value}. */
  record AtLeast(double value) implements Target {
    @Override
    public boolean isReached(ComparisonResult result) {
      return result.own().median() >= value;
    }

    @Override
    public String text() {
      return "≥ " + Amount.text(value);
    }
  }

  /** The median is at most {@code value}. */
  record AtMost(double value) implements Target {
    @Override
    public boolean moreIsBetter() {
      return false;
    }

    @Override
    public boolean isReached(ComparisonResult result) {
      return result.own().median() <= value;
    }

    @Override
    public String text() {
      return "≤ " + Amount.text(value);
    }
  }

  /** The median ratio to the contender called {@code other} is at least {@code share}. */
  record ShareOf(String other, double share) implements Target {
    @Override
    public boolean isReached(ComparisonResult result) {
      return result.lines().stream()
          .filter(line -> line.contender().equals(other))
          .allMatch(line -> line.ratio().median() >= share);
    }

    @Override
    public boolean isMeasured(ComparisonResult result) {
      return result.lines().stream().anyMatch(line -> line.contender().equals(other));
    }

    @Override
    public String text() {
      return "≥ " + Amount.text(share) + " × " + other;
    }
  }

  /** The median ratio to the contender called {@code other} is at most {@code share}. */
  record AtMostShareOf(String other, double share) implements Target {
    @Override
    public boolean moreIsBetter() {
      return false;
    }

    @Override
    public boolean isReached(ComparisonResult result) {
      return result.lines().stream()
          .filter(line -> line.contender().equals(other))
          .allMatch(line -> line.ratio().median() <= share);
    }

    @Override
    public boolean isMeasured(ComparisonResult result) {
      return result.lines().stream().anyMatch(line -> line.contender().equals(other));
    }

    @Override
    public String text() {
      return "≤ " + Amount.text(share) + " × " + other;
    }
  }

  /** A goal that also counts as missed if one of Starling's runs reached its time limit. */
  record WithoutTimeout(Target goal) implements Target {
    @Override
    public boolean moreIsBetter() {
      return goal.moreIsBetter();
    }

    @Override
    public boolean isReached(ComparisonResult result) {
      return goal.isReached(result) && !result.lines().get(0).note().contains(TIMED_OUT);
    }

    @Override
    public boolean isMeasured(ComparisonResult result) {
      return goal.isMeasured(result);
    }

    @Override
    public String text() {
      return goal.text();
    }
  }

  /** Two goals that must both be met. */
  record Both(Target first, Target second) implements Target {
    @Override
    public boolean isReached(ComparisonResult result) {
      return first.isReached(result) && second.isReached(result);
    }

    @Override
    public boolean isMeasured(ComparisonResult result) {
      return first.isMeasured(result) && second.isMeasured(result);
    }

    @Override
    public String text() {
      return first.text() + ", " + second.text();
    }
  }
}
