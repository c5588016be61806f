package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.check.Check;
import dev.starling.data.SourceSpec;
import java.util.Objects;

/**
 * The identity, main settings and end of a run.
 *
 * @param id name of the run directory
 * @param seed the seed of all random draws
 * @param version the version of Starling
 * @param host {@code cluster} for real time, {@code virtual} for simulated time
 * @param nodes JVMs that hosted learners; 1 in virtual time
 * @param seconds run time from the start of the clocks to their stop, in the host's time
 * @param updatesPerLearner updates of the slowest learner
 * @param exit why the run ended; see {@link RunEnd#label}
 * @param data specification of the data; null if unknown
 * @param model specification of the model; null if unknown
 * @param split specification of the partitioner; null if unknown
 * @param clock {@code natural} or {@code paced}; null if unknown
 * @param algorithm name of the algorithm; null if unknown
 * @param topology specification of the communication graph; null if unknown
 */
public record RunIdentity(
    String id,
    long seed,
    String version,
    String host,
    int learners,
    int nodes,
    double seconds,
    long updatesPerLearner,
    String exit,
    String data,
    String model,
    String split,
    String clock,
    String algorithm,
    String topology) {
  public RunIdentity {
    Objects.requireNonNull(id, "run.id");
    require(learners >= 1, "learners", learners, "at least 1");
    require(Double.isFinite(seconds) && seconds >= 0, "seconds", seconds, "finite, from 0");
  }

  @JsonIgnore
  public boolean isInterrupted() {
    return "interrupted".equals(exit);
  }

  /** See {@link RunEnd#isPremature}. */
  @JsonIgnore
  public boolean isPremature() {
    return isInterrupted() || RunEnd.ERROR.label().equals(exit);
  }

  /** Returns {@link #data} for people; null if unknown. */
  public String dataName() {
    return data == null ? null : SourceSpec.displayName(data);
  }

  private static void require(boolean holds, String key, Object value, String right) {
    Check.argument(holds, "run.%s is %s, must be %s", key, value, right);
  }
}
