package dev.starling.timeline;

/** Takes what the threads of a run did, on these threads. */
public interface Timeline {
  /** Takes nothing, and costs nothing. */
  Timeline NONE =
      new Timeline() {
        @Override
        public void begin(long run) {}

        @Override
        public void add(int thread, long what, long fromNs, long untilNs) {}
      };

  /** What follows is of this run, and what was before it is of no interest any more. */
  void begin(long run);

  /**
   * A thread has done something.
   *
   * @param thread number of the lane
   * @param what as {@link Span} has it
   */
  void add(int thread, long what, long fromNs, long untilNs);
}
