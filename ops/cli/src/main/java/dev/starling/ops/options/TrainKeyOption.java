package dev.starling.ops.options;

import com.typesafe.config.ConfigUtil;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options that set a configuration key. The key's declaration provides the help text and the
 * default, and checks the value.
 */
@SuppressWarnings("ImmutableEnumChecker") // A key does not change once Keys is initialized.
public enum TrainKeyOption {
  LEARNERS(Group.TRAINED, Keys.LEARNERS, "N"),
  DATA(Group.TRAINED, Keys.SOURCE, "SOURCE"),
  TARGET(Group.TRAINED, Keys.TARGET, "COLUMN"),
  WITHOUT(Group.TRAINED, Keys.WITHOUT, "COLUMN[,COLUMN...]"),
  CATEGORICAL(Group.TRAINED, Keys.CATEGORICAL, "COLUMN[,COLUMN...]"),
  SCHEMA(Group.TRAINED, Keys.SCHEMA, "FILE"),
  TASK(Group.TRAINED, Keys.TASK, "TASK"),
  HEADER(Group.TRAINED, Keys.HEADER, "yes|no"),
  ENCODING(Group.TRAINED, Keys.ENCODING, "NAME"),
  MISSING(Group.TRAINED, Keys.MISSING, "fill|drop|refuse"),
  VALIDATION(Group.TRAINED, Keys.VALIDATION, "FILE"),
  TEST(Group.TRAINED, Keys.TEST, "FILE"),
  HOLDOUT_BY(Group.TRAINED, Keys.HOLDOUT_BY, "COLUMN"),
  CLASS_WEIGHTS(Group.TRAINED, Keys.CLASS_WEIGHTS, "balanced|none"),
  SAMPLE_WEIGHTS(Group.TRAINED, Keys.SAMPLE_WEIGHTS, "COLUMN"),
  SPLIT(Group.TRAINED, Keys.SPLIT, "HOW", "--partition"),
  PLACEMENT(Group.TRAINED, Keys.PLACEMENT, "shared|local"),
  MODEL(Group.TRAINED, Keys.MODEL, "MODEL"),
  PERSONAL(Group.TRAINED, Keys.PERSONAL, "NAME[,NAME...]"),
  STAGES(Group.TRAINED, Keys.STAGES, "N"),
  FROM(Group.TRAINED, Keys.FROM, "SAVED"),
  TOPOLOGY(Group.TRAINED, Keys.TOPOLOGY, "GRAPH"),
  INIT(Group.TRAINED, Keys.INIT, "common|own"),
  SEED(Group.TRAINED, Keys.SEED, "N"),

  UPDATES(Group.LENGTH, Keys.UPDATES, "N"),
  EPOCHS(Group.LENGTH, Keys.EPOCHS, "N"),
  SECONDS(Group.LENGTH, Keys.SECONDS, "S"),
  UNTIL(Group.LENGTH, Keys.UNTIL, "SCORE:VALUE"),
  MONITOR(Group.LENGTH, Keys.MONITOR, "SCORE"),
  PATIENCE(Group.LENGTH, Keys.PATIENCE, "N"),

  TAU(Group.STEPS, Keys.TAU, "N"),
  BATCH(Group.STEPS, Keys.BATCH, "N", "--batch-size"),
  OPTIMIZER(Group.STEPS, Keys.OPTIMIZER, "sgd|momentum|adam|torch"),
  STEP_SIZE(Group.STEPS, Keys.STEP_SIZE, "ETA", "--lr"),
  STEP_SCHEDULE(Group.STEPS, Keys.SCHEDULE, "NAME"),

  DP_EPSILON(Group.PRIVACY, Keys.DP_EPSILON, "EPSILON"),
  DP_DELTA(Group.PRIVACY, Keys.DP_DELTA, "DELTA"),

  ALGORITHM(Group.GOSSIP, Keys.ALGORITHM, "NAME"),
  CLOCK(Group.GOSSIP, Keys.CLOCK, "natural|paced"),
  UPDATE_RATE(Group.GOSSIP, Keys.UPDATE_RATE, "R"),
  STALENESS_TARGET(Group.GOSSIP, Keys.STALENESS_TARGET, "S"),
  MAX_STALENESS(Group.GOSSIP, Keys.MAX_STALENESS, "STEPS"),
  GOSSIP_RATE(Group.GOSSIP, Keys.GOSSIP_RATE, "LAMBDA"),
  MIXING(Group.GOSSIP, Keys.MIXING, "RULE"),
  WEIGHT(Group.GOSSIP, Keys.WEIGHT, "W"),

  LANES(Group.MACHINE, Keys.LANES, "N", "--threads"),
  NO_BOUNDS(Group.MACHINE, Keys.BASELINES_ENABLED, "", "--no-baselines"),
  RECORD(Group.RESULTS, Keys.RECORDED_LEARNER, "LEARNER"),
  OUT(Group.RESULTS, Keys.OUTPUT_DIRECTORY, "DIR");

