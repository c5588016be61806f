package dev.starling.algorithm.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * One learner's instance of a Python class, of any kind. Only the methods that the class overrides
 * call Python. Used by the thread that has created it. If the worker dies, a new instance takes
 * over.
 *
 * <p>A request is the instance's key, the context's time, loss and message age, and the method's
 * numbers. Vectors are copied through the {@link PythonSession}. A reply either ends the call, with
 * the recorded metrics and the result, or asks for a step of the optimizer, for a loss or for
 * neighbours.
 */
sealed class PythonAlgorithm implements GossipAlgorithm, AsynchronousAlgorithm, SynchronousAlgorithm
    permits PythonArrayAlgorithm {
  private static final byte DONE = 0;
  private static final byte STEP = 1;
  private static final byte DRAW = 2;
  private static final byte LOSS = 4;
  private static final AtomicLong KEYS = new AtomicLong();

  private final long key = KEYS.incrementAndGet();
  private final PythonClass type;
  private final AlgorithmContext context;

  /** Null once closed. */
  private PythonSession session;

  /** The argument of the latest {@link #step}. */
  private Optimizer optimizer;

  /** Null until the class has chosen a vector. */
  private ParameterVector evaluated;

  PythonAlgorithm(PythonClass type, AlgorithmContext context) {
    this.type = type;
    this.context = context;
    int parameters = context.layers().stream().mapToInt(LayerRange::length).sum();
    List<String> fields = new ArrayList<>();
    Stream.of(
            key,
            context.learner(),
            context.learners(),
            context.seed(),
            parameters,
            context.samples())
        .forEach(number -> fields.add(number.toString()));
    fields.add(
        context.layers().stream()
            .map(layer -> Integer.toString(layer.offset() + layer.length()))
            .collect(Collectors.joining(" ")));
    fields.add(
        context.tensors().stream()
            .map(tensor -> tensor.shape() + tensor.name())
            .collect(Collectors.joining("\u001e")));
    type.settings().forEach(each -> fields.add(each.name() + "=" + context.getDouble(each)));
    session = PythonSession.join(type, parameters);
    ByteBuffer request = ByteBuffer.wrap(String.join("\0", fields).getBytes(UTF_8));
    try {
      session.host().setUpWith(key, () -> callOnce("create", request));
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  @Override
  public void step(
      ParameterVector model, ParameterVector gradient, double learningRate, Optimizer local) {
    if (overrides("step")) {
      optimizer = local;
      change(model, gradient, "step", request(8).putDouble(learningRate));
    } else {
      local.step(model, gradient, learningRate);
    }
  }

  @Override
  public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
    change(model, message, "on_message", request(12).putInt(sender).putDouble(age));
  }

  @Override
  public void onMessage(
      ParameterVector model, ParameterVector message, int sender, long staleness) {
    onMessage(model, message, sender, (double) staleness);
  }

  @Override
  public void writeMessage(ParameterVector model, ParameterVector message, int peer) {
    write(model, message, request(4).putInt(peer));
  }

  @Override
  public void writeMessage(ParameterVector model, ParameterVector message) {
    write(model, message, request(0));
  }

  private void write(ParameterVector model, ParameterVector message, ByteBuffer request) {
    if (overrides("write_message")) {
      change(model, null, "write_message", request);
      message.copyFrom(session.vector(1));
    } else {
      message.copyFrom(model);
    }
  }

  @Override
  public void afterUpdate(ParameterVector model, long update) {
    if (overrides("after_update")) {
      change(model, null, "after_update", request(8).putLong(update));
    }
  }

  @Override
  public int[] selectPeers(long update) {
    ByteBuffer result = call("select_peers", request(8).putLong(update));
    int[] peers = new int[result.remaining() / Integer.BYTES];
    result.asIntBuffer().get(peers);
    return peers;
  }

  @Override
  public int syncPeriod() {
    return call("sync_period", request(0)).getInt();
  }

  @Override
  public boolean averagesGlobally(long round) {
    return overrides("averages_globally")
        && call("averages_globally", request(8).putLong(round)).get() != 0;
  }

  @Override
  public void onAverage(ParameterVector model, ParameterVector average) {
    if (overrides("on_average")) {
      change(model, average, "on_average", request(0));
    } else {
      model.copyFrom(average);
    }
  }

  @Override
  public void onMembershipChange() {
    if (overrides("on_membership_change")) {
      call("on_membership_change", request(0));
    }
  }

  @Override
  public ParameterVector evaluatedModel(ParameterVector model) {
    if (!overrides("evaluated_model")) {
      return model;
    }
    evaluated = evaluated == null ? ParameterVector.allocate(model.length()) : evaluated;
    read(model, null, "evaluated_model", request(0));
    evaluated.copyFrom(session.vector(1));
    return evaluated;
  }

  /** Writes a count and that many longs, which only Python can read. */
  @Override
  public void save(StateWriter out) {
    ByteBuffer state = call("save", request(0));
    out.putInt(state.remaining() / Long.BYTES);
    while (state.hasRemaining()) {
      out.putLong(state.getLong());
    }
  }

  @Override
  public void restore(StateReader in) {
    ByteBuffer request = request(Math.multiplyExact(in.getInt(), Long.BYTES));
    while (request.hasRemaining()) {
      request.putLong(in.getLong());
    }
    call("restore", request);
  }

  @Override
  public void reset() {
    call("reset", request(0));
  }

  @Override
  public void close() {
    if (session == null) {
      return;
    }
    CloseHelper.close(evaluated);
    session.remove(key);
    session.leave();
    session = null;
  }

  private boolean overrides(String method) {
    return type.methods().contains(method);
  }

  /** Returns a request with room for {@code bytes} of arguments. */
  ByteBuffer request(int bytes) {
    return ByteBuffer.allocate(32 + bytes)
        .putLong(key)
        .putDouble(context.seconds())
        .putDouble(context.loss())
        .putDouble(context.messageAge());
  }

  /** Calls a method that may change the model, and reads {@code operand} unless that is null. */
  ByteBuffer change(
      ParameterVector model, ParameterVector operand, String method, ByteBuffer request) {
    ByteBuffer result = read(model, operand, method, request);
    model.copyFrom(session.vector(0));
    return result;
  }

  /** Like {@link #change}, but leaves the model as it is. */
  ByteBuffer read(
      ParameterVector model, ParameterVector operand, String method, ByteBuffer request) {
    return session
        .host()
        .retrying(() -> {
          session.vector(0).copyFrom(model);
          if (operand != null) {
            session.vector(1).copyFrom(operand);
          }
          return callOnce(method, request);
        });
  }

  private ByteBuffer call(String method, ByteBuffer request) {
    return session.host().retrying(() -> callOnce(method, request));
  }

  @SuppressWarnings("ByteBufferBackingArray") // Every request fills an array of its own.
  private ByteBuffer callOnce(String method, ByteBuffer request) {
    ByteBuffer reply = afterKind(session.host().converse(method, request.array(), this::answer));
    for (int records = reply.getInt(); records > 0; records--) {
      context.record(type.metrics().get(reply.getInt()), reply.getDouble());
    }
    return reply;
  }

  private static ByteBuffer afterKind(byte[] reply) {
    return ByteBuffer.wrap(reply).position(1);
  }

  private Optional<byte[]> answer(byte[] reply) {
    return reply[0] == DONE ? Optional.empty() : Optional.of(answer(reply[0], afterKind(reply)));
  }

  private byte[] answer(byte kind, ByteBuffer question) {
    if (kind == STEP) {
      optimizer.step(
          session.vector(question.get()), session.vector(question.get()), question.getDouble());
      return new byte[0];
    }
    if (kind == LOSS) {
      boolean hasGradient = question.get() != 0;
      int[] samples = new int[question.remaining() / Integer.BYTES];
      question.asIntBuffer().get(samples);
      double loss =
          hasGradient
              ? context.lossAndGradientAt(session.vector(2), session.vector(3), samples)
              : context.lossAt(session.vector(2), samples);
      return ByteBuffer.allocate(Double.BYTES).putDouble(loss).array();
    }
    int[] peers =
        kind == DRAW
            ? context.randomNeighbours(question.getInt(), question.getLong())
            : context.neighbours();
    ByteBuffer answer = ByteBuffer.allocate(peers.length * Integer.BYTES);
    answer.asIntBuffer().put(peers);
    return answer.array();
  }
}
