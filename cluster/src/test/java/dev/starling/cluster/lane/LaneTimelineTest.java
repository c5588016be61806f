package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.TestRun;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Span;
import dev.starling.timeline.Timeline;
import dev.starling.timeline.TraceFile;
import dev.starling.timeline.TraceQueue;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LaneTimelineTest {
  private static final RunDescription.Clock PACED = TestRun.paced(50);

  @TempDir Path folder;

  @Test
  void shouldSayWhatEachLaneDidAtEachMomentAndNotTwoThingsAtOnce() throws Exception {
    Path path = folder.resolve("timeline.json");
    try (TraceQueue queue =
            TraceQueue.start(TraceFile.create(path, "node", lane -> "lane " + lane));
        LaneRig rig = new LaneRig(2, LaneRig.describe(4, PACED, 100), queue)) {
      rig.begin();
      rig.awaitOnEachLane(LearnerCounter.PUSHES_MIXED, 20);
      rig.awaitMore(LaneCounter.IDLE_NS, 1);
      rig.stopClocks();
      LaneRig.await(rig.lanes.all().get(0).score(rig.run.assembly().data().validation(), () -> {}));
    }

    Map<Integer, Double> doneUntil = new HashMap<>();
    Set<String> done = new HashSet<>();
    for (JsonNode span : spans(path)) {
      int lane = span.get("tid").asInt() - 1;
      assertThat(span.get("ts").asDouble())
          .as("%s", span)
          // A double of microseconds since the machine began is no more exact.
          .isGreaterThan(doneUntil.getOrDefault(lane, 0.0) - 0.01);
      doneUntil.put(lane, span.get("ts").asDouble() + span.get("dur").asDouble());
      done.add(span.get("name").asString().replaceAll(" .*", "") + " on " + lane);
      if (span.has("args")) {
        assertThat(span.at("/args/learner").asInt() % 2).as("%s", span).isEqualTo(lane);
      }
    }
    assertThat(done)
        .contains("step on 0", "step on 1", "mix on 0", "mix on 1", "send on 0", "send on 1")
        .contains("wait on 0", "evaluate on 0")
        .doesNotContain("evaluate on 1");
  }

  /** Later it would be among what the next run did. */
  @Test
  void shouldTellOfTheLastEvaluationAsSoonAsItIsMade() throws Exception {
    Queue<Long> told = new ConcurrentLinkedQueue<>();
    Timeline noting =
        new Timeline() {
          @Override
          public void begin(long run) {}

          @Override
          public void add(int lane, long what, long fromNs, long untilNs) {
            told.add(what);
          }
        };
    try (LaneRig rig = new LaneRig(1, LaneRig.describe(2, PACED, 100), noting)) {
      rig.begin();
      rig.stopClocks();
      LaneRig.await(rig.lanes.all().get(0).score(rig.run.assembly().data().validation(), () -> {}));
      assertThat(told)
          .contains(
              Span.of(Occupation.EVALUATE, 0, Span.NOBODY),
              Span.of(Occupation.EVALUATE, 1, Span.NOBODY));
    }
  }

  private static List<JsonNode> spans(Path path) throws Exception {
    JsonNode trace = new ObjectMapper().readTree(path.toFile());
    assertThat(trace.at("/otherData/left_out").asLong()).isZero();
    return StreamSupport.stream(trace.get("traceEvents").spliterator(), false)
        .filter(event -> event.get("ph").asString().equals("X"))
        .sorted(Comparator.comparingDouble(event -> event.get("ts").asDouble()))
        .toList();
  }
}
