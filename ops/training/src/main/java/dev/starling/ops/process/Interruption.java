package dev.starling.ops.process;

/**
 * The user's wish to stop the program. It ends the process at once as long as there are no results
 * to save. After that, the part of the program that runs says what is to be done ({@link
 * #answerWith}). Used by the main thread and by those that receive signals.
 */
public final class Interruption {
  private final Runnable atOnce;
  private Runnable notice = () -> {};
  private Runnable answer;
  private boolean requested;

  /**
   * @param atOnce ends the process when there is nothing to be saved
   */
  public Interruption(Runnable atOnce) {
    this.atOnce = atOnce;
    answer = atOnce;
  }

  /** One that nothing brings, for use inside another program. */
  public static Interruption none() {
    return new Interruption(() -> {});
  }

  /** What tells the user that a request was heard, when it does not end the process at once. */
  public synchronized void noticeWith(Runnable next) {
    notice = next;
  }

  /** From now on a request is answered by {@code next}. */
  public synchronized void answerWith(Runnable next) {
    answer =
        () -> {
          notice.run();
          next.run();
        };
  }

  /** From now on a request is only noted: what goes on will soon be over. */
  public void note() {
    answerWith(() -> {});
  }

  /** From now on a request ends the process, but not before {@code tidying}. */
  public synchronized void endAfter(Runnable tidying) {
    answer =
        () -> {
          tidying.run();
          atOnce.run();
        };
  }

  /** Asks what goes on to end. */
  public synchronized void request() {
    requested = true;
    answer.run();
  }

  public synchronized boolean isRequested() {
    return requested;
  }
}
