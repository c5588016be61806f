package dev.starling.ops.bench.comparison;

/** A contender that repeats a batch of work on the measuring thread. */
public abstract class LoopContender extends Contender {
  protected LoopContender(String name) {
    super(name);
  }

  /** Works for much longer than reading the clock takes, and returns the units processed. */
  protected abstract double runBatch();

  @Override
  public final double measure(double seconds) {
    return Stopwatch.rate(seconds, this::runBatch);
  }
}
