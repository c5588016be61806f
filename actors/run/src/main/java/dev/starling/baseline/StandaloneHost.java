package dev.starling.baseline;

import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.run.LearnerHost;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;

/**
 * Drives one isolated learner in virtual time, delivering only step events.
 *
 * <p>With a natural (free-running) clock, updates are spread evenly over the run's duration,
 * because their real timing is unknown; this affects only a learning rate that decays with time.
 * With a paced (rate-limited) clock, each step runs exactly at the deadline that the learner
 * requested. A learner that diverges stops, as it would in a run where no push arrives to restore
 * it. Used by one thread, for one learner.
 */
final class StandaloneHost implements LearnerEffects {
  private static final double NANOS = 1e9;

  private final boolean paced;
  private final long durationNs;
  private long stepDueNs;
  private boolean annealsAlone;

  StandaloneHost(boolean paced, double seconds) {
    this.paced = paced;
    this.durationNs = (long) (seconds * NANOS);
  }

  /** Lets the learner's own plateau decide on the anneal, and so on the length. */
  StandaloneHost annealingAlone() {
    annealsAlone = true;
    return this;
  }

  /**
   * Starts a learner and runs it for that many updates, or until it stops by itself. The learner
   * ends with its best validated model if the run does.
   *
   * @param afterUpdate called after each update
   */
  void train(
      Learner learner,
      long updates,
      RunAssembly assembly,
      Workspace workspace,
      Runnable afterUpdate) {
    LearnerHost host = new LearnerHost(this);
    host.take(learner);
    host.validateOn(assembly, workspace);
    try {
      host.validateInitialModel();
      host.start(0);
      while (host.updates() < updates && learner.state() == LearnerState.RUNNING) {
        if (host.step(paced ? stepDueNs : evenNs(host.updates(), updates)) > 0) {
          if (host.isValidationDue()) {
            host.validate()
                .filter(vote -> annealsAlone)
                .ifPresent(vote -> host.onAnneal(vote.anneal(), 0));
          }
          afterUpdate.run();
        }
      }
      host.restoreBestModel(false);
    } catch (RuntimeException fault) {
      host.close();
      throw fault;
    }
  }

  private long evenNs(long made, long updates) {
    return (long) ((double) made / updates * durationNs);
  }

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {
    if (kind == Wake.STEP) {
      stepDueNs = deadlineNs;
    }
  }

  @Override
  public void push(int peer) {
    throw new IllegalStateException("a learner without gossip wants to push to learner " + peer);
  }

  @Override
  public void record(Measure measure, double value) {
    // A baseline is evaluated only on its final model.
  }

  @Override
  public void quarantined(String reason) {
    // The learner's state also reflects the quarantine, which ends the training loop.
  }
}
