package dev.starling.api;

import dev.starling.learning.external.TensorLayout;
import dev.starling.learning.external.TensorLayout.Tensor;
import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.params.BatchNormalizationParamInitializer;
import org.deeplearning4j.optimize.api.BaseTrainingListener;

/**
 * Makes DL4J's own {@code fit} gossip: each iteration mixes in the peers' models between the
 * gradient and the update. All parameters travel, including the running statistics of batch
 * normalization; the updater's state stays local. Not thread-safe.
 *
 * <p>A newcomer may copy the parameters at any time, also between two calls of {@code fit}, so
 * evaluate other weights in a {@code clone()} and not through {@code setParams}.
 */
public final class GossipListener extends BaseTrainingListener implements AutoCloseable {
  private final Model network;
  private final GroupMember member;
  private boolean isClosed;

  private GossipListener(Model network, GroupMember member) {
    this.network = network;
    this.member = member;
  }

  /**
   * Joins a group as {@link GroupMember} does, and adds the listener to the network.
   *
   * @param network an initialised {@code MultiLayerNetwork} or {@code ComputationGraph} of type
   *     FLOAT; a later {@code setListeners} on it ends the gossip, so use {@code addListeners}
   * @throws IllegalArgumentException if the network or the options do not fit the group
   * @throws StarlingException if the node cannot start, or the join times out
   */
  public static GossipListener join(Model network, GroupOptions options) {
    if (network.params() == null) {
      throw new IllegalArgumentException("the network has no parameters: call its init() first");
    }
    List<Tensor> tensors = new ArrayList<>();
    network
        .paramTable()
        .forEach((name, values) ->
            tensors.add(new Tensor(name, Arrays.stream(values.shape()).boxed().toList(), "DL4J")));
    GossipListener listener =
        new GossipListener(
            network,
            GroupMember.join(
                network.params(), new TensorLayout(tensors, List.of()), spansOf(network), options));
    network.addListeners(listener);
    return listener;
  }

  /** Locates each tensor by its memory, because DL4J lists tensors in another order. */
  static TensorSpans spansOf(Model network) {
    int first = network.params().data().asNioFloat().position();
    Map<Integer, TensorSpans.Kind> byStart = new HashMap<>();
    network
        .paramTable()
        .forEach((name, values) -> {
          if (!values.isEmpty()) {
            byStart.put(values.data().asNioFloat().position() - first, kindOf(name));
          }
        });
    return TensorSpans.of(byStart);
  }

  /** Takes a name such as {@code 2_var}: that of the layer, and that of the parameter. */
  private static TensorSpans.Kind kindOf(String name) {
    return switch (name.substring(name.lastIndexOf('_') + 1)) {
      case BatchNormalizationParamInitializer.GLOBAL_VAR -> TensorSpans.Kind.VARIANCE;
      case BatchNormalizationParamInitializer.GLOBAL_MEAN,
          BatchNormalizationParamInitializer.GLOBAL_LOG_STD ->
          TensorSpans.Kind.STATISTIC;
      default -> TensorSpans.Kind.WEIGHTS;
    };
  }

  /** Returns the member, for its rank, its statistics and the final consensus. */
  public GroupMember member() {
    return member;
  }

  @Override
  public void onGradientCalculation(Model model) {
    if (isFor(model)) {
      member.beforeStep();
    }
  }

  @Override
  public void iterationDone(Model model, int iteration, int epoch) {
    if (isFor(model)) {
      member.afterStep(model.score());
    }
  }

  /** DL4J hands a network's listeners to its layers too. */
  @SuppressWarnings("ReferenceEquality") // A network's equals compares all of its parameters.
  private boolean isFor(Model model) {
    return !isClosed && model == network;
  }

  /** Leaves the group; the network then trains alone. */
  @Override
  public void close() {
    isClosed = true;
    member.close();
  }
}
