package dev.starling.algorithm.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.python.PythonCode;
import dev.starling.python.PythonWorker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process in which a {@link PythonSession} runs. The methods are those of {@link PythonWorker}.
 * Used by one thread.
 */
sealed interface AlgorithmHost extends AutoCloseable {
  /** Loads the class, and returns vectors that both sides see, until this host is closed. */
  List<ParameterVector> open(PythonCode code, int parameters, int count);

  byte[] converse(String method, byte[] argument, Function<byte[], Optional<byte[]>> answers);

  default <T> T retrying(Supplier<T> calls) {
    return calls.get();
  }

  default void setUpWith(Object key, Runnable calls) {
    calls.run();
  }

  default void forget(Object key) {}

  @Override
  void close();

  /** A process of its own, which is replaced if it dies. */
  record InOwnWorker(PythonWorker worker) implements AlgorithmHost {
    @Override
    public List<ParameterVector> open(PythonCode code, int parameters, int count) {
      worker.setUpWith(this, () -> PythonClass.load(code, worker));
      worker.requireSameCode();
      int bytes = Math.multiplyExact(parameters, Float.BYTES);
      return Stream.generate(() -> ParameterVector.over(worker.share(bytes))).limit(count).toList();
    }

    @Override
    public byte[] converse(
        String method, byte[] argument, Function<byte[], Optional<byte[]>> answers) {
      return worker.converse(method, argument, answers);
    }

    @Override
    public <T> T retrying(Supplier<T> calls) {
      return worker.retrying(calls);
    }

    @Override
    public void setUpWith(Object key, Runnable calls) {
      worker.setUpWith(key, calls);
    }

    @Override
    public void forget(Object key) {
      worker.forget(key);
    }

    @Override
    public void close() {
      worker.close();
    }
  }

  /** The worker of the model, so that no vector leaves the device. */
  final class OnDevice implements AlgorithmHost {
    private final Device device;
    private List<ParameterVector> vectors = List.of();

    OnDevice(Device device) {
      this.device = device;
    }

    @Override
    public List<ParameterVector> open(PythonCode code, int parameters, int count) {
      call("describe", (code.file() + "\0" + code.name()).getBytes(UTF_8));
      vectors = Stream.generate(() -> ParameterVector.allocate(parameters)).limit(count).toList();
      String addresses =
          vectors.stream().map(each -> "\0" + device.lend(each)).collect(Collectors.joining());
      call("bind", (parameters + addresses).getBytes(UTF_8));
      return vectors;
    }

    @Override
    public byte[] converse(
        String method, byte[] argument, Function<byte[], Optional<byte[]>> answers) {
      byte[] result = call(method, argument);
      for (var next = answers.apply(result); next.isPresent(); next = answers.apply(result)) {
        result = call("answer", next.get());
      }
      return result;
    }

    private byte[] call(String method, byte[] argument) {
      vectors.forEach(device::lend);
      byte[] name = (method + "\0").getBytes(UTF_8);
      byte[] request = new byte[name.length + argument.length];
      ByteBuffer.wrap(request).put(name).put(argument);
      ByteBuffer reply = device.call(request).await();
      byte[] result = new byte[reply.remaining()];
      reply.get(result);
      return result;
    }

    @Override
    public void close() {
      vectors.forEach(ParameterVector::close);
    }
  }
}
