package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.NodePorts;
import dev.starling.measure.NodeLink;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.ReturnedLearner;
import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests machine failures during a run on three nodes, each in its own network namespace. One
 * cluster serves all tests: each begins with three nodes and leaves three, though not always the
 * same.
 */
@Tag("system")
@Tag("concurrent")
class LanFailureTest {
  private static final int MAX_STATUS_ASKED = 20;
  private static final int LEARNERS = 12;

  /** Three of a run, one that takes the place of a dead one, and one to sit at. */
  private static final int MACHINES = 5;

  /**
   * A coordinator of a run tells the others once per second how far the learners are; twice that.
   */
  private static final int HANDED_ON_EVERY_UPDATES = 40;

  /** Updates after which something happens. */
  private static final int MID_RUN = 40;

  /** Updates per learner and second. */
  private static final int UPDATE_RATE = 20;

  /** For a node to be missed, and taken from the cluster. */
  private static final int GIVING_UP_SECONDS = 15;

  /** Processes that start in the course of a run, one after the other, and what they do. */
  private static final int STARTS_IN_MID_RUN = 5;

  /** From the decision that a node has gone; learners are to be live within it. */
  private static final double MAX_RECOVERY_SECONDS = 15;

  /** Accuracy that a returning learner's first model may lose: 5 percentage points. */
  private static final double MAX_ACCURACY_LOSS = 0.05;

  @TempDir private static Path folder;
  private static Lan lan;
  private static LanCluster cluster;

  @RegisterExtension
  private static final AfterTestExecutionCallback SHOWN_ON_FAILURE =
      context -> context.getExecutionException().ifPresent(fault -> beginAnew());

  @BeforeAll
  static void connect() {
    lan = Lan.of(MACHINES, "runs over three machines that fail, freeze and are cut off");
    cluster = new LanCluster(lan, MACHINES, folder);
  }

  /** Resets the cluster, so that one failure does not fail the next test. */
  private static void beginAnew() {
    System.err.println(cluster);
    cluster.close();
    IntStream.rangeClosed(1, MACHINES).forEach(lan::plug);
    cluster = new LanCluster(lan, MACHINES, folder);
  }

  @AfterAll
  static void remove() {
    if (cluster != null) {
      cluster.close();
    }
    if (lan != null) {
      lan.close();
    }
  }

  @BeforeEach
  void start() {
    if (cluster.startUpTo(3) != null) {
      cluster.awaitAllKnown();
    }
  }

  @Test
  @Tag("long")
  void shouldTrainTogetherToTheEnd() {
    LanRun run = cluster.train(cluster.youngest(), options(120));
    RunSummary summary = run.awaitEnd(timeoutSeconds(120));
    assertThat(summary.run().nodes()).isEqualTo(3);
    assertThat(summary.run().learners()).isEqualTo(LEARNERS);
    assertThat(summary.run().exit()).isEqualTo("updates");
    assertThat(summary.updates().total()).isEqualTo(LEARNERS * 120L);
    assertThat(summary.accuracy().min()).isGreaterThan(0.5);
    assertThat(summary.gossip().bytes()).isGreaterThan(summary.gossip().mixed() * 4L * 650);
    assertThat(summary.departures()).isNull();
    assertThat(run.models()).hasSize(LEARNERS);
  }

  @Test
  @Tag("long")
  void shouldGoOnWithoutANodeThatIsKilledAndWithAFreshOne() {
    killInMidRun(cluster.youngest(), 0);
  }

  @Test
  void shouldGoOnWithoutTheNodeThatKeepsTheRun() {
    killInMidRun(cluster.oldest(), HANDED_ON_EVERY_UPDATES);
  }

  @Test
  void shouldTakeLostStagesFromTheOtherCopy() {
    int victim = cluster.oldest();
    String options =
        "--data digits --split iid --model mlp:16,16 --stages 3 --step-size 0.05 --updates 10000000";
    LanRun run = cluster.train(cluster.otherThan(victim), options.split(" "));
    run.awaitUpdates(1_000, 60);

    cluster.kill(victim);
    cluster.node(cluster.oldest()).awaitWord(" recovered ", 60);
    run.awaitUpdates(
        run.rows().stream()
                .mapToLong(row -> row.count(MetricsColumn.UPDATES_MAX))
                .max()
                .orElseThrow()
            + 200,
        60);
    cluster.stopRun();
    RunSummary summary = run.awaitEnd(60);

    assertThat(run.printed().lines().filter(line -> line.contains(", stage "))).hasSize(6 + 2);
    assertThat(summary.departures().get(0).fromPush()).isEqualTo(2);
    assertThat(summary.accuracy().min()).isGreaterThan(0.85);
  }

