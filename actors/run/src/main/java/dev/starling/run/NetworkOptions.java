package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.keys.Keys;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The properties and faults of the simulated network. Immutable.
 *
 * @param frameParameters parameters per frame, at least 2; 0 for the whole model in one frame.
 *     Frames of versions have the same size limit
 * @param latency distribution of a push's latency
 * @param bytesPerSecond bandwidth of each learner's link, shared round-robin among its messages; 0
 *     for no limit. A learner skips a push while its previous one is still being sent
 * @param bandwidthFactors factors of that bandwidth; learner i of n has entry ⌊i·entries/n⌋
 * @param loss probability that a whole push is lost
 * @param frameLoss probability that a frame is lost, which leaves a partial push
 * @param duplication probability that a push arrives twice, each copy with its own latency
 * @param reordering probability that a frame gets an extra delay
 * @param reorderingSeconds upper bound of that uniform delay
 * @param partitions intervals in which some learners cannot reach each other
 */
@RecordBuilder
public record NetworkOptions(
    int frameParameters,
    Latency latency,
    double bytesPerSecond,
    List<Double> bandwidthFactors,
    double loss,
    double frameLoss,
    double duplication,
    double reordering,
    double reorderingSeconds,
    List<NetworkPartition> partitions)
    implements NetworkOptionsBuilder.With {
  /** A network that delivers every push instantly and unfragmented. */
  public static final NetworkOptions PERFECT =
      new NetworkOptions(0, Latency.NONE, 0, List.of(1.0), 0, 0, 0, 0, 0, List.of());

  public NetworkOptions {
    Keys.NETWORK_FRAME.require(frameParameters);
    Check.argument(latency != null, "network.latency must be given");
    Keys.NETWORK_BANDWIDTH.require(bytesPerSecond);
    bandwidthFactors = List.copyOf(bandwidthFactors);
    Keys.NETWORK_BANDWIDTH_FACTORS.require(bandwidthFactors);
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

  /** Returns the bandwidth of one learner's link; 0 for no limit. */
  public double bytesPerSecondOf(int learner, int learners) {
    int block = (int) ((long) learner * bandwidthFactors.size() / learners);
    return bytesPerSecond * bandwidthFactors.get(block);
  }

  /** Returns whether pushes arrive instantly, so that they need not be copied. */
  public boolean isInstant() {
    return latency.isNone() && bytesPerSecond == 0 && reordering == 0;
  }
}
