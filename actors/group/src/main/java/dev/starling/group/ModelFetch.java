package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.random.RandomStream;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;

/** One member's request for the whole model of a peer. Used by one thread. */
final class ModelFetch {
  /** Time without a frame from the donor after which the request has failed. */
  static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  private final ExternalLearner learner;
  private final RandomStream random;
  private ModelRequest request = ModelRequest.NONE;
  private boolean isCopy;
  private int donorIncarnation;
  private long frames;
  private long heardNs;

  /** The outcome of {@link #poll}. */
  enum Status {
    /** There is no request, or the last one has just failed. */
    IDLE,
    RUNNING,
    /** The trainer holds a copied model, or the mirror a mixed one. Reported once. */
    APPLIED
  }

  ModelFetch(ExternalLearner learner, RandomStream random) {
    this.learner = learner;
    this.random = random;
  }

  ModelRequest request() {
    return request;
  }

  /**
   * Begins to replace θ with the donor's model.
   *
   * @param mean as {@link ModelRequest#mean()}
   */
  void copy(Peer donor, long mean, long nowNs) {
    isCopy = true;
    begin(donor, mean, nowNs);
    learner.awaitModel(request.number(), 0, block -> 1);
  }

  /** Begins to mix the donor's model in; see {@link ExternalLearner#awaitModel}. */
  void mix(Peer donor, int firstBlock, IntToDoubleFunction weights, long nowNs) {
    isCopy = false;
    begin(donor, 0, nowNs);
    learner.awaitModel(request.number(), firstBlock, weights);
  }

  private void begin(Peer donor, long mean, long nowNs) {
    request =
        new ModelRequest(donor.id(), ExternalLearner.FIRST_REQUEST | random.nextLong() >>> 2, mean);
    donorIncarnation = donor.state().incarnation();
    frames = learner.framesFrom(donor.slot());
    heardNs = nowNs;
  }

  Status poll(GroupView view, long nowNs) {
    if (request.equals(ModelRequest.NONE)) {
      return Status.IDLE;
    }
    if (learner.hasAwaitedModel()) {
      return !isCopy || learner.mirror().store() ? end(Status.APPLIED) : Status.RUNNING;
    }
    Peer donor = view.peer(request.donor()).orElse(null);
    if (donor == null || donor.state().incarnation() != donorIncarnation) {
      return end(Status.IDLE);
    }
    if (learner.framesFrom(donor.slot()) != frames) {
      frames = learner.framesFrom(donor.slot());
      heardNs = nowNs;
    }
    return nowNs - heardNs > TIMEOUT_NS ? end(Status.IDLE) : Status.RUNNING;
  }

  /** Whether the requested model has arrived, and waits for the trainer to take it. */
  boolean hasArrived() {
    return learner.hasAwaitedModel();
  }

  /** Drops the request, if there is one. */
  void cancel() {
    if (!request.equals(ModelRequest.NONE)) {
      request = ModelRequest.NONE;
      learner.cancelRequest();
    }
  }

  private Status end(Status status) {
    cancel();
    return status;
  }
}