  /**
   * @param forgotten updates of a learner that nobody may know of but who was killed
   */
  private void killInMidRun(int victim, int forgotten) {
    // The test stops the run. The killed node's media driver holds the data port for 10 s, and the
    // fresh node's start takes up to half a minute while the other nodes use the same cores.
    int updates = enoughUpdates(3_000);
    LanRun run = cluster.train(cluster.otherThan(victim), options(updates));
    run.awaitUpdates(MID_RUN, 30);
    cluster.kill(victim);
    int observer = cluster.oldest();
    LanJvm coordinator = cluster.node(observer);
    LanJvm fresh = cluster.startUpTo(3);
    coordinator.awaitWord(" recovered ", 60);
    String status = cluster.status(observer);
    awaitInRun(coordinator, cluster.youngest());
    cluster.stopRun();
    RunSummary summary = run.awaitEnd(timeoutSeconds(updates));

    assertThat(summary.run().exit()).isEqualTo("interrupted");
    assertThat(summary.run().nodes()).isEqualTo(3);
    assertThat(summary.run().updatesPerLearner()).isBetween((long) MID_RUN, (long) updates);
    assertEveryLearnerCountsOnce(run, summary);
    assertThat(summary.departures()).hasSize(1);
    NodeDeparture gone = summary.departures().get(0);
    assertThat(summary.transport().links()).noneMatch(NodeLink::hasBeenSilent);
    assertThat(gone.node()).isEqualTo(LanCluster.nodeName(victim));
    assertThat(gone.cause()).isEqualTo("lost");
    assertThat(gone.detectionSeconds()).isPositive();
    assertThat(gone.decisionSeconds()).isPositive();
    assertThat(gone.recoverySeconds()).isBetween(0.0, MAX_RECOVERY_SECONDS);
    assertThat(gone.learners()).isPositive();
    assertThat(gone.fromPush()).isEqualTo(gone.learners());
    assertThat(run.printed()).contains("departed    node n" + victim + " was lost: detected after");
    assertThat(coordinator.logSinceMark()).contains("node n" + victim + " was lost");
    assertThat(status).contains("departed    node n" + victim + " was lost");
    assertThat(fresh.isAlive()).isTrue();
    assertThat(summary.arrivals()).hasSize(1);
    assertEveryLostLearnerIsItselfAgain(summary, gone);
    assertNoUpdateIsTakenBack(run.rows(), gone, forgotten);
  }

  /** The node that comes later takes over learners of the others too; these have moved. */
  private static void assertEveryLostLearnerIsItselfAgain(RunSummary summary, NodeDeparture gone) {
    assertThat(summary.returns().missing()).isZero();
    List<ReturnedLearner> lost =
        summary.returns().learners().stream().filter(each -> each.cause().equals("lost")).toList();
    assertThat(lost).extracting(ReturnedLearner::learner).doesNotHaveDuplicates();
    assertThat(lost)
        .hasSize(gone.learners())
        .allSatisfy(each -> {
          assertThat(each.from()).isEqualTo(gone.node());
          assertThat(each.to()).isNotEqualTo(gone.node());
          assertThat(each.incarnationAfter()).isGreaterThan(each.incarnationBefore());
          assertThat(each.updatesAfter()).isGreaterThanOrEqualTo(each.updatesBefore());
          assertThat(each.origin()).as("no node saves its learners").isEqualTo("push");
          assertThat(each.giver()).isBetween(0, LEARNERS - 1).isNotEqualTo(each.learner());
          assertThat(each.secondsToLive()).isBetween(0.0, MAX_RECOVERY_SECONDS);
          assertThat(each.accuracyChange()).isGreaterThan(-MAX_ACCURACY_LOSS);
        });
  }

  @Test
  @Tag("long")
  void shouldSendAgainAfterItsMediaDriverWasKilled() {
    int machine = cluster.youngest();
    LanJvm node = cluster.node(machine);
    // The run must outlast the start of the new driver, which takes long on busy cores.
    int updates = enoughUpdates(700);
    LanRun run = cluster.train(machine, options(updates));
    run.awaitUpdates(MID_RUN, 30);
    ProcessHandle driver = cluster.driver(machine);
    driver.destroyForcibly();
    node.awaitWord("is up again after", 60);
    RunSummary summary = run.awaitEnd(timeoutSeconds(updates));

    assertThat(summary.run().exit()).isEqualTo("updates");
    assertThat(summary.run().nodes()).isEqualTo(3);
    assertThat(summary.updates().total()).isEqualTo((long) LEARNERS * updates);
    assertThat(summary.departures()).isNull();
    assertThat(node.logSinceMark()).contains("The data plane of n" + machine + " is down");
    assertThat(cluster.driver(machine).pid()).isNotEqualTo(driver.pid());
  }

