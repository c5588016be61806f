package dev.starling.api;

import dev.starling.cluster.group.GroupNode;
import dev.starling.learning.external.BufferTrainer;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.params.TensorSpans;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a training loop of your own gossip with those of other processes and machines:
 *
 * <pre>{@code
 * try (GroupMember member = GroupMember.join(parameters, GroupOptions.of("plants"))) {
 *   for (Batch batch : batches) {
 *     float[] gradient = gradientAt(parameters, batch);
 *     member.beforeStep();
 *     update(parameters, gradient);
 *     member.afterStep();
 *   }
 *   member.finish(Duration.ofMinutes(10));
 * }
 * }</pre>
 *
 * <p>The parameters are written only inside this class's methods, on the calling thread, and a step
 * touches only the fragments that are exchanged. Another thread reads the parameters when a
 * newcomer needs them, but only while a sample of them is as the last call has left it, so an
 * evaluation may swap other weights in. If the member's threads fail, the error is logged and
 * training goes on alone. Not thread-safe.
 *
 * <p>If the parameters diverge or jump, they are not sent, and {@link #beforeStep} soon replaces
 * them with a healthy member's. The optimizer's state is then still that of the diverged model.
 *
 * <p>A member holds one copy of the parameters and two queues, off the heap, and a buffer for each
 * request that it is answering. {@link GroupOptions#equalWeight} adds one more copy.
 *
 * <p>The JVM must be started with {@code --add-opens java.base/jdk.internal.misc=ALL-UNNAMED}, and
 * with a plain class path, as for {@link NodeOptions#among}.
 */
public final class GroupMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);

  private final SharedModel shared;
  private final BufferTrainer trainer;
  private final ParameterSample sample;
  private final GroupNode node;
  private final IdleStrategy idle = new SleepingMillisIdleStrategy(1);

  /** Keeps the memory behind the buffer allocated. */
  @SuppressWarnings("unused")
  private final Object owner;

  private boolean isClosed;

  private GroupMember(
      FloatBuffer parameters,
      Object owner,
      TensorLayout layout,
      TensorSpans spans,
      GroupOptions options) {
    this.owner = owner;
    shared = SharedModel.allocate(layout, spans);
    trainer = new BufferTrainer(shared, parameters, SystemNanoClock.INSTANCE);
    sample = new ParameterSample(parameters);
    shared.set(HeaderWord.LOADED, 1);
    node =
        GroupNode.start(
            options.settings(), layout, shared, () -> trainer.serveSnapshot(sample::isUnchanged));
  }

  /**
   * Joins a group, and blocks until training may start. If the group has a model, that model
   * replaces the parameters.
   *
   * @param parameters the values between position and limit; of the same length on all members;
   *     must stay valid until the member is closed
   * @throws IllegalArgumentException if the parameters or the options do not fit the group
   * @throws StarlingException if the node cannot start, or the join times out
   */
  public static GroupMember join(FloatBuffer parameters, GroupOptions options) {
    if (parameters.isReadOnly()) {
      throw new IllegalArgumentException("the parameters must be writable, and are read-only");
    }
    TensorLayout layout = TensorLayout.ofVector(parameters.remaining());
    return join(parameters.slice(), parameters, layout, layout.spans(), options);
  }

  /**
   * Joins a group like {@link #join(FloatBuffer, GroupOptions)}.
   *
   * @param parameters float32 values in contiguous memory outside a workspace, such as a DL4J
   *     network's {@code params()}; must stay open until the member is closed
   */
  public static GroupMember join(INDArray parameters, GroupOptions options) {
    TensorLayout layout = TensorLayout.ofVector(parameters.length());
    return join(parameters, layout, layout.spans(), options);
  }

  static GroupMember join(
      INDArray parameters, TensorLayout layout, TensorSpans spans, GroupOptions options) {
    return join(bufferOf(parameters), parameters, layout, spans, options);
  }

  /** Returns a buffer over the array's memory. */
  static FloatBuffer bufferOf(INDArray parameters) {
    if (parameters.dataType() != DataType.FLOAT) {
      throw new IllegalArgumentException(
          "the parameters must be of type FLOAT, and are " + parameters.dataType());
    }
    if (parameters.isAttached()
        || (parameters.length() > 1 && parameters.elementWiseStride() != 1)) {
      throw new IllegalArgumentException(
          "the parameters must be contiguous and outside a workspace: train on detach().dup()");
    }
    // The buffer of a view starts with its parent, and is positioned at the view.
    FloatBuffer values = parameters.data().asNioFloat();
    return values.slice(values.position(), (int) parameters.length());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Logging cannot fail.
  private static GroupMember join(
      FloatBuffer parameters,
      Object owner,
      TensorLayout layout,
      TensorSpans spans,
      GroupOptions options) {
    GroupMember member = null;
    try {
      member = new GroupMember(parameters, owner, layout, spans, options);
      member.applyUntil(member.node.joined()::isDone);
      member.node.joined().join();
      member.node.failed().thenAccept(fault -> LOG.error("Training goes on alone", fault));
      return member;
    } catch (RuntimeException fault) {
      if (member != null) {
        member.close();
      }
      Throwable cause = fault instanceof CompletionException ? fault.getCause() : fault;
      throw cause instanceof IllegalArgumentException unfit ? unfit : StarlingException.of(cause);
    }
  }

  /**
   * Applies the moves that have arrived to the parameters. Call between the gradient and the
   * update. Waits only under {@link GroupOptions#maxLead}, and while diverged parameters are
   * replaced.
   *
   * @throws StarlingException if the thread is interrupted while it waits
   */
  public void beforeStep() {
    requireOpen();
    applyUntil(() -> isAlone() || shared.get(HeaderWord.STEPS) < shared.get(HeaderWord.STEP_LIMIT));
  }

  /** Offers the updated parameters to the peers. */
  public void afterStep() {
    afterStep(Double.NaN);
  }

  /** Offers the updated parameters, and reports the step's loss to {@code starling status}. */
  public void afterStep(double loss) {
    requireOpen();
    shared.setDouble(HeaderWord.LOSS, loss);
    shared.add(HeaderWord.STEPS, 1);
    trainer.serveOutbox();
    sample.take();
  }

  /**
   * Declares that the parameters have just been loaded or edited on purpose, and have not jumped.
   */
  public void afterLoad() {
    shared.add(HeaderWord.LOADS, 1);
  }

  /**
   * Waits until every live member has called this method, and then sets the parameters of all of
   * them to their mean. Training may continue afterwards.
   *
   * @return the number of models in the mean; 0 if this member's and all others have diverged
   * @throws StarlingException after the timeout or an interrupt, or if the node has failed; the
   *     parameters are then a mixture of the members' models, and until the next step no other
   *     member waits for this one
   */
  public int finish(Duration timeout) {
    requireOpen();
    long beganNs = SystemNanoClock.INSTANCE.nanoTime();
    shared.add(HeaderWord.FINISH, 1);
    try {
      applyUntil(() ->
          hasFinished()
              || isAlone()
              || Duration.ofNanos(SystemNanoClock.INSTANCE.nanoTime() - beganNs).compareTo(timeout)
                  > 0);
    } finally {
      shared.set(HeaderWord.WITHDRAWN, shared.get(HeaderWord.FINISH));
    }
    if (hasFinished()) {
      return (int) shared.get(HeaderWord.CONSENSUS_SIZE);
    }
    throw isAlone()
        ? StarlingException.of(node.failed().join())
        : new StarlingException(
            "no consensus within %d ms: not all of the %d members have called finish; waited for [%s]"
                .formatted(timeout.toMillis(), size(), shared.awaited()),
            null);
  }

  /** Returns this member's index among the live members, from 0; changes as they come and go. */
  public int rank() {
    return (int) (shared.get(HeaderWord.RANK_SIZE) >> Integer.SIZE);
  }

  /** Returns the number of live members, including this one. */
  public int size() {
    return (int) shared.get(HeaderWord.RANK_SIZE);
  }

  /**
   * Returns the training that is in the model, for learning-rate schedules: each step of one of n
   * members adds 1/n. It does not jump when members come or go.
   */
  public double progress() {
    return shared.getDouble(HeaderWord.PROGRESS);
  }

  /**
   * Whether this member is the one that should save the model: after {@link #finish}, one of those
   * that hold the mean, and during training the oldest healthy member.
   */
  public boolean isSaver() {
    return shared.isSaver();
  }

  public GroupStatistics statistics() {
    return new GroupStatistics(
        shared.get(HeaderWord.PUSHES_SENT),
        shared.get(HeaderWord.PUSHES_APPLIED),
        shared.get(HeaderWord.PUSHES_REJECTED),
        shared.get(HeaderWord.BYTES_SENT),
        (int) shared.get(HeaderWord.BITS),
        shared.getDouble(HeaderWord.STALENESS_STEPS));
  }

  /** Returns the {@code HOST:PORT} for {@code starling status --cluster}. */
  public String address() {
    return node.address();
  }

  /** Leaves the group; the other members go on. Idempotent. */
  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      node.close();
    }
  }

  private boolean hasFinished() {
    return shared.get(HeaderWord.FINISHED) == shared.get(HeaderWord.FINISH);
  }

  private boolean isAlone() {
    return node.failed().isDone();
  }

  private void applyUntil(BooleanSupplier isDone) {
    trainer.applyInbox();
    while (!isDone.getAsBoolean()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new StarlingException("interrupted while waiting for the group", null);
      }
      idle.idle();
      trainer.applyInbox();
      trainer.serveOutbox();
    }
    sample.take();
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("this member has left its group");
    }
  }
}
