package dev.starling.algorithm.registry;

import dev.starling.algorithm.Message;
import dev.starling.algorithm.WeightedMessage;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.check.Check;
import dev.starling.params.ParameterVector;
import java.nio.ByteBuffer;
import java.util.List;

/** A {@link PythonAlgorithm} whose messages are named arrays, which travel in the requests. */
final class PythonArrayAlgorithm extends PythonAlgorithm
    implements GossipAlgorithm.WithArrays,
        AsynchronousAlgorithm.WithArrays,
        SynchronousAlgorithm.WithArrays {
  private static final int SENDER_BYTES = Integer.BYTES + Double.BYTES;

  PythonArrayAlgorithm(PythonClass type, AlgorithmContext context) {
    super(type, context);
  }

  @Override
  public Message makeMessage(ParameterVector model, int peer) {
    return Message.decode(change(model, null, "make_message", request(4).putInt(peer)));
  }

  @Override
  public Message makeMessage(ParameterVector model) {
    return Message.decode(read(model, null, "make_message", request(0)));
  }

  @Override
  public void onMessage(ParameterVector model, Message message, int sender, double age) {
    deliver(model, List.of(new WeightedMessage(sender, age, message)), "on_arrays");
  }

  @Override
  public void onMessage(ParameterVector model, Message message, int sender, long staleness) {
    onMessage(model, message, sender, (double) staleness);
  }

  @Override
  public void onMessages(ParameterVector model, List<WeightedMessage> messages) {
    deliver(model, messages, "on_messages");
  }

  private void deliver(ParameterVector model, List<WeightedMessage> messages, String method) {
    long bytes =
        messages.stream().mapToLong(each -> SENDER_BYTES + 4L * each.arrays().words()).sum();
    Check.argument(
        bytes < Integer.MAX_VALUE - Byte.MAX_VALUE,
        "the messages of one round may have 2 GiB together in Python, not %s bytes",
        bytes);
    ByteBuffer request = request((int) bytes);
    messages.forEach(
        each -> each.arrays().encode(request.putInt(each.sender()).putDouble(each.weight())));
    change(model, null, method, request);
  }
}
