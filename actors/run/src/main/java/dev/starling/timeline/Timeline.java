package dev.starling.timeline;

/** A sink for the spans of a run's threads. Each thread calls it directly. */
public interface Timeline {
  /** Discards all spans, at no cost. */
  Timeline NONE =
      new Timeline() {
        @Override
        public void begin(long run) {}

        @Override
        public void add(int thread, long what, long fromNs, long untilNs) {}
      };

  /** Starts the trace of a new run and discards earlier spans. */
  void begin(long run);

  /**
   * Records a finished span.
   *
   * @param thread the lane's index
   * @param what the activity, encoded by {@link Span}
   */
  void add(int thread, long what, long fromNs, long untilNs);
}
