package dev.starling.algorithm.registry;

import dev.starling.params.ParameterVector;
import dev.starling.python.PythonException;
import dev.starling.python.PythonWorker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Python worker and the shared vectors that the {@link PythonAlgorithm}s created by one thread
 * have in common. Threads thus never wait for each other, and a thousand learners need one process.
 */
final class PythonSession {
  private static final Map<Key, PythonSession> OPEN = new HashMap<>();

  private final Key key;
  private final PythonWorker worker = PythonWorker.acquire(PythonClass.ROLE);
  private List<ParameterVector> vectors;
  private int users;

  private PythonSession(Key key) {
    this.key = key;
  }

  /** Returns this thread's session for a class and a model's length; call {@link #leave} once. */
  static PythonSession join(PythonClass type, int parameters) {
    synchronized (OPEN) {
      PythonSession session =
          OPEN.computeIfAbsent(
              new Key(Thread.currentThread(), type, parameters), PythonSession::new);
      session.users++;
      return session;
    }
  }

  /** Returns the worker. The first call waits until it has loaded the class. */
  PythonWorker worker() {
    if (vectors == null) {
      worker.setUpWith(this, () -> PythonClass.load(key.type().code(), worker));
      worker.requireSameCode();
      int bytes = Math.multiplyExact(key.parameters(), Float.BYTES);
      vectors = Stream.generate(() -> ParameterVector.over(worker.share(bytes))).limit(4).toList();
    }
    return worker;
  }

  /** Ends a learner's instance. */
  void remove(long instance) {
    worker.forget(instance);
    try {
      worker.call("remove", Long.toString(instance));
    } catch (PythonException reportedBefore) {
      // The constructor has failed, or the worker or the run has ended.
    }
  }

  /**
   * Returns a vector that Python sees: 0 is the model, 1 the gradient or the message, and 2 and 3
   * are for other arrays that the class gives to the optimizer.
   */
  ParameterVector vector(int index) {
    return vectors.get(index);
  }

  void leave() {
    synchronized (OPEN) {
      if (--users == 0) {
        OPEN.remove(key);
        worker.close();
      }
    }
  }

  private record Key(Thread thread, PythonClass type, int parameters) {}
}