  private final Group group;
  private final Key<?> key;
  private final String label;
  private final List<String> aliases;

  TrainKeyOption(Group group, Key<?> key, String label, String... aliases) {
    this.group = group;
    this.key = key;
    this.label = label;
    this.aliases = List.of(aliases);
  }

  /** Headings of the help text, in display order. */
  enum Group {
    PLACE("Where"),
    TRAINED("Data and model"),
    LENGTH("Stopping criteria"),
    STEPS("Optimizer"),
    PRIVACY("Differential privacy"),
    GOSSIP("Clocks and gossip"),
    MACHINE("This machine"),
    RESULTS("Results"),
    CONFIGURATION("Configuration and messages");

    private final String heading;

    Group(String heading) {
      this.heading = heading;
    }

    String heading() {
      return heading;
    }
  }

  /** Returns the option's name on the command line, such as {@code --step-size}. */
  public String option() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String key() {
    return key.name();
  }

  Group group() {
    return group;
  }

  /** Returns whether the option takes no value and sets its key to false. */
  private boolean isFlag() {
    return label.isEmpty();
  }

  OptionSpec spec() {
    OptionSpec.Builder builder =
        OptionSpec.builder(
            Stream.concat(Stream.of(option()), aliases.stream()).toArray(String[]::new));
    if (isFlag()) {
      return builder
          .arity("0")
          .type(boolean.class)
          .description(help(key.summary(), "This option turns that off."))
          .build();
    }
    String defaultText = key.autoRule().orElse(key.defaultText());
    return builder
        .arity("1")
        .type(String.class)
        .paramLabel(label)
        .description(
            help(key.summary(), "Default: " + (defaultText.isEmpty() ? "not set" : defaultText)))
        .build();
  }

  /** Joins two sentences, and escapes them for picocli, which treats the text as a format. */
  private static String help(String first, String second) {
    return (first + " " + second).replace("%", "%%");
  }

  /** Returns the options given on the command line with their values; the order has no meaning. */
  public static Map<TrainKeyOption, String> given(ParseResult parsed) {
    Map<TrainKeyOption, String> values = new EnumMap<>(TrainKeyOption.class);
    for (TrainKeyOption option : values()) {
      if (parsed.hasMatchedOption(option.option())) {
        values.put(
            option, option.isFlag() ? "false" : parsed.matchedOptionValue(option.option(), ""));
      }
    }
    return values;
  }

  /**
   * Converts the options and {@code --set} to {@code key=value} overrides; for a repeated key the
   * last one wins. An option that applies to only one mode also selects that mode.
   *
   * @param sets the arguments of {@code --set}
   */
  public static List<String> overrides(List<String> sets, Map<TrainKeyOption, String> given) {
    Map<String, String> implied = new LinkedHashMap<>();
    if (given.containsKey(GOSSIP_RATE) && given.containsKey(STALENESS_TARGET)) {
      throw new IllegalArgumentException(
          "--gossip-rate and --staleness-target are mutually exclusive: the first fixes"
              + " the gossip rate, and the second derives it from the staleness law");
    }
    if (given.containsKey(UPDATE_RATE) && !given.containsKey(CLOCK)) {
      implied.put(CLOCK.key(), "paced");
    }
    if (given.containsKey(GOSSIP_RATE)) {
      implied.put("gossip.capacity", "fixed");
    }
    if (given.containsKey(STALENESS_TARGET)) {
      implied.put("gossip.capacity", "law");
    }
    if (given.containsKey(EPOCHS) && given.containsKey(UPDATES)) {
      throw new IllegalArgumentException(
          "--epochs and --updates are mutually exclusive: both set the length of the run");
    }
    if (given.containsKey(EPOCHS)
        || sets.stream().anyMatch(set -> keyOf(set).equals(EPOCHS.key()))) {
      // The configuration of an earlier run states these.
      implied.put(UPDATES.key(), Key.AUTO);
      implied.put(Keys.MEAN_UPDATES.name(), Key.AUTO);
      implied.put(Keys.WEIGHTING.name(), Key.AUTO);
    } else if (given.containsKey(SECONDS) && !given.containsKey(UPDATES)) {
      implied.put(UPDATES.key(), "0");
    }
    sets.forEach(set -> implied.remove(keyOf(set)));
    List<String> overrides = new ArrayList<>(sets);
    implied.forEach((key, value) -> overrides.add(key + "=" + value));
    given.forEach((option, value) -> overrides.add(option.override(value)));
    return overrides;
  }

  /** Quotes the name of a column, which may look like HOCON, as {@code [kg]} does. */
  private String override(String value) {
    return key() + "=" + (label.startsWith("COLUMN") ? ConfigUtil.quoteString(value) : value);
  }

  private static String keyOf(String set) {
    int equals = set.indexOf('=');
    return (equals < 0 ? set : set.substring(0, equals)).strip();
  }
}
