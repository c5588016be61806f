package dev.starling.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowNodesTest {
  /** A node is written as lanes x speed. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a tenth of a core, 1x10 1x1 1x10, 16, 1x1",
    "two slow ones, 1x1 1x20 1x2 1x20, 16, 1x2 1x1",
    "one learner, 1x1 1x10, 1, 1x1",
    "a third is not slow, 1x3 1x3 1x3 1x1, 12, ''",
    "few lanes are not slow, 16x1 1x1, 32, ''",
    "slow lanes but many, 1x10 8x1, 16, ''",
    "slow nodes but many, 1x6 1x1 1x1 1x1, 16, ''",
    "one was not measured, 1x10 1x10 1x0, 16, ''",
    "a node alone, 1x1, 16, ''"
  })
  void shouldSpareOnlyNodesThatWouldHoldAllUp(
      String what, String nodes, int learners, String spared) {
    List<SlowNodes.Node> all = Stream.of(nodes.split(" ", -1)).map(SlowNodesTest::node).toList();
    assertThat(
            String.join(
                " ",
                SlowNodes.among(all, learners, false).stream()
                    .map(SlowNodes.Node::address)
                    .toList()))
        .as(what)
        .isEqualTo(spared);
  }

  @Test
  void shouldCountTheLanesOfAllNodesIfLearnersAreSpread() {
    List<SlowNodes.Node> all = List.of(node("2x10"), node("16x10"), node("16x1"));

    assertThat(SlowNodes.among(all, 34, true)).containsExactly(node("16x1"));
    assertThat(SlowNodes.among(all, 34, false)).isEmpty();
  }

  private static SlowNodes.Node node(String text) {
    String[] parts = text.split("x", -1);
    return new SlowNodes.Node(text, Integer.parseInt(parts[0]), Double.parseDouble(parts[1]));
  }
}
