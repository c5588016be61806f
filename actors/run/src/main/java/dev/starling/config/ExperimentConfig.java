package dev.starling.config;

import com.typesafe.config.Config;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.keys.Keys;
import dev.starling.model.TorchSpec;
import dev.starling.stored.RunMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the keys of an experiment's run, with defaults that keep its arms comparable. */
public final class ExperimentConfig {
  private ExperimentConfig() {}

  /** Takes the overrides of {@link RunConfig#load}. */
  public static RunConfig load(List<String> overrides) {
    // An experiment compares the last models of runs of equal length.
    List<String> all = new ArrayList<>(List.of("run.keep-best=off"));
    all.addAll(RunMigration.ofExperiment(overrides));
    if (!TorchSpec.namesOptimizer(resolverOf(all).get(Keys.MODEL))) {
      all.addFirst("steps.schedule=cosine");
    }
    // Here auto never means primal gossip, so that all splits share one method.
    if (resolverOf(all).derives(Keys.ALGORITHM, AlgorithmSettings.PRIMAL_GOSSIP)) {
      // Of all conditions for an algorithm, only those of primal gossip include the split.
      List<String> skewed = Stream.concat(all.stream(), Stream.of("data.split=sorted")).toList();
      all.add(AlgorithmKeys.NAME + "=" + resolverOf(skewed).get(Keys.ALGORITHM));
    }
    return RunConfig.ofNewRun(layersOf(all));
  }

  private static Resolver resolverOf(List<String> overrides) {
    return new Resolver(layersOf(overrides), Optional.empty());
  }

  /** Lets a run ignore its gossip rate, since only the sweep shows whether other arms use it. */
  private static List<Config> layersOf(List<String> overrides) {
    return new StatedRate(SettingLayers.read(Optional.empty(), overrides), false).layers();
  }
}
