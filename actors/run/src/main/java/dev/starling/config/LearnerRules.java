package dev.starling.config;

import static dev.starling.keys.Keys.LEARNERS;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.SOURCE;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STAGES;

import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.partition.PartitionsFile;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.ModelTraits;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Chooses the number of learners, in two steps. {@link #RULE} knows no hardware, so that a
 * simulation is the same on every host. Once a real run knows its nodes, {@link #on} replaces that
 * number if more learners make the run faster.
 *
 * <p>The second step gives one learner per lane, in {@code train}, {@code local}, the Java API and
 * on a cluster. Each learner needs {@value #MIN_ROWS_PER_LEARNER} training rows. The models and
 * buffers may take half of a node's memory, by an estimate without activations. The lanes are those
 * whose transport buffers fit the shared memory.
 *
 * <p>A run keeps the first number if a setting refers to learners by number, as {@code
 * churn.events}, {@code churn.trace}, {@code faults.links} and {@code --record} do. A resumed run
 * keeps the number that it had.
 */
final class LearnerRules {
  static final Rule<Integer> RULE =
      Rule.of(LEARNERS, LearnerRules::learners).reads(SOURCE, SPLIT, PLACEMENT, STAGES);

  /** The keys whose values name learners, or fit only some numbers of them. */
  private static final List<Key<?>> KEYS_NAMING_LEARNERS =
      List.of(
          Keys.CHURN_EVENTS,
          Keys.CHURN_TRACE,
          Keys.FAULTS_LINKS,
          Keys.RECORDED_LEARNER,
          Keys.TOPOLOGY);

  /** A learner with fewer rows overfits its partition. */
  private static final int MIN_ROWS_PER_LEARNER = 2_500;

  /** A shorter run is nearly over when a new node has started, joined and read the data. */
  private static final double MIN_SECONDS_TO_JOIN = 30;

  private LearnerRules() {}

  private static Choice<Integer> learners(Inputs in) {
    // Each node with local data needs a learner, and the number of nodes is not yet known.
    boolean isShared = in.is(PLACEMENT, "shared");
    Optional<PartitionsFile> file = PartitionsFile.of(in.get(SPLIT));
    if (file.isPresent()) {
      return Choice.of(in.data().learners(file.get()), "one learner per partition of the file");
    }
    Optional<Integer> owners =
        isShared && Partitioners.isByClient(in.get(SPLIT))
            ? in.data().clients()
            : in.sites().map(SiteConfig.Survey::sites);
    if (owners.isPresent()) {
      return Choice.of(
          owners.get(), in.sites().isPresent() ? "one learner per site" : "one learner per client");
    }
    if (in.get(STAGES) > 1) {
      return Choice.of(2 * in.get(STAGES), "two replicas of the pipeline stages");
    }
    return isShared && in.data().isTable()
        ? Choice.of(4, "a few learners for a table")
        : Choice.of(16, isShared ? "the data are not a table" : "the nodes have their own data");
  }

  /** Returns whether the hardware may change the number of learners that {@link #RULE} chose. */
  static boolean mayFollowCores(RunDescription run, Settings settings) {
    boolean isSpread =
        NodeCapacity.isSpread(run)
            && run.data().split().equals("iid")
            && !run.clock().isPaced()
            && !run.privacy().isEnabled();
    return (isSpread || hasOnePerNode(run))
        && KEYS_NAMING_LEARNERS.stream().allMatch(settings::isDefault);
  }

  /** On non-IID data, further learners would add steps without bringing the plateau nearer. */
  private static boolean hasOnePerNode(RunDescription run) {
    return run.data().placement().isLocal() && ModelTraits.of(run.model()).embedsColumns();
  }

  /**
   * Returns one learner per lane, as far as the rows and the memory allow, or one per node.
   *
   * @return empty without nodes, or if the data or the model are invalid, which the run reports
   */
  static Optional<Choice<Integer>> on(Hardware hardware, RunDescription run, DataPreview data) {
    if (hardware.nodes().isEmpty()) {
      return Optional.empty();
    }
    if (hasOnePerNode(run)) {
      return Optional.of(
          Choice.of(hardware.nodes().size(), "one learner per node with its own data"));
    }
    return data.parameters(run.model())
        .map(parameters -> on(hardware, run, data.trainingRows().orElseThrow(), parameters));
  }

  private static Choice<Integer> on(
      Hardware hardware, RunDescription run, int rows, int parameters) {
    int lanes = hardware.lanes();
    Choice<Integer> choice =
        // A further learner would give one node twice the rows of a sharded table.
        keepsLearnerForJoiner(hardware, run.limits()) && !run.data().isSharded()
            ? Choice.of(lanes + 1, "one per core, and one for a node that joins")
            : Choice.of(lanes, "one per core");
    choice = atMost(choice, NodeCapacity.MAX_SPREAD_LEARNERS, "the largest default");
    // Small data get here only if the user names the algorithm, and so wants gossip.
    choice =
        atMost(
            choice,
            Math.max(2, rows / MIN_ROWS_PER_LEARNER),
            String.format(
                Locale.ROOT,
                "each should have %,d of the %,d training rows",
                MIN_ROWS_PER_LEARNER,
                rows));
    for (NodeCapacity node : hardware.nodes()) {
      // Each node hosts a share of the learners that is proportional to its lanes.
      choice =
          atMost(
              choice,
              node.learnersThatFit(run, parameters) * lanes / node.lanes(),
              "more would take over half of a node's memory");
    }
    return choice.value() < lanes
        ? Choice.of(
                choice.value(),
                "%s, so the run uses %d of %d cores"
                    .formatted(choice.reason(), choice.value(), lanes))
            .announced()
        : choice;
  }

  /**
   * The number of learners is fixed, so a joining node adds speed only if two of them share a lane
   * until then. Under a limit of updates, a further learner would add work instead.
   */
  private static boolean keepsLearnerForJoiner(Hardware hardware, RunDescription.Limits limits) {
    return hardware.mayGrow() && limits.updates() == 0 && limits.seconds() >= MIN_SECONDS_TO_JOIN;
  }

  private static Choice<Integer> atMost(Choice<Integer> choice, long limit, String reason) {
    return limit < choice.value() ? Choice.of((int) limit, reason) : choice;
  }
}
