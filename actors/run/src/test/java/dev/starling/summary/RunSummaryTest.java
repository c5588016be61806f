package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.measure.NodeLink;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RunSummaryTest {
  @Test
  void shouldReadBackWhatItWrote() {
    for (RunSummary summary : List.of(SampleSummary.whole(), full())) {
      assertThat(SummaryJson.read(SummaryJson.write(summary))).isEqualTo(summary);
      assertThat(summary.toBuilder().build()).isEqualTo(summary);
    }
  }

  @Test
  void shouldKeepTheKeysThatAShortRunInRealTimeCouldNotMeasure() {
    RunSummary summary =
        full().toBuilder()
            .memory(MemorySummary.of(new NodeMemory(0, 400, 800), 4))
            .updates(
                new UpdateSummary(
                    1,
                    1.0,
                    null,
                    null,
                    null,
                    new LaggingLearner(2, null, 9, 9, "chance", null, null),
                    null))
            .staleness(
                new MeasuredStaleness(
                    2.0, null, null, null, null, null, null, null, null, 1.0, 0.1, 2.0, true, 0L,
                    null, null, null))
            .build();

    JsonNode json = SummaryJson.tree(summary);

    assertThat(
            List.of(
                "/memory/heapBytesPerLearner",
                "/updates/slowest/staleness",
                "/updates/slowest/symptom",
                "/staleness/worstHolder",
                "/staleness/stalest/share",
                "/staleness/age/mean"))
        .allMatch(key -> json.at(key).isNull());
    assertThat(names(json.get("staleness"))).doesNotContain("law", "target");
    assertThat(SummaryJson.read(SummaryJson.write(summary))).isEqualTo(summary);
  }

  @Test
  void shouldWriteTheDocumentedKeysInTheirOrder() throws Exception {
    JsonNode json = new JsonMapper().readTree(SummaryJson.write(full()));

    assertThat(names(json))
        .containsExactly(
            "run",
            "problems",
            "target",
            "accuracy",
            "loss",
            "rmse",
            "r2",
            "classes",
            "consensus",
            "bounds",
            "updates",
            "gossip",
            "staleness",
            "settling",
            "divergence",
            "memory",
            "churn",
            "lanes",
            "checkpoints",
            "resumed",
            "departures",
            "arrivals",
            "returns",
            "outages",
            "transport",
            "unlisted");
    assertThat(names(json.get("transport")))
        .containsExactly("tcpLinks", "udpLinks", "sharedMemoryLinks", "links");
    assertThat(names(json.get("transport").get("links").get(0)))
        .containsExactly(
            "from",
            "to",
            "transport",
            "roundTripMs",
            "state",
            "silences",
            "silentSeconds",
            "silentUntilSeconds");
    assertThat(names(json.get("unlisted"))).containsExactly("departures", "arrivals", "outages");
    assertThat(names(json.get("outages").get(0))).containsExactly("node", "count", "seconds");
    assertThat(names(json.get("returns")))
        .containsExactly(
            "live",
            "missing",
            "fromCheckpoint",
            "handedOver",
            "fromPush",
            "fresh",
            "slowestSeconds",
            "worstAccuracyChange",
            "learners");
    assertThat(names(json.get("returns").get("learners").get(0)))
        .containsExactly(
            "learner",
            "cause",
            "from",
            "to",
            "atSeconds",
            "secondsToLive",
            "incarnationBefore",
            "updatesBefore",
            "incarnationAfter",
            "updatesAfter",
            "origin",
            "giver",
            "accuracyBefore",
            "accuracyAgeSeconds",
            "accuracyAfter");
    assertThat(names(json.get("run")))
        .containsExactly(
            "id",
            "seed",
            "version",
            "host",
            "learners",
            "nodes",
            "seconds",
            "updatesPerLearner",
            "exit",
            "data",
            "model",
            "split",
            "clock",
            "algorithm",
            "topology");
    assertThat(names(json.get("accuracy")))
        .containsExactly("min", "median", "max", "mean", "worstSecondsTo80");
    assertThat(names(json.get("loss"))).containsExactly("min", "median", "max");
    assertThat(names(json.get("problems").get(0))).containsExactly("what", "cause", "remedy");
    assertThat(names(json.get("rmse"))).containsExactly("min", "median", "max");
    assertThat(names(json.get("r2"))).containsExactly("min", "median", "max");
    assertThat(names(json.get("classes")))
        .containsExactly("largest", "largestShare", "balancedAccuracy", "rows");
    assertThat(names(json.get("classes").get("rows").get(0)))
        .containsExactly("name", "samples", "recall", "precision");
    assertThat(names(json.get("divergence"))).containsExactly("learners", "times", "which");
    assertThat(names(json.get("divergence").get("which").get(0)))
        .containsExactly("learner", "node");
    assertThat(names(json.get("consensus"))).containsExactly("rms");
    assertThat(names(json.get("bounds"))).containsExactly("centralised", "isolated", "measure");
    assertThat(names(json.get("bounds").get("isolated"))).containsExactly("min", "median", "max");
    assertThat(names(json.get("updates")))
        .containsExactly("total", "rate", "configuredRate", "lateMsP99", "lateMs", "slowest");
    assertThat(names(json.get("updates").get("slowest")))
        .containsExactly(
            "learner", "staleness", "updates", "medianUpdates", "cause", "symptom", "share");
    assertThat(names(json.get("gossip")))
        .containsExactly(
            "rate",
            "configuredRate",
            "required",
            "sent",
            "mixed",
            "partial",
            "lost",
            "busy",
            "dropped",
            "bytes",
            "lateMs",
            "clamp");
    assertThat(names(json.get("gossip").get("clamp")))
        .containsExactly("share", "carriedRate", "predictedStaleness");
    assertThat(names(json.get("staleness")))
        .containsExactly(
            "mean",
            "se",
            "p50",
            "p99",
            "max",
            "worstHolder",
            "law",
            "lawIsBound",
            "target",
            "coverage",
            "windowSeconds",
            "local",
            "tooShort",
            "neverHeard",
            "age",
            "stalest",
            "steps");
    assertThat(names(json.get("staleness").get("age")))
        .containsExactly("mean", "atOrigin", "travelled", "law", "p50", "p99", "max", "resolution");
  }

  @Test
  void shouldLeaveOutWhatMakesNoSense() throws Exception {
    RunSummary alone = RunSummary.builder(SampleSummary.whole().run()).build();

    assertThat(names(new JsonMapper().readTree(SummaryJson.write(alone)))).containsExactly("run");
    assertThat(SummaryJson.read(SummaryJson.write(alone))).isEqualTo(alone);
  }

  @Test
  void shouldLeaveOutNumbersThatAreNotFinite() {
    ConsensusSummary diverged = new ConsensusSummary(Double.NaN);
    UpdateSummary updates =
        new UpdateSummary(1, Double.POSITIVE_INFINITY, null, null, null, null, null);

    assertThat(diverged.rms()).isNull();
    assertThat(updates.rate()).isNull();
  }

  @Test
  void shouldSayNothingAboutABoundWithoutALaw() {
    MeasuredStaleness ring =
        new MeasuredStaleness(
            2.0, null, null, null, null, null, null, false, null, 1.0, 9.0, 2.0, false, null, null,
            null, null);

    assertThat(ring.lawIsBound()).isNull();
    assertThat(ring.tooShort()).isNull();
  }

  @Test
  void shouldPassOverKeysOfALaterVersion() {
    String later =
        SummaryJson.write(SampleSummary.whole()).replace("\"seed\"", "\"mood\" : 3, \"seed\"");

    assertThat(SummaryJson.read(later)).isEqualTo(SampleSummary.whole());
  }

  @Test
  void shouldSayWhereATextStopsBeingASummary() {
    String json = SummaryJson.write(SampleSummary.whole());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SummaryJson.read(json.substring(0, json.length() / 2)))
        .withMessageContaining("not a run summary")
        .withMessageContaining("at line");
    assertThatIllegalArgumentException().isThrownBy(() -> SummaryJson.read("null"));
    assertThatIllegalArgumentException().isThrownBy(() -> SummaryJson.read("{}"));
  }

  @Test
  void shouldTakeTheSpreadOverFiniteValuesOnly() {
    assertThat(Spread.of(new double[] {4, Double.NaN, 1, 3, 2})).isEqualTo(new Spread(1, 2.5, 4));
    assertThat(Spread.of(new double[] {5})).isEqualTo(new Spread(5, 5, 5));
    assertThat(Spread.of(new double[] {Double.NaN})).isNull();
    assertThatIllegalArgumentException().isThrownBy(() -> new Spread(2, 1, 3));
  }

  /** A summary with every key there is. */
  private static RunSummary full() {
    LatenessMillis late = new LatenessMillis(0.1, 0.4, 2);
    LaggingLearner last = new LaggingLearner(3, 1.9, 90, 100, "link", "unsent-pushes", 0.31);
    return SampleSummary.whole().toBuilder()
        .problems(List.of(new Problem("no better than guessing", "few", "more")))
        .target("price")
        .rmse(new Spread(10, 11, 12))
        .r2(new Spread(-0.1, 0.8, 0.9))
        .classes(new ClassesSummary("dog", 0.6, 0.75, List.of(new ClassScore("cat", 4, 0.5, 1.0))))
        .updates(new UpdateSummary(1, 1.0, 1.0, 1.0, late, last, null))
        .gossip(
            new GossipSummary(
                1.0,
                1.0,
                1.0,
                1,
                1,
                1,
                1,
                1,
                Map.of("moved", 2L),
                1,
                late,
                new Clamp(1, 1.0, 1.0),
                null,
                null))
        .staleness(
            new MeasuredStaleness(
                1.0,
                0.1,
                1.0,
                4.0,
                9.0,
                3.0,
                1.0,
                true,
                1.0,
                1.0,
                20.0,
                1.0,
                true,
                7L,
                new InformationAge(9.0, 4.0, 5.0, 5.1, 8.0, 30.0, 44.0, 1),
                last,
                1.0))
        .settling(new Settling(2, 0.1, List.of(new Settling.Change(10, "1 leave", 0.0, 0.2, 0))))
        .divergence(new DivergenceSummary(3, 17, List.of(new DivergenceSummary.Diverged(4, "a:1"))))
        .memory(new MemorySummary(1e6, 2e6, 3e6, 16_000_000, 32_000_000, 48_000_000))
        .churn(new ChurnSummary(3, 1, 1, 1, 40))
        .lanes(new LaneShares(2, 0.4, 0.25, 0.2, 0.05, 0.1))
        .checkpoints(new CheckpointSummary(12, 5e5, 80.0, 0, 0))
        .resumed(new ResumeSummary(1, 12.5, 15, 1, 8))
        .departures(
            List.of(
                new NodeDeparture("b", "lost", 9.0, 1.0, 3.0, 0.2, 8, 0, 7, 1, ""),
                new NodeDeparture(
                    "c", "left", 9.0, Double.NaN, Double.NaN, Double.NaN, 0, 0, 0, 0, "")))
        .arrivals(List.of(new NodeArrival("d", 20.0, 1.5, 2, 14.5)))
        .returns(ReturnsSummary.of(List.of(SampleSummary.returned(3, 0.81)), 0, 1))
        .outages(List.of(new NodeOutages("c", 2, 3.4)))
        .transport(
            TransportSummary.of(
                List.of(new NodeLink("a", "b", NodeLink.UDP, 0.3, NodeLink.OK, 1, 3.5, 12.0))))
        .unlisted(new UnlistedEvents(2, 1, 0))
        .build();
  }

  private static List<String> names(JsonNode node) {
    List<String> names = new ArrayList<>();
    node.propertyNames().forEach(names::add);
    return names;
  }
}
