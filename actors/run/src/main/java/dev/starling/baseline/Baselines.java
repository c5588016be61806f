package dev.starling.baseline;

import dev.starling.check.Check;
import java.util.List;
import java.util.Objects;

/**
 * The results of full cooperation and of none, with a run's data, model and gradient budget. A
 * gossiping learner should approach {@code centralised} and beat {@code isolated}.
 *
 * @param centralised one learner trained on the pooled data
 * @param isolated the local-only baseline: each learner trained on its own partition without
 *     communication, in learner order
 * @param shortenedTo the updates per learner if they are fewer than those of the run; else 0
 */
public record Baselines(BaselineScore centralised, List<BaselineScore> isolated, long shortenedTo) {
  public Baselines {
    Objects.requireNonNull(centralised, "centralised");
    isolated = List.copyOf(isolated);
    Check.argument(!isolated.isEmpty(), "a run has at least one learner, so one isolated score");
  }
}
