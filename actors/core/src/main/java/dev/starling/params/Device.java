package dev.starling.params;

import dev.starling.params.DeviceQueue.Operation;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The memory and the arithmetic of another process, such as a PyTorch worker with a GPU. Java
 * queues operations there and runs ahead of them, so an algorithm is the same code on both sides.
 *
 * <p>A vector moves to a device when it is {@link #adopt adopted}, or is computed from one that is
 * there. From then on {@link Kernels} queue their work on it. Any other access still works, but
 * waits for the device and copies the values that it needs. A vector stays on its device until it
 * is closed, which must precede the end of the device. One whose raw memory has been handed out
 * stays in the JVM.
 *
 * <p>If the process ends, its values are lost and read as NaN, which no peer accepts. A transport
 * in the middle of a frame is thus spared the failure, and the next batch throws it.
 *
 * <p>Thread-safe, because one thread may evaluate a copy of a model that another has made.
 */
public final class Device implements Arithmetic {
  /** The connection to the process. After a failed request, later ones may still succeed. */
  public interface Link {
    /** Sends a request without waiting for its reply. */
    void post(byte[] request);

    /** Waits for the reply to the oldest request that has none yet. */
    byte[] receive();
  }

  /** The result of a queued operation. */
  public interface Result {
    /**
     * Waits for the operation, but for none that was queued later.
     *
     * @throws RuntimeException the link's first failure, if the operation has no result
     */
    ByteBuffer await();
  }

  /**
   * What Java has asked of a device so far.
   *
   * @param waits the results that it has waited for
   * @param readBytes the bytes of vectors that it has fetched
   */
  public record Traffic(long waits, long readBytes) {}

  private static final ScopedValue<Device> ALLOCATING = ScopedValue.newInstance();

  private final DeviceQueue queue;
  private final boolean guardsVectors;
  private int vectors;
  private long waits;
  private long readBytes;

  /**
   * @param guardsVectors whether the process discards every step that would make a model diverge.
   *     Sums of its vectors are then finite, and {@link Kernels#isSane} need not wait for a scan.
   */
  public Device(Link link, boolean guardsVectors) {
    queue = new DeviceQueue(this, link);
    this.guardsVectors = guardsVectors;
  }

  public boolean guardsVectors() {
    return guardsVectors;
  }

  public synchronized Traffic traffic() {
    return new Traffic(waits, readBytes);
  }

  void countWait() {
    waits++;
  }

  void countRead(int values) {
    readBytes += (long) values * Float.BYTES;
  }

  /** Moves a vector here, unless it must stay in the JVM or is on another device. */
  public void adopt(ParameterVector vector) {
    if (vector.fits(this)) {
      vector.addressOn(this, 0, vector.length(), false);
    }
  }

  /**
   * Runs a constructor that belongs to this device. If the device {@link #guardsVectors}, the new
   * vectors are placed here, and exist when this returns.
   *
   * @throws RuntimeException the link's failure, if they do not fit
   */
  public <T> T allocating(Supplier<T> constructor) {
    T made = ScopedValue.where(ALLOCATING, this).call(constructor::get);
    return afterQueue(() -> made);
  }

  /** Returns the device for which the calling thread is {@link #allocating}. */
  public static Optional<Device> current() {
    return ALLOCATING.isBound() ? Optional.of(ALLOCATING.get()) : Optional.empty();
  }

  /**
   * @param hasValues whether the JVM's memory is initialized; otherwise the vector has zeros
   */
  synchronized DeviceCopy newCopy(long hostAddress, int length, boolean hasValues) {
    return new DeviceCopy(this, queue, ++vectors, hostAddress, length, hasValues);
  }

  /** Returns the address of a vector that the process is about to change by other means. */
  public long lend(ParameterVector vector) {
    return vector.addressOn(this, 0, vector.length(), true);
  }

  /** Runs other calls of the process, once it has completed all operations. */
  public synchronized <T> T afterQueue(Supplier<T> calls) {
    queue.flush().await();
    return calls.get();
  }

  /** Returns whether a vector is on any device. */
  public static boolean holds(ParameterVector vector) {
    return vector.isOnDevice();
  }

  /** Returns whether a vector is on a device that has ended, after waiting for its queue. */
  public static boolean hasLost(ParameterVector vector) {
    return holds(vector) && vector.device().hasEnded();
  }

  private synchronized boolean hasEnded() {
    return queue.flush().orNull() == null;
  }

  /**
   * Copies a vector's values to the JVM, so that reading them needs no device until they change.
   *
   * @return false if values are lost
   */
  public static boolean fetch(ParameterVector vector) {
    return vector.fetch();
  }

  /** Returns whether values are on a device that keeps them finite, and so need no check. */
  public static boolean guards(ParameterView values) {
    return values.isCurrentOnDevice() && values.device().guardsVectors();
  }

  /** Queues a training batch at θ, which is only read. The process knows where its results go. */
  public Result train(ParameterVector theta, byte[] batch) {
    long address = source(theta, 0, theta.length()).address();
    synchronized (this) {
      return queue.begin(Operation.TRAIN, batch.length).at(address).payload(batch).flush();
    }
  }

  /** Queues a request for a user's code in the process, which may change lent vectors. */
  public synchronized Result call(byte[] request) {
    return queue.begin(Operation.CALL, request.length).payload(request).flush();
  }

  /**
   * Returns the tensors to which a learner's latest batch has given a gradient, or the others. Only
   * the process knows them yet, so it applies the mask to operations on whole vectors.
   *
   * @param learner at least 1
   */
  public TensorMask mask(int learner, boolean withGradient) {
    return (length, action) -> {
      synchronized (this) {
        queue.begin(Operation.MASK, withGradient ? learner : -learner);
        action.accept(new LayerRange(0, length));
        queue.begin(Operation.MASK, 0);
      }
    };
  }

  @Override
  public int blockLength(int onHost) {
    return Integer.MAX_VALUE;
  }

  @Override
  public FloatCursor target(ParameterVector vector, int offset, int count) {
    return vector.cursor().at(vector.addressOn(this, offset, count, true));
  }

  @Override
  public FloatCursor source(ParameterVector vector, int offset, int count) {
    long address =
        equals(vector.device())
            ? vector.addressOn(this, offset, count, false)
            : staged(vector.addressToRead(offset, count), count);
    return vector.cursor().at(address);
  }

  @Override
  public FloatCursor source(ParameterView view, int offset, int count) {
    long address =
        equals(view.device())
            ? view.addressOn(this, offset, count)
            : staged(view.cursorAt(offset, count).address(), count);
    return view.reusedCursor().at(address);
  }

  /** Sends values of the JVM to the calling thread's scratch vector, whose number is negative. */
  private synchronized long staged(long hostAddress, int count) {
    long address = -Thread.currentThread().threadId() << Integer.SIZE;
    queue.begin(Operation.WRITE, count).at(address).payload(hostAddress, count);
    return address;
  }

  @Override
  public synchronized void fill(int count, float value, FloatCursor x) {
    queue.begin(Operation.FILL, count).at(x.address()).number(value);
  }

  @Override
  public synchronized void copy(int count, FloatCursor x, FloatCursor y) {
    queue.begin(Operation.COPY, count).at(x.address()).at(y.address());
  }

  @Override
  public synchronized void scale(int count, float a, FloatCursor x) {
    if (a == 0) {
      fill(count, 0, x);
    } else if (a != 1) {
      queue.begin(Operation.SCALE, count).at(x.address()).number(a);
    }
  }

  @Override
  public synchronized void axpy(int count, float a, FloatCursor x, FloatCursor y) {
    queue.begin(Operation.AXPY, count).at(x.address()).at(y.address()).number(a);
  }

  @Override
  public synchronized void blend(int count, float w, FloatCursor x, FloatCursor y) {
    if (w == 1) {
      copy(count, x, y);
    } else {
      queue.begin(Operation.BLEND, count).at(x.address()).at(y.address()).number(w);
    }
  }

  @Override
  public synchronized void clamp(int count, FloatCursor a, FloatCursor b, FloatCursor x) {
    queue.begin(Operation.CLAMP, count).at(a.address()).at(b.address()).at(x.address());
  }

  /**
   * Queues {@link AdamKernel#step}.
   *
   * @param numbers β₁, 1 − β₁, β₂, 1 − β₂, k, s, c and ε
   */
  synchronized void adam(
      int count, FloatCursor theta, FloatCursor g, FloatCursor m, FloatCursor v, float... numbers) {
    queue.begin(Operation.ADAM, count).at(theta.address()).at(g.address());
    queue.at(m.address()).at(v.address());
    for (float number : numbers) {
      queue.number(number);
    }
  }

  /** Queues {@link Kernels#clipNorm}. */
  synchronized void clipNorm(int count, float maxNorm, FloatCursor x) {
    queue.begin(Operation.CLIP, count).at(x.address()).number(maxNorm);
  }

  /** Queues x·y; {@link DeviceQueue#numberIn} reads the result. */
  synchronized Result dot(int count, FloatCursor x, FloatCursor y) {
    return queue.begin(Operation.DOT, count).at(x.address()).at(y.address()).flush();
  }

  /** Waits for the L1 norm. That of a lost vector is 0, so that it is not taken for diverged. */
  synchronized float absoluteSum(int count, FloatCursor x) {
    ByteBuffer sum = queue.begin(Operation.ABSOLUTE_SUM, count).at(x.address()).flush().orNull();
    return sum == null ? 0 : (float) DeviceQueue.numberIn(sum);
  }
}
