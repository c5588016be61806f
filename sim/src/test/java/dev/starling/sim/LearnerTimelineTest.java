package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.RunAssembly;
import dev.starling.timeline.TraceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LearnerTimelineTest {
  private static final double MICROS = 1e6;

  @TempDir Path folder;

  @Test
  void shouldTellEachStepWithoutChangingTheRun() throws IOException {
    RunAssembly assembly = RunAssembly.open(SmallRuns.natural(7, 2, 0.5));
    VirtualOutcome watched;
    Path path = folder.resolve("timeline.json");
    try (TraceFile file = TraceFile.create(path, "virtual time", LearnerTimeline::threadName)) {
      VirtualRunListener listener =
          new VirtualRunListener() {
            @Override
            public void onPlaced(VirtualCluster cluster) {
              LearnerTimeline.follow(cluster, file);
            }
          };
      watched = VirtualRun.run(assembly, VirtualOptions.DEFAULT, listener);
    }

    VirtualOutcome alone =
        VirtualRun.run(assembly, VirtualOptions.DEFAULT, VirtualRunListener.NONE);
    assertThat(watched.traceHash()).isEqualTo(alone.traceHash());
    List<JsonNode> steps = spans(path, "step 1");
    assertThat(steps).hasSize((int) watched.learners().get(1).updates());
    assertThat(steps.stream().mapToDouble(step -> step.get("dur").asDouble()).sum() / MICROS)
        .as("a learner with a natural clock always steps")
        .isBetween(0.45, 0.5);
    assertThat(spans(path, "mix 1 from 0")).isNotEmpty();
    assertThat(spans(path, "send 1 to 0")).isNotEmpty();
  }

  private static List<JsonNode> spans(Path path, String name) throws IOException {
    JsonNode trace = new ObjectMapper().readTree(path.toFile());
    return StreamSupport.stream(trace.get("traceEvents").spliterator(), false)
        .filter(event -> event.get("name").asString().equals(name))
        .toList();
  }
}
