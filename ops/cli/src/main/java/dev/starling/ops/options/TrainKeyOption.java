package dev.starling.ops.options;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options of a run that stand for a key of its configuration. They carry no meaning of their
 * own: what an option is given becomes the key's value, and is checked where keys are.
 */
public enum TrainKeyOption {
  LEARNERS(Group.TRAINED, "run.learners", "N", "How many learners train."),
  DATA(
      Group.TRAINED,
      "data.source",
      "SOURCE",
      "FILE, a table such as my.csv or LIBSVM's, or DIR of IDX files, told by their content"
          + " (csv:FILE, libsvm:FILE or idx:DIR decide it); fashion-mini, digits, fashion-mnist,"
          + " synthetic:linear, synthetic:sine or synthetic:two-means."),
  TARGET(
      Group.TRAINED,
      "data.target",
      "COLUMN",
      "Of a table: the column to tell, by name or number from 1; none: the last."),
  WITHOUT(
      Group.TRAINED,
      "data.without",
      "COLUMN[,COLUMN...]",
      "Of a table: columns to leave out, by name or number."),
  TASK(
      Group.TRAINED,
      "data.task",
      "TASK",
      "Of a table: classification or regression, where the target leaves it in doubt."),
  HEADER(
      Group.TRAINED,
      "data.header",
      "yes|no",
      "Of a table: whether its first row names the columns, where that is in doubt."),
  ENCODING(
      Group.TRAINED,
      "data.encoding",
      "NAME",
      "Of a table: the encoding of its text, where letters look wrong."),
  MISSING(
      Group.TRAINED,
      "data.missing",
      "fill|drop|refuse",
      "Of a table: whether gaps are filled, their rows left out, or the file is refused."),
  VALIDATION(
      Group.TRAINED,
      "data.validation",
      "FILE",
      "Of a table: a file that validates, with the same columns, instead of a part of the data."),
  TEST(
      Group.TRAINED,
      "data.test",
      "FILE",
      "Of a table: a file that tests, instead of a part of the data."),
  CLASS_WEIGHTS(
      Group.TRAINED,
      "data.class-weights",
      "balanced|none",
      "Whether rare classes weigh as much as others."),
  SPLIT(
      Group.TRAINED,
      "data.split",
      "HOW",
      "How learners share the training data: iid, dirichlet:ALPHA (small: each knows few classes),"
          + " shards:K, sorted, ranges (of the first feature), quantity:ALPHA, or copies:Q:SPLIT."),
  PLACEMENT(
      Group.TRAINED,
      "data.placement",
      "shared|local",
      "Where the training data lie: with all nodes, or with each node its own, which trusts the"
          + " submitter (train --cluster only; --data then names held-out data to judge by)."),
  MODEL(
      Group.TRAINED,
      "run.model",
      "MODEL",
      "linear, logistic, softmax, mlp:WIDTH[,WIDTH...][:relu|:tanh], lenet, dl4j:FILE of a network"
          + " that DL4J has saved, or class:NAME of your own."),
  STAGES(
      Group.TRAINED,
      "run.stages",
      "N",
      "Learners that hold one copy of the model together, each some of its layers; for a model too"
          + " large for one machine."),
  FROM(
      Group.TRAINED,
      "run.from",
      "SAVED",
      "Goes on from a saved model: a run directory, its model.npy, one of its models/, or a zip of"
          + " it."),
  TOPOLOGY(
      Group.TRAINED,
      "run.topology",
      "GRAPH",
      "Who may push to whom: complete, ring, random-regular:K, edges:FILE or another graph that"
          + " 'starling topology' lists."),
  INIT(
      Group.TRAINED,
      "run.init",
      "common|own",
      "Whether all learners start from one model, or each from its own."),
  SEED(Group.TRAINED, "run.seed", "N", "Decides the split and every random draw."),

  UPDATES(
      Group.LENGTH,
      "run.updates",
      "N",
      "Updates of each learner; the run ends when the slowest has made them."),
  SECONDS(
      Group.LENGTH,
      "run.seconds",
      "S",
      "Length of the run, whichever comes first; without --updates it is the only limit."),
  UNTIL(
      Group.LENGTH,
      "run.until",
      "accuracy:A",
      "Ends early when the worst learner's validation accuracy is there, such as accuracy:0.85."),
  PATIENCE(
      Group.LENGTH,
      "run.patience",
      "N",
      "Ends early when the worst learner's validation loss has not fallen for N evaluations."),

  TAU(Group.STEPS, "steps.tau", "N", "SGD steps that make one update."),
  BATCH(Group.STEPS, "steps.batch", "N", "Samples of a mini-batch."),
  OPTIMIZER(Group.STEPS, "steps.optimizer", "sgd|momentum|adam", "How a gradient becomes a step."),
  STEP_SIZE(Group.STEPS, "steps.size", "ETA", "Step size at the start."),
  STEP_SCHEDULE(
      Group.STEPS, "steps.schedule", "cosine|constant", "Falls to 0 over the run, or stays."),

