package dev.starling.config;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Setting;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.OptimizerSettings.Rule;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Lists the hyperparameters that a run uses, whether they are stated, derived or tuned. */
public final class Recipe {
  private final RunConfig config;
  private final Map<String, String> values = new LinkedHashMap<>();

  private Recipe(RunConfig config) {
    this.config = config;
  }

  /**
   * Returns the values by key, as a user would state them. Keys without an effect are left out.
   *
   * @param optimizer describes the model's own optimizer, for the entry {@code optimizer}
   */
  public static Map<String, String> of(RunConfig config, Optional<String> optimizer) {
    Recipe recipe = new Recipe(config);
    recipe.addAlgorithm(config.describe());
    recipe.addSteps(config.describe());
    optimizer.ifPresent(text -> recipe.values.put("optimizer", text));
    return recipe.values;
  }

  private void addAlgorithm(RunDescription run) {
    AlgorithmSettings algorithm = run.gossip().algorithm();
    values.put(Keys.ALGORITHM.name(), run.gossip().algorithmName());
    config
        .algorithmValues()
        .forEach(each -> values.put("algorithm." + each.name(), Setting.format(each.number())));
    addIf(!algorithm.mixing().equals(AlgorithmSettings.MEAN), "algorithm.mixing");
    addIf(!algorithm.compression().equals(AlgorithmSettings.UNCOMPRESSED), "algorithm.compression");
    boolean hasRate = RunLaw.of(run).gossips() && config.hasGossipClock();
    boolean followsLaw = run.gossip().capacity().equals("law");
    addIf(hasRate && followsLaw, "gossip.staleness-target");
    addIf(hasRate && !followsLaw, "gossip.rate");
  }

  private void addSteps(RunDescription run) {
    Rule rule = run.steps().optimizer().rule();
    String schedule = config.text(Keys.SCHEDULE.name());
    addIf(true, "steps.optimizer");
    addIf(rule != Rule.TORCH_WITH_OWN_RATE, "steps.size");
    addIf(rule == Rule.MOMENTUM || rule == Rule.ADAM, "steps.momentum");
    addIf(rule == Rule.ADAM, "steps.beta2");
    addIf(!rule.isTorch(), "steps.weight-decay");
    addIf(true, "steps.schedule");
    addIf(schedule.equals("warmup-cosine"), "steps.warmup");
    addIf(schedule.equals("multistep"), "steps.milestones", "steps.gamma");
    addIf(true, "steps.clip-norm", "steps.batch", "steps.tau");
    addIf(run.learners() > 1 && !run.gossip().algorithm().isPrimal(), "steps.objective");
    if (run.limits().updates() > 0) {
      values.put(Keys.UPDATES.name(), Long.toString(run.limits().updates()));
    }
  }

  private void addIf(boolean hasEffect, String... keys) {
    for (String key : keys) {
      if (hasEffect && !config.rendered(key).equals(Key.AUTO)) {
        values.put(key, config.rendered(key));
      }
    }
  }
}