  @Test
  @Tag("long")
  void shouldTakeBackANodeThatStoodStill() {
    int machine = cluster.youngest();
    LanJvm node = cluster.node(machine);
    int updates = enoughUpdates(700);
    LanRun run = cluster.train(cluster.oldest(), options(updates));
    run.awaitUpdates(MID_RUN, 30);
    node.freeze();
    cluster.node(cluster.oldest()).awaitWord(" recovered ", 60);
    node.thaw();
    node.awaitWord("restarting", 60);
    assertReturnOf(machine, run, updates);
  }

  /** The node comes back in mid-run, and hosts learners again that nobody else hosts. */
  private void assertReturnOf(int machine, LanRun run, int updates) {
    String name = LanCluster.nodeName(machine);
    LanJvm coordinator = cluster.node(cluster.oldest());
    cluster.noteReturn(machine);
    awaitInRun(coordinator, machine);
    awaitEveryLearnerOnce();
    cluster.stopRun();
    RunSummary summary = run.awaitEnd(timeoutSeconds(updates));

    assertThat(summary.run().exit()).isEqualTo("interrupted");
    assertThat(summary.run().nodes()).isEqualTo(3);
    assertEveryLearnerCountsOnce(run, summary);
    assertThat(summary.departures()).extracting(NodeDeparture::node).containsExactly(name);
    assertThat(summary.transport().links()).noneMatch(NodeLink::hasBeenSilent);
    NodeDeparture gone = summary.departures().get(0);
    assertThat(gone.cause()).isEqualTo("lost");
    assertThat(gone.recoverySeconds()).isBetween(0.0, MAX_RECOVERY_SECONDS);
    assertNoUpdateIsTakenBack(run.rows(), gone, 0);
  }

  private static void awaitInRun(LanJvm coordinator, int machine) {
    String address = lan.address(machine) + ":" + NodePorts.DEFAULT_CONTROL;
    coordinator.awaitWord("node " + LanCluster.nodeName(machine) + " (" + address + ") begins", 60);
  }

  /**
   * Those on their way to the node that came back are nowhere for a moment, and never twice; but
   * reports are of two moments, between which a learner may move: once it may seem so.
   */
  private void awaitEveryLearnerOnce() {
    int before = 0;
    int hosted = 0;
    for (int asked = 0; asked < MAX_STATUS_ASKED && hosted != LEARNERS; asked++) {
      String status = cluster.status(cluster.oldest());
      before = hosted;
      hosted = learnersIn(status);
      assertThat(Math.min(before, hosted)).as(status).isLessThanOrEqualTo(LEARNERS);
    }
    assertThat(hosted).isEqualTo(LEARNERS);
  }

  /** A lost learner's work after its last report is unknown, so a small error is allowed. */
  private static void assertEveryLearnerCountsOnce(LanRun run, RunSummary summary) {
    List<MetricsRow> rows = run.rows();
    double most = rows.get(rows.size() - 1).count(MetricsColumn.UPDATES_MAX);
    assertThat((double) summary.updates().total())
        .isBetween(LEARNERS * (double) summary.run().updatesPerLearner(), LEARNERS * (most + 30));
    assertThat(run.models()).hasSize(LEARNERS);
  }

  /** The sum of the column of learners. */
  private static int learnersIn(String status) {
    return status
        .lines()
        .filter(line -> line.matches("n\\d+ +running .*"))
        .mapToInt(line -> Integer.parseInt(line.split(" +", -1)[3]))
        .sum();
  }

  /** A learner that comes back has no fewer updates than the slowest had when its node went. */
  private static void assertNoUpdateIsTakenBack(
      List<MetricsRow> rows, NodeDeparture gone, int forgotten) {
    double lastWord = gone.atSeconds() - gone.decisionSeconds() - gone.detectionSeconds();
    long before =
        rows.stream()
            .filter(row -> row.seconds() < lastWord)
            .mapToLong(row -> row.updatesMin())
            .max()
            .orElse(0);
    assertThat(rows)
        .filteredOn(row -> row.seconds() > lastWord)
        .isNotEmpty()
        .allMatch(row -> row.updatesMin() >= before - forgotten);
  }

  /**
   * A run must not be over before what happens in it has happened: longer where processes take long
   * to start.
   *
   * @param least updates that are enough on a machine with nothing else to do
   */
  private static int enoughUpdates(int least) {
    double seconds = GIVING_UP_SECONDS + STARTS_IN_MID_RUN * cluster.slowestStartSeconds();
    return Math.max(least, (int) (UPDATE_RATE * seconds));
  }

  private static long timeoutSeconds(int updates) {
    return updates / UPDATE_RATE + 120L;
  }

  /** Softmax on digits. */
  private static String[] options(int updates) {
    return ("--learners 12 --data digits --model softmax --split iid --clock paced --update-rate "
            + UPDATE_RATE
            + " --updates "
            + updates)
        .split(" ");
  }
}