  ALGORITHM(
      Group.GOSSIP,
      "algorithm.name",
      "NAME",
      "gossip, exchange, another that 'starling algorithms' lists, such as dsgd or swift, or"
          + " class:NAME for your own."),
  CLOCK(
      Group.GOSSIP,
      "clock.kind",
      "natural|paced",
      "Updates one after the other, or at random times of a given rate."),
  UPDATE_RATE(
      Group.GOSSIP,
      "clock.update-rate",
      "R",
      "Updates per second of a learner; makes the clock paced."),
  STALENESS_TARGET(
      Group.GOSSIP,
      "gossip.staleness-target",
      "S",
      "Mean staleness wanted, in updates; the gossip rate follows by the law."),
  GOSSIP_RATE(
      Group.GOSSIP,
      "gossip.rate",
      "LAMBDA",
      "Pushes per second of a learner, instead of a staleness target; 0 for no gossip."),
  MIXING(
      Group.GOSSIP,
      "gossip.mixing",
      "RULE",
      "How much of a received model is taken: uniform, age or staleness."),
  WEIGHT(Group.GOSSIP, "gossip.weight", "W", "That share, in [0, 1], for uniform mixing."),

  LANES(Group.MACHINE, "cluster.lanes", "N", "Threads that run learners."),
  NO_BOUNDS(
      Group.MACHINE,
      "bounds.enabled",
      "",
      "Does not compute what learners alone and centralised SGD reach.") {
    @Override
    boolean isFlag() {
      return true;
    }
  },
  RECORD(
      Group.RESULTS,
      "record.learner",
      "LEARNER",
      "Writes all that this learner hears to the run directory, for 'starling replay'; train"
          + " only."),
  OUT(Group.RESULTS, "output.directory", "DIR", "The run directory, new or empty.");

  private final Group group;
  private final String key;
  private final String label;
  private final String description;

  TrainKeyOption(Group group, String key, String label, String description) {
    this.group = group;
    this.key = key;
    this.label = label;
    this.description = description;
  }

  /** Headings of the help text, in its order. */
  enum Group {
    PLACE("Where"),
    TRAINED("What is trained"),
    LENGTH("How long"),
    STEPS("SGD steps"),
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

  /** As it is typed: {@code --step-size}. */
  public String option() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String key() {
    return key;
  }

  Group group() {
    return group;
  }

  /** Whether it takes no value: it switches its key off. */
  boolean isFlag() {
    return false;
  }

  OptionSpec spec() {
    OptionSpec.Builder builder = OptionSpec.builder(option());
    return isFlag()
        ? builder.arity("0").type(boolean.class).description(description).build()
        : builder
            .arity("1")
            .type(String.class)
            .paramLabel(label)
            .description(description + " Default: ${bundle:" + key + "}")
            .build();
  }

  /** Configuration keys and values that were typed as options, in an order that means nothing. */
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
   * The overrides, {@code key=value}, that options and {@code --set} amount to; of two for one key
   * the later counts. An option that makes sense in one mode only switches to it.
   *
   * @param sets as typed after {@code --set}
   */
  public static List<String> overrides(List<String> sets, Map<TrainKeyOption, String> given) {
    Map<String, String> implied = new LinkedHashMap<>();
    if (given.containsKey(GOSSIP_RATE) && given.containsKey(STALENESS_TARGET)) {
      throw new IllegalArgumentException(
          "--gossip-rate and --staleness-target exclude each other: the one fixes what the other"
              + " lets the law decide");
    }
    if (given.containsKey(UPDATE_RATE) && !given.containsKey(CLOCK)) {
      implied.put(CLOCK.key, "paced");
    }
    if (given.containsKey(GOSSIP_RATE)) {
      implied.put("gossip.capacity", "fixed");
    }
    if (given.containsKey(STALENESS_TARGET)) {
      implied.put("gossip.capacity", "law");
    }
    if (given.containsKey(SECONDS) && !given.containsKey(UPDATES)) {
      implied.put(UPDATES.key, "0");
    }
    sets.forEach(set -> implied.remove(keyOf(set)));
    List<String> overrides = new ArrayList<>(sets);
    implied.forEach((key, value) -> overrides.add(key + "=" + value));
    given.forEach((option, value) -> overrides.add(option.key + "=" + value));
    return overrides;
  }

  private static String keyOf(String set) {
    int equals = set.indexOf('=');
    return (equals < 0 ? set : set.substring(0, equals)).strip();
  }
}
