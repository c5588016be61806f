package dev.starling.learning;

import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.push.PushBlocks;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.ParameterVector;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Objects shared by the learners of one thread. A single instance stays in the CPU cache, whereas a
 * copy for each of thousands of learners would cost a cache miss on every input. Used by one
 * thread.
 */
public final class SharedParts {
  private final PushBlocks pushBlocks = new PushBlocks();
  private final Map<LearnerSettings, LearnerSettings> settings = new HashMap<>();
  private final Map<DivergenceSettings, DivergenceGuard> guards = new HashMap<>();

  private final Map<Integer, Scratch> scratch = new HashMap<>();
  private final Function<GossipMethod.Setup, GossipMethod> methods;

  /** Creates the parts for learners that push or exchange uncompressed models. */
  public SharedParts() {
    this(GossipMethod::of);
  }

  /** Creates the parts for learners whose algorithms {@code methods} creates. */
  public SharedParts(Function<GossipMethod.Setup, GossipMethod> methods) {
    this.methods = methods;
  }

  GossipMethod method(GossipMethod.Setup setup) {
    return methods.apply(setup);
  }

  /** Lends a vector that is valid during one input only; end the loan with {@link #giveBack}. */
  ParameterVector borrowScratch(int length) {
    Scratch lent = scratch.computeIfAbsent(length, Scratch::new);
    lent.borrowers++;
    return lent.vector;
  }

  /** Ends a loan of {@link #borrowScratch}; the last one frees the vector. */
  void giveBack(ParameterVector vector) {
    if (--scratch.get(vector.length()).borrowers == 0) {
      scratch.remove(vector.length()).vector.close();
    }
  }

  PushBlocks pushBlocks() {
    return pushBlocks;
  }

  /** Interns {@code own}: returns the first equal instance seen. */
  LearnerSettings like(LearnerSettings own) {
    return settings.computeIfAbsent(own, first -> first);
  }

  DivergenceGuard guard(DivergenceSettings bounds) {
    return guards.computeIfAbsent(bounds, DivergenceGuard::new);
  }

  private static final class Scratch {
    private final ParameterVector vector;
    private int borrowers;

    Scratch(int length) {
      vector = ParameterVector.allocate(length);
    }
  }
}
