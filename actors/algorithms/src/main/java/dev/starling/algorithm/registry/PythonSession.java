package dev.starling.algorithm.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.python.PythonException;
import dev.starling.python.PythonWorker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Python worker and the shared vectors that the {@link PythonAlgorithm}s created by one thread
 * have in common. Threads thus never wait for each other, and a thousand learners need one process.
 */
final class PythonSession {
  private static final Map<Key, PythonSession> OPEN = new HashMap<>();

  private final Key key;
  private final AlgorithmHost host;
  private List<ParameterVector> vectors;
  private int users;

  private PythonSession(Key key) {
    this.key = key;
    host =
        key.device().isPresent()
            ? new AlgorithmHost.OnDevice(key.device().get())
            : new AlgorithmHost.InOwnWorker(PythonWorker.acquire(PythonClass.ROLE));
  }

  /** Returns this thread's session for a class and a model's length; call {@link #leave} once. */
  static PythonSession join(PythonClass type, int parameters) {
    synchronized (OPEN) {
      PythonSession session =
          OPEN.computeIfAbsent(
              new Key(
                  Thread.currentThread(),
                  type,
                  parameters,
                  Device.current().filter(_ -> type.takesTensors())),
              PythonSession::new);
      session.users++;
      return session;
    }
  }

  /** Returns the class's process. The first call waits until it has loaded the class. */
  AlgorithmHost host() {
    if (vectors == null) {
      vectors = host.open(key.type().code(), key.parameters(), 4);
    }
    return host;
  }

  /** Ends a learner's instance. */
  void remove(long instance) {
    host.forget(instance);
    try {
      host.converse("remove", Long.toString(instance).getBytes(UTF_8), _ -> Optional.empty());
    } catch (PythonException reportedBefore) {
      // The constructor has failed, or the worker or the run has ended.
    }
  }

  /**
   * Returns a vector that Python sees: 0 is the model, 1 the gradient or the message, and 2 and 3
   * are for other arrays, which the class gives to the optimizer or wants a loss for.
   */
  ParameterVector vector(int index) {
    return vectors.get(index);
  }

  void leave() {
    synchronized (OPEN) {
      if (--users == 0) {
        OPEN.remove(key);
        host.close();
      }
    }
  }

  private record Key(Thread thread, PythonClass type, int parameters, Optional<Device> device) {}
}
