package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.RunDescription;

/**
 * Determines what a configuration leaves to the nodes' controllers: the choices whose keys are
 * {@code auto}. Those keys stay {@code auto} in the run directory.
 */
final class ControlKeys {
  private static final String ON = "on";
  private static final String OFF = "off";

  /**
   * Known versions are about one update old, so a learner whose lead spans fewer of the longer
   * updates than this would wait all the time.
   */
  private static final int MIN_LEAD_PER_LENGTH = 4;

  /** A run keeps at least this many of the longest updates, so that its models still agree. */
  private static final int MIN_LONG_UPDATES = 50;

  private ControlKeys() {}

  /**
   * Switches the controller off for a run that an earlier release stored, and otherwise reads the
   * compression {@code adaptive} as {@code auto} wherever the controller can take its place.
   */
  static Config in(Settings settings) {
    Config config = settings.config();
    if (settings.get(Keys.CONTROL).equals(Key.AUTO)
        && config.getObject(AlgorithmKeys.BLOCK).keySet().containsAll(AlgorithmSpec.LEGACY_KEYS)) {
      return with(config, Keys.CONTROL, OFF);
    }
    boolean isReplaced =
        settings.text(Keys.COMPRESSION.name()).equals(Compressors.ADAPTIVE)
            && isWanted(settings)
            && obstacle(settings).isEmpty()
            && isPushGossip(settings)
            // These two limits apply where there are no links between machines.
            && settings.get(Keys.NETWORK_BANDWIDTH) == 0
            && settings.get(Keys.FAULTS_EGRESS) == 0;
    return isReplaced ? with(config, Keys.COMPRESSION, Key.AUTO) : config;
  }

  /**
   * @param gossip the run's other gossip settings
   * @throws RunConfigException if the controller is demanded for a run that cannot have one
   */
  static ControlSettings read(Settings settings, RunDescription.Gossip gossip) {
    boolean isPlainPush =
        !gossip.isByUpdates() && !gossip.isExchange() && !gossip.isCompressedPush();
    String obstacle =
        isPlainPush
            ? obstacle(settings)
            : "the algorithm gossip or anchored-gossip, with algorithm.compression = auto or none";
    if (!obstacle.isEmpty() && settings.get(Keys.CONTROL).equals(ON)) {
      throw settings.refused(Keys.CONTROL.name(), "on requires " + obstacle);
    }
    if (!obstacle.isEmpty() || !isWanted(settings)) {
      return ControlSettings.OFF;
    }
    boolean isNatural = isNatural(settings);
    return new ControlSettings(
        true,
        settings.unlessAuto(Keys.COMPRESSION).isEmpty(),
        maxUpdateLength(settings),
        isNatural,
        settings.unlessAuto(Keys.LEAD).isEmpty(),
        AutoValues.isIid(settings.config()));
  }

  private static int maxUpdateLength(Settings settings) {
    if (!isNatural(settings)
        || settings.unlessAuto(Keys.TAU).isPresent()
        || settings.get(Keys.ATOMIC)) {
      return 1;
    }
    int byData = ControlSettings.MAX_NON_IID_LENGTH;
    if (AutoValues.isIid(settings.config())) {
      long updates = settings.get(Keys.UPDATES);
      long byRun = updates == 0 ? Long.MAX_VALUE : updates / MIN_LONG_UPDATES;
      byData = (int) Math.max(byData, Math.min(ControlSettings.MAX_IID_LENGTH, byRun));
    }
    int lead = settings.unlessAuto(Keys.LEAD).orElse(0);
    return lead == 0 ? byData : Math.max(1, Math.min(byData, lead / MIN_LEAD_PER_LENGTH));
  }

  /** Returns whether the lead must stay {@code auto}, because a controller may widen it. */
  static boolean mayChooseLead(Settings settings) {
    return isWanted(settings) && obstacle(settings).isEmpty() && isPushGossip(settings);
  }

  private static boolean isPushGossip(Settings settings) {
    AlgorithmSpec spec =
        settings.checked(
            AlgorithmKeys.NAME, () -> AlgorithmKeys.lookUp(settings.text(AlgorithmKeys.NAME)));
    return spec.timing() == Timing.GOSSIP
        && !spec.has(Capability.PAIRWISE_EXCHANGE)
        && settings.get(Keys.PROTOCOL).equals("push");
  }

  private static boolean isWanted(Settings settings) {
    String control = settings.get(Keys.CONTROL);
    return control.equals(ON) || (!control.equals(OFF) && isNatural(settings));
  }

  private static boolean isNatural(Settings settings) {
    return settings.get(Keys.CLOCK).equals("natural");
  }

  /** Returns the setting that the controller would need; empty if it lacks none. */
  private static String obstacle(Settings settings) {
    if (!settings.get(Keys.CAPACITY).equals("law") || !settings.get(Keys.FEEDBACK)) {
      return "gossip.capacity = law and gossip.feedback = true";
    }
    if (!settings.get(Keys.TOPOLOGY).equals("complete")) {
      return "run.topology = complete";
    }
    return settings.get(Keys.STAGES) > 1 ? "a run without pipeline stages" : "";
  }

  private static Config with(Config config, Key<String> key, String value) {
    return config.withValue(
        key.name(),
        ConfigValueFactory.fromAnyRef(value).withOrigin(config.getValue(key.name()).origin()));
  }
}
