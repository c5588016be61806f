package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.api.GroupMember;
import dev.starling.api.GroupOptions;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.ops.Capture;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output while a node leaves its cluster, and the refusal of a group. */
class StopCommandTest {
  private final NodesHere nodes;

  StopCommandTest(@TempDir Path folder) {
    nodes = new NodesHere("stop", folder);
  }

  @Test
  void shouldSayThatANodeHasLeftAndNameThoseThatThereAre() throws Exception {
    try (ClusterNode first = nodes.start("ward-1", List.of());
        ClusterNode second = nodes.start("ward-2", List.of(NodesHere.addressOf(first)))) {
      nodes.await(first, "ward-1", "ward-2");
      Capture unknown = stop(first, "--node", "ward-3");
      assertThat(unknown.exit()).isEqualTo(ExitCode.USAGE);
      assertThat(unknown.err())
          .contains("there is no node 'ward-3'; the nodes are: ward-1, ward-2");

      Capture left = stop(second, "--node", "ward-2");
      assertThat(left.exit()).as(left.err()).isEqualTo(ExitCode.OK);
      assertThat(left.out().lines())
          .containsExactly(
              "starling: asked node ward-2 to leave", "starling: node ward-2 has left");
      assertThat(second.whenEnded().toCompletableFuture().get(60, TimeUnit.SECONDS))
          .isEqualTo(NodeEnd.LEFT);

      assertThat(stop(first, "--node", "ward-1").out())
          .contains("asked node ward-1 to shut down; it is the last node of its cluster");
      assertThat(first.whenEnded().toCompletableFuture().get(60, TimeUnit.SECONDS))
          .isEqualTo(NodeEnd.LEFT);
    }
  }

  @Test
  void shouldRefuseToStopAGroup() {
    GroupOptions options = GroupOptions.of("gpt").bind("127.39.0.1");
    try (GroupMember member = GroupMember.join(FloatBuffer.allocate(1), options)) {
      Capture refused = Capture.of("stop", "--cluster", member.address());

      assertThat(refused.exit()).as(refused.err()).isEqualTo(ExitCode.USAGE);
      assertThat(refused.err()).contains("cannot stop group gpt", "end the training scripts");
      assertThat(refused.out()).isEmpty();
    }
  }

  private Capture stop(ClusterNode by, String option, String name) {
    return Capture.of(
        "stop", option, name, "--cluster", by.address(), "--cluster-name", nodes.cluster());
  }
}
