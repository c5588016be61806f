package dev.starling.baseline;

import dev.starling.check.Check;
import dev.starling.data.DataSet;
import dev.starling.data.Digests;
import dev.starling.data.Fnv;
import dev.starling.run.LearningRates;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Cache key of a run's baselines. It covers everything they depend on, including the samples, and
 * nothing else, so runs that differ only in gossip share their baselines. The run's duration is
 * included only if the learning rate decays with time.
 *
 * @param hex 32 hexadecimal digits: half of a SHA-256
 */
public record BaselineKey(String hex) {
  /** Increment whenever a code change alters the baselines of the same run. */
  private static final int METHOD = 2;

  /** Prefixes of user-defined models, which can change without the key changing. */
  private static final List<String> USER_MODELS = List.of("class:", "dl4j:", "python:");

  private static final int DIGEST_BYTES = 16;

  public BaselineKey {
    Objects.requireNonNull(hex, "hex");
    Check.argument(hex.matches("[0-9a-f]{32}"), "a key is 32 hexadecimal digits, was '%s'", hex);
  }

  /**
   * Returns the key for the result of {@link BaselineRunner#run} with the same arguments.
   *
   * @return empty for a user-defined model, which may change under the same name and so must not be
   *     cached
   */
  public static Optional<BaselineKey> of(
      RunAssembly assembly, long[] updatesPerLearner, double seconds) {
    RunDescription run = assembly.description();
    if (USER_MODELS.stream().anyMatch(run.model()::startsWith)) {
      return Optional.empty();
    }
    boolean timed = !run.steps().schedule().equals("constant") && run.limits().seconds() > 0;
    StringJoiner parts = new StringJoiner("\n");
    parts.add("method " + METHOD).add("cpu " + System.getProperty("os.arch"));
    parts.add("data " + ofData(assembly)).add("split " + assembly.partitions().fingerprint());
    if (!assembly.partitions().clientNames().isEmpty()) {
      parts.add("sites " + assembly.data().clients().fingerprint());
    }
    assembly.ownSets().ifPresent(sets -> parts.add("own sets " + sets.fingerprint()));
    parts.add("seed " + run.seed()).add("learners " + run.learners());
    parts.add("model " + run.model()).add("common init " + run.commonInit());
    assembly.start().ifPresent(theta -> parts.add("from " + Arrays.hashCode(theta)));
    parts
        .add(run.steps().withOptimizer(LearningRates.ofBaselines(assembly)).toString())
        .add(run.divergence().toString());
    parts.add("frequency " + assembly.frequencies().mean());
    parts.add("horizon " + run.limits().updates());
    parts.add("updates " + Arrays.toString(updatesPerLearner));
    if (run.limits().keepsBest()) {
      parts.add("best model");
    }
    if (timed) {
      parts.add("time " + run.limits().seconds() + " of " + seconds).add(run.clock().toString());
    }
    return Optional.of(new BaselineKey(digest(parts.toString())));
  }

  private static long ofData(RunAssembly assembly) {
    Fingerprint all = new Fingerprint();
    add(all, assembly.data().train());
    add(all, assembly.data().validation());
    add(all, assembly.data().test());
    return all.value();
  }

  private static void add(Fingerprint all, DataSet part) {
    all.add(part.classes()).add(part.features());
    if (part.isSparse()) {
      all.add(part.sparseRows().hashed(Fnv.OFFSET_BASIS));
    } else {
      all.add(part.storedRows());
    }
    for (int row = 0; row < part.size(); row++) {
      all.add(Float.floatToRawIntBits(part.target(row)));
    }
  }

  private static String digest(String text) {
    return Digests.sha256(text).substring(0, 2 * DIGEST_BYTES);
  }
}
