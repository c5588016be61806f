package dev.starling.federation;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import java.util.List;

/**
 * The validation loss of a run among sites, pooled over the sites that have released theirs.
 *
 * @param points oldest first; one at 0 updates only if the start model is the best
 * @param bestUpdates the mean updates of the models in the final mean; 0 if those are the last
 * @param anneal {@link Anneal#NONE} if the run has reached no plateau
 */
public record PooledCurve(List<ValidationPoint> points, long bestUpdates, Anneal anneal) {
  public PooledCurve {
    points = List.copyOf(points);
  }
}
