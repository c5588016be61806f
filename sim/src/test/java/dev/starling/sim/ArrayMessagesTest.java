package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.Message;
import dev.starling.algorithm.WeightedMessage;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Classes in Java that send named arrays, beside the built-in algorithms that they imitate. */
class ArrayMessagesTest {
  private static final String RUN =
      "run.seed=1 run.learners=5 run.model=mlp:8 data.source=synthetic:sine?samples=200 data.split=iid steps.batch=4"
          + " steps.size=0.05 steps.tau=1 steps.objective=per-learner clock.kind=paced clock.update-rate=20 run.updates=100 run.topology=ring ";

  @Test
  void shouldTrainInRoundsAsDsgdDoesAlsoOverAFaultyNetwork() {
    VirtualOutcome dsgd = Configured.run(RUN + "algorithm.name=dsgd");
    VirtualOutcome own =
        Configured.run(
            RUN + "network.loss=0.2 network.latency=exponential:0.02 network.frame=16",
            "algorithm.name=class:" + InRounds.class.getName());

    assertThat(own.learners().getFirst().test().loss())
        .isCloseTo(dsgd.learners().getFirst().test().loss(), within(1e-5));
  }

  @Test
  void shouldGossipAsGossipDoesAndPayForTheBytesThatItSends() {
    VirtualOutcome gossip = Configured.run(RUN + "algorithm.name=gossip");
    VirtualOutcome own = Configured.run(RUN + "algorithm.name=class:" + InDoubles.class.getName());

    assertThat(own.learners().getFirst().test().loss())
        .isCloseTo(gossip.learners().getFirst().test().loss(), within(1e-5));
    assertThat(own.network().bytes() / own.network().sent()).isGreaterThan(8 * 25 + 4000);
  }

  public record InRounds(AlgorithmContext context) implements SynchronousAlgorithm.WithArrays {
    @Override
    public Message makeMessage(ParameterVector model) {
      Message message = new Message().put("padding", new int[100 * context.learner()]);
      context.tensors().forEach(tensor -> message.put(tensor.name(), tensor.range().of(model)));
      return message;
    }

    @Override
    public void onMessages(ParameterVector model, List<WeightedMessage> messages) {
      model.fill(0);
      for (WeightedMessage each : messages) {
        assertThat(each.arrays().ints("padding")).hasSize(100 * each.sender());
        for (NamedTensor tensor : context.tensors()) {
          float[] values = each.arrays().floats(tensor.name());
          for (int i = 0, at = tensor.range().offset(); i < values.length; i++, at++) {
            model.set(at, model.get(at) + (float) each.weight() * values[i]);
          }
        }
      }
    }
  }

  public record InDoubles(AlgorithmContext context) implements GossipAlgorithm.WithArrays {
    @Override
    public Message makeMessage(ParameterVector model, int peer) {
      return new Message()
          .put("model", IntStream.range(0, model.length()).mapToDouble(model::get).toArray())
          .put("padding", new byte[4000]);
    }

    @Override
    public void onMessage(ParameterVector model, Message message, int sender, double age) {
      double[] theirs = message.doubles("model");
      assertThat(context.lossAt(model, 0, context.samples() - 1)).isFinite();
      for (int i = 0; i < theirs.length; i++) {
        model.set(i, (float) (model.get(i) + theirs[i]) / 2);
      }
    }
  }
}
