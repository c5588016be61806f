package dev.starling.learning;

import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.push.PushBlocks;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.LearnerSettings;
import java.util.HashMap;
import java.util.Map;

/**
 * What the learners of one thread have in common. One of each stays in the cache, where one for
 * each of thousands of learners would be fetched from far memory with every input. Used by one
 * thread.
 */
public final class SharedParts {
  private final PushBlocks pushBlocks = new PushBlocks();
  private final Map<LearnerSettings, LearnerSettings> settings = new HashMap<>();
  private final Map<DivergenceSettings, DivergenceGuard> guards = new HashMap<>();

  PushBlocks pushBlocks() {
    return pushBlocks;
  }

  /** The first that were equal to {@code own}. */
  LearnerSettings like(LearnerSettings own) {
    return settings.computeIfAbsent(own, first -> first);
  }

  DivergenceGuard guard(DivergenceSettings bounds) {
    return guards.computeIfAbsent(bounds, DivergenceGuard::new);
  }
}
