package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Two nodes with their own tables. Only node {@code b} has the wards c and d. */
@Tag("system")
@Tag("concurrent")
class LocalTabularEndToEndTest {
  @TempDir private static Path folder;
  private static NodesHere nodes;
  private static ClusterNode first;
  private static ClusterNode second;
  private static Capture trained;

  @BeforeAll
  static void train() throws IOException {
    nodes = new NodesHere("local-tabular", folder);
    first = start("a", "ab", List.of());
    second = start("b", "cd", List.of(NodesHere.addressOf(first)));
    write(folder.resolve("held-out.csv"), "ab", 900);
    write(folder.resolve("like-b.csv"), "cd", 500);
    nodes.await(first, "a", "b");
    trained = train("first", "--model", "tabular:16");
  }

  @AfterAll
  static void stopCluster() {
    second.close();
    first.close();
  }

  @Test
  void shouldLearnTheCategoriesThatOnlyOneNodeHas() throws IOException {
    assertThat(trained.out()).contains("2 learners train on their nodes' local data");
    assertThat(trained.err()).doesNotContain("treats as unknown");
    assertThat(folder.resolve("first/model.onnx")).isRegularFile();
    // Without the ward, the best accuracy is about a half.
    assertThat(accuracyOnRowsLikeB("first")).isGreaterThan(0.9);
  }

  @Test
  void shouldKeepItsEmbeddingsWhenContinued() throws IOException {
    train("second", "--from", path("first"), "--updates", "5", "--seed", "2");

    assertThat(folder.resolve("second/model.json"))
        .hasSameBinaryContentAs(folder.resolve("first/model.json"));
    assertThat(accuracyOnRowsLikeB("second")).isGreaterThan(0.9);
  }

  @Test
  void shouldNameTheNodeAndTheColumnWithAnotherModel() {
    assertThat(train("linear", "--learners", "2", "--updates", "5", "--seed", "3").err())
        .contains("warning: node b has categories", "column 'ward' (1,500 rows)")
        .doesNotContain("node a has");
  }

  @Test
  void shouldResumeWithItsCategoriesAlthoughANodeHasGainedOne() throws IOException {
    train(
        "stopped",
        "--model=tabular:16",
        "--updates=300",
        "--seed=4",
        "--set=clock.kind=paced",
        "--set=clock.update-rate=100",
        "--set=checkpoint.interval=100ms",
        "--set=checkpoint.dir=" + path("checkpoints"));
    String model = Files.readString(folder.resolve("stopped/model.json"));
    // A submitter that died leaves no results, and the next run takes the cluster's.
    Files.delete(folder.resolve("stopped/summary.json"));
    Files.delete(folder.resolve("stopped/model.npy"));
    train("next", "--learners", "2", "--updates", "5", "--seed", "5");
    write(folder.resolve("b/own.csv"), "cde", 1500);
    try {
      assertThat(onCluster("--resume", path("stopped")).err())
          .contains("2 of 2 learners from their checkpoints");
    } finally {
      write(folder.resolve("b/own.csv"), "cd", 1500);
    }

    assertThat(folder.resolve("stopped/model.json")).hasContent(model);
    assertThat(accuracyOnRowsLikeB("stopped")).isGreaterThan(0.9);
  }

  private static double accuracyOnRowsLikeB(String run) throws IOException {
    Capture scores =
        Capture.of("evaluate", path(run), "--data", path("like-b.csv"), "--format", "json");
    assertThat(scores.exit()).as(scores.err()).isEqualTo(ExitCode.OK);
    return new ObjectMapper().readTree(scores.out()).get("accuracy").asDouble();
  }

  private static Capture train(String out, String... options) {
    Stream<String> fixed =
        Stream.of(
            "--placement=local",
            "--data=" + path("held-out.csv"),
            "--set=output.report=false",
            "--out=" + path(out));
    return onCluster(Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }

  private static Capture onCluster(String... options) {
    Stream<String> fixed =
        Stream.of("train", "--cluster", first.address(), "--cluster-name", nodes.cluster());
    Capture run = Capture.of(Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run;
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }

  private static ClusterNode start(String name, String wards, List<HostPort> joins)
      throws IOException {
    Path data = Files.createDirectory(folder.resolve(name));
    write(data.resolve("own.csv"), wards, 1500);
    return ClusterNode.start(
        NodeSettings.builder(nodes.cluster(), name, "127.0.0.1")
            .data(Optional.of(data))
            .aeronDirectory(folder)
            .joins(joins)
            .build(),
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  private static void write(Path file, String wards, int rows) throws IOException {
    RandomStream random = RandomStream.named(1, wards, rows);
    StringBuilder text = new StringBuilder("x,ward,ill\n");
    for (int row = 0; row < rows; row++) {
      double x = random.nextGaussian();
      int ward = random.nextInt(wards.length());
      text.append(
          x + "," + wards.charAt(ward) + (x + (ward == 0 ? 2 : -2) > 0 ? ",yes\n" : ",no\n"));
    }
    Files.writeString(file, text);
  }
}
