package dev.starling.cluster.churn;

import dev.starling.actor.ControlMessage;
import dev.starling.check.Check;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A compact form of the lost or migrated learners that do not fit into the log, with just enough to
 * recognise their recovery.
 *
 * @param learners their ids
 * @param incarnations their last assigned incarnations, parallel to {@code learners}
 * @param handedOver the learners that left gracefully, as {@link BitSet#toLongArray}
 */
public record UnlistedLosses(int[] learners, int[] incarnations, long[] handedOver)
    implements ControlMessage {
  static final UnlistedLosses NONE = of(List.of());

  public UnlistedLosses {
    Check.argument(
        incarnations.length == learners.length,
        "each of %s unlisted losses needs an incarnation, but there are %s",
        learners.length,
        incarnations.length);
  }

  static UnlistedLosses of(Collection<LearnerLoss> losses) {
    BitSet handedOver = new BitSet();
    losses.stream()
        .filter(LearnerLoss::isHandedOver)
        .mapToInt(LearnerLoss::learner)
        .forEach(handedOver::set);
    return new UnlistedLosses(
        losses.stream().mapToInt(LearnerLoss::learner).toArray(),
        losses.stream().mapToInt(LearnerLoss::incarnation).toArray(),
        handedOver.toLongArray());
  }

  int count() {
    return learners.length;
  }

  /** Returns the losses, with placeholders for the values that this form does not keep. */
  public List<LearnerLoss> losses() {
    BitSet graceful = BitSet.valueOf(handedOver);
    return IntStream.range(0, count())
        .mapToObj(index ->
            new LearnerLoss(
                learners[index],
                "",
                graceful.get(learners[index]),
                incarnations[index],
                0,
                Double.NaN,
                Double.NaN,
                Double.NaN))
        .toList();
  }
}
