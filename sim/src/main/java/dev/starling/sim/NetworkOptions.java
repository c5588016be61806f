package dev.starling.sim;

import dev.starling.keys.Keys;
import dev.starling.run.Latency;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * What the network between learners does to their pushes. Immutable.
 *
 * @param frameParameters parameters in one frame, 2 or more; 0 for the whole model in one frame.
 *     Frames of versions are cut to the same number of bytes
 * @param latency of a push
 * @param bytesPerSecond of the link of each learner, shared fairly, frame by frame, among what it
 *     sends; 0 for no limit. A learner whose push is still on its way out skips the next one
 * @param loss share of the pushes that get lost whole
 * @param frameLoss share of the frames that get lost, which leaves partial pushes
 * @param duplication share of the pushes that arrive twice, each copy with a latency of its own
 * @param reordering share of the frames that are held up by up to {@code reorderingSeconds}
 * @param reorderingSeconds longest extra delay of a frame that is held up; it is uniform
 * @param partitions times at which learners cannot reach each other
 */
@RecordBuilder
public record NetworkOptions(
    int frameParameters,
    Latency latency,
    double bytesPerSecond,
    double loss,
    double frameLoss,
    double duplication,
    double reordering,
    double reorderingSeconds,
    List<NetworkPartition> partitions)
    implements NetworkOptionsBuilder.With {
  /** Each push arrives, at once, whole, in one piece. */
  public static final NetworkOptions PERFECT =
      new NetworkOptions(0, Latency.NONE, 0, 0, 0, 0, 0, 0, List.of());

  /** Checks every option and copies the list. */
  public NetworkOptions {
    Keys.NETWORK_FRAME.require(frameParameters);
    if (latency == null) {
      throw new IllegalArgumentException("network.latency must be given");
    }
    Keys.NETWORK_BANDWIDTH.require(bytesPerSecond);
    Keys.NETWORK_LOSS.require(loss);
    Keys.NETWORK_FRAME_LOSS.require(frameLoss);
    Keys.NETWORK_DUPLICATION.require(duplication);
    Keys.NETWORK_REORDERING.require(reordering);
    Keys.NETWORK_REORDERING_DELAY.require(reorderingSeconds);
    if (reordering > 0 && reorderingSeconds == 0) {
      throw new IllegalArgumentException(
          "network.reordering needs a network.reordering-delay above 0 s");
    }
    partitions = List.copyOf(partitions);
  }

  /** Returns a copy that loses the given fractions of whole pushes and of single frames. */
  public NetworkOptions withLoss(double pushes, double frames) {
    return with().loss(pushes).frameLoss(frames).build();
  }

  /** Returns a copy that delays a fraction of the frames by up to {@code seconds}. */
  public NetworkOptions withReordering(double share, double seconds) {
    return with().reordering(share).reorderingSeconds(seconds).build();
  }

  /** Whether a push can be handed over while it is asked for, from its source's own memory. */
  boolean isInstant() {
    return latency.isNone() && bytesPerSecond == 0 && reordering == 0;
  }
}
