package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.RunPart;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.NodeLink;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.NodeReport;
import dev.starling.measure.NodeReportBuilder;
import dev.starling.ops.training.LiveLineTest;
import dev.starling.run.NodeCapacity;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A run of 16 learners, four on each node that has reported. */
class StatusTextTest {

  @Test
  void shouldCountLearnersAsLiveWhereTheirNodesAnswer() {
    assertThat(StatusText.of(status(node("n1", true, 0), node("n2", true, 0)), "--cluster HOST"))
        .as("the other nodes of the run have been given up")
        .contains("0:12, 8 learners live, 1,000 updates by the slowest");
  }

  @Test
  void shouldCountLearnersApartWhoseNodesDoNotAnswer() {
    String text =
        StatusText.of(
            status(
                node("n1", true, 0),
                node("n2", false, 7.2),
                node("n3", true, 4.4),
                new NodeStatus("n4", "host:4", true, "PREPARING", 0, List.of())),
            "--cluster HOST");
    assertThat(text)
        .contains("0:12, 4 learners live, 8 on unreachable nodes, 1,000 updates")
        .contains("n1    running          1         4")
        .contains("n2    unreachable      1         4")
        .contains("n3    silent 4 s       1         4")
        .contains("n4    preparing");
  }

  @Test
  void shouldShowABatchThatDoesNotReturn() {
    ClusterStatus.SlowCall call = new ClusterStatus.SlowCall("a batch has not returned", 42.3);
    ClusterStatus status =
        status(
            new NodeStatus(
                "n1",
                "host:1",
                true,
                "RUNNING",
                0,
                List.of(report("n1")),
                NodeCapacity.NONE,
                List.of(call)));

    assertThat(StatusText.of(status, "--cluster HOST"))
        .contains("n1    blocked 42 s", "blocked     node n1: a batch has not returned");
    assertThat(StatusJson.of(status)).contains("\"blockedBy\":\"a batch has not returned\"");
  }

  @Test
  void shouldTellWhichNodeWasWithoutItsMediaDriver() {
    assertThat(StatusText.of(status(node("n1", true, 0)), "--cluster HOST"))
        .endsWith(
            "outages     node n1: 1 of its media driver, 1.2 s in all" + System.lineSeparator());
  }

  @Test
  void shouldSayWhatEachLinkUsesAndWhichIsSilent() {
    List<NodeLink> links =
        List.of(
            NodeLink.of("n1", "n2", NodeLink.SHARED_MEMORY),
            NodeLink.of("n1", "n3", NodeLink.UDP),
            new NodeLink("n1", "n4", NodeLink.TCP, 0.5, NodeLink.SILENT, 2, 7.5, 12.0));
    NodeReport report = NodeReportBuilder.builder(report("n1")).links(links).build();
    ClusterStatus status =
        status(new NodeStatus("n1", "host:1", true, "RUNNING", 0, List.of(report)));

    assertThat(StatusText.of(status, "--cluster HOST"))
        .contains(
            "links       1 over TCP, 1 over UDP (n1 to n3), 1 over shared memory",
            "silent      link from n1 to n4: 7.5 s in 2 periods; has not recovered");
    assertThat(StatusJson.of(status))
        .contains("{\"from\":\"n1\",\"to\":\"n3\",\"transport\":\"udp\",\"state\":\"ok\"");
  }

  @Test
  void shouldTellProgramsTheSame() {
    assertThat(StatusJson.of(status(node("n1", true, 0), node("n2", false, 7.2))))
        .startsWith("{\"nodes\":[{\"name\":\"n1\",\"address\":\"host:1\",\"state\":\"running\"")
        .contains(
            "\"run\":{\"id\":\"a-run\",\"phase\":\"running\",\"learners\":16,\"learnersLive\":4")
        .doesNotContain("NaN");
  }

  @Test
  void shouldNameWaitingResultsAndTheClientsOfTheSlowestAndStalestLearner() {
    ClusterStatus plain = status(node("n1", true, 0));
    List<String> clients = IntStream.range(0, 16).mapToObj(learner -> "clinic " + learner).toList();
    ClusterStatus named =
        new ClusterStatus(
            plain.nodes(),
            List.of(),
            "a-run",
            "RUNNING",
            16,
            1,
            plain.progress(),
            List.of(),
            List.of(),
            "",
            clients,
            false,
            List.of(new ClusterStatus.WaitingRun("earlier", "bob", 75, "updates")),
            List.of(queued("a-run", "alice"), queued("later", "carol")));

    assertThat(StatusText.of(named, "--cluster HOST"))
        .contains("learner 3 (clinic 3): ", "learner 12 (clinic 12): ");
    assertThat(StatusJson.of(named)).contains("\"site\":\"clinic 12\"");
    assertThat(StatusText.of(named, "--cluster n1:7"))
        .contains("results of run earlier of bob: trained for 1:15", "fetch RUN_ID --cluster n1:7")
        .contains("submitted by alice", "1: run later of carol");
    assertThat(StatusJson.of(named))
        .contains(
            "\"waiting\":[{\"id\":\"earlier\",\"owner\":\"bob\",\"seconds\":75.0,\"exit\":\"updates\"}]")
        .contains("\"owner\":\"alice\"", "\"queue\":[{\"id\":\"later\",\"owner\":\"carol\"}]");
    assertThat(StatusText.of(plain, "--cluster HOST")).contains("learner 3: ");
  }

  @Test
  void shouldShowTheLanesOfAnIdleNode() {
    ClusterStatus idle =
        status(new NodeStatus("n1", "host:1", true, "", 0, List.of(), new NodeCapacity(64, 0)));

    assertThat(StatusText.of(idle, "--cluster HOST")).containsPattern("n1 +ready +64");
    assertThat(StatusJson.of(idle)).contains("\"lanes\":64");
  }

  private static ClusterStatus status(NodeStatus... nodes) {
    return new ClusterStatus(
        List.of(nodes),
        List.of(),
        "a-run",
        "RUNNING",
        16,
        1,
        List.of(LiveLineTest.progress(12, 1000, 0)),
        List.of(),
        List.of(new NodeOutages("n1", 1, 1.2)),
        "",
        List.of(),
        false,
        List.of(),
        List.of());
  }

  private static QueuedRun queued(String id, String owner) {
    return new QueuedRun(new RunPart(id, 0), owner, null, false, "", 0);
  }

  private static NodeStatus node(String name, boolean isReachable, double silentSeconds) {
    return new NodeStatus(
        name, "host:1", isReachable, "RUNNING", silentSeconds, List.of(report(name)));
  }

  private static NodeReport report(String node) {
    return NodeReport.builder(
            "a-run",
            node,
            CounterSnapshot.ofLanes(
                12, CounterTotals.none().add(LearnerCounter.UPDATES, 12_000), false),
            new LearnerGauges(4, 4, 0, 1000, 1001, 0, 0, AchievedGossip.NONE))
        .isSteady(true)
        .burnInOver(true)
        .laneBusy(new double[1])
        .build();
  }
}
