package dev.starling.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class TraceFileTest {
  private static final int STRETCH = 200;
  private static final long STEP = Span.of(Occupation.STEP, 12, Span.NOBODY);
  private static final long MIX = Span.of(Occupation.MIX, 12, 5);

  @TempDir Path folder;

  @Test
  void shouldKeepNamesAsText() throws IOException {
    String name = "ward \"3\"\\\n<script>";
    try (TraceFile file = TraceFile.create(path(), name, lane -> name + lane)) {
      file.add(0, STEP, 1_234_567, 1_300_000);
    }

    assertThat(events("M")).extracting(event -> event.at("/args/name").asString()).contains(name);
    assertThat(events("M"))
        .extracting(event -> event.at("/args/name").asString())
        .contains(name + 0);
  }

  @Test
  void shouldGiveMicroseconds() throws IOException {
    try (TraceFile file = TraceFile.create(path(), "node", lane -> "lane")) {
      file.add(0, MIX, 1_234_567, 1_300_007);
    }

    JsonNode mix = events("X").get(0);
    assertThat(mix.get("name").asString()).isEqualTo("mix 12 from 5");
    assertThat(mix.get("ts").asDouble()).isEqualTo(1_234.567);
    assertThat(mix.get("dur").asDouble()).isEqualTo(65.44);
  }

  @Test
  void shouldBeWholeWheneverTheProcessStops() throws IOException {
    TraceFile file = TraceFile.create(path(), "node", lane -> "lane " + lane);
    assertThat(events("X")).isEmpty();
    for (int i = 0; i < 20; i++) {
      file.add(i % 2, STEP, i * 1_000L, i * 1_000L + 900);
      file.flush();
      assertThat(events("X")).hasSize(i + 1);
    }

    file.begin(2);
    assertThat(events("X")).isEmpty();
    file.close();
  }

  @Test
  void shouldShowTheBeginningAndStretchesOfALongRun() throws IOException {
    int perSecond = 2_000;
    int all = 30 * perSecond;
    TraceFile file = TraceFile.create(path(), "node", lane -> "lane", STRETCH);
    for (int i = 0; i < all; i++) {
      long ns = i * TraceFile.LEAST_PAUSE_NS / perSecond;
      file.add(0, STEP, ns, ns + 10);
    }
    file.close();

    // Five seconds, and a stretch at 5, 6.25, 7.8, 9.8, 12.2, 15.3, 19.1, 23.8 and 29.8 s.
    assertThat(file.spans()).isEqualTo(5 * perSecond + 9 * STRETCH);
    assertThat(file.leftOut()).isEqualTo(all - file.spans());
    List<JsonNode> gaps =
        events("X").stream().filter(e -> e.get("name").asString().equals("left out")).toList();
    assertThat(gaps).hasSize(9);
    assertThat(gaps.get(0).at("/args/spans").asInt()).isEqualTo(5 * perSecond / 4 - STRETCH);
  }

  @Test
  void shouldHandOnWhatLanesSay() throws IOException {
    TraceFile file = TraceFile.create(path(), "node", lane -> "lane " + lane);
    try (TraceQueue queue = TraceQueue.start(file)) {
      queue.begin(1);
      queue.add(0, STEP, 0, 10);
      queue.begin(2);
      queue.add(0, STEP, 20, 30);
      queue.begin(2);
      queue.add(1, MIX, 20, 30);
    }

    assertThat(events("X"))
        .extracting(event -> event.get("name").asString())
        .containsExactly("step 12", "mix 12 from 5");
  }

  @Test
  void shouldBecomeOneWithThatOfAnotherProcess() throws IOException {
    List<Path> parts = List.of(folder.resolve("a"), folder.resolve("never"), folder.resolve("b"));
    for (Path part : List.of(parts.get(0), parts.get(2))) {
      try (TraceFile file = TraceFile.create(part, "node " + part.getFileName(), lane -> "lane")) {
        file.add(0, STEP, 0, 10);
      }
    }
    JoinedTraces.join(parts, path());

    assertThat(events("X")).hasSize(2);
    assertThat(events("M"))
        .extracting(event -> event.at("/args/name").asString())
        .contains("node a", "node b");
    assertThat(folder).isDirectoryNotContaining(file -> !file.equals(path()));
  }

  private Path path() {
    return folder.resolve("timeline.json");
  }

  private List<JsonNode> events(String phase) throws IOException {
    JsonNode trace = new ObjectMapper().readTree(path().toFile());
    return StreamSupport.stream(trace.get("traceEvents").spliterator(), false)
        .filter(event -> event.get("ph").asString().equals(phase))
        .toList();
  }
}
