package dev.starling.sim.experiment;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sweep engine that trains a built-in model in a simulated group. Stateless. */
final class GroupSweep implements SweepEngine {

  @Override
  public List<SweepKey> keys(Set<String> mentioned) {
    return List.of(GroupKey.values());
  }

  @Override
  public String learnersKey() {
    return GroupKey.MEMBERS.key();
  }

  @Override
  public boolean takesList(String key) {
    return key.equals(GroupKey.SPEEDS.key());
  }

  @Override
  public List<SweptFigure> figures() {
    return List.copyOf(GroupTrial.FIGURES);
  }

  @Override
  public Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted) {
    Map<GroupKey, String> texts = new EnumMap<>(GroupKey.class);
    for (GroupKey key : GroupKey.values()) {
      texts.put(key, text(key, settings.values().get(key.key())));
    }
    GroupTrial trial = new GroupTrial(texts);
    try {
      trial.plan(seed);
      return trial;
    } catch (IllegalArgumentException e) {
      throw settings.placed(e);
    }
  }

  private static String text(GroupKey key, ConfigValue value) {
    if (value instanceof ConfigList) {
      return value.render(ConfigRenderOptions.concise());
    }
    String text = ExperimentText.text(value);
    return key == GroupKey.SPEEDS ? "[" + text + "]" : text;
  }
}
