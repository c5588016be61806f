package dev.starling.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionTableTest {
  private static final int WIDE = 100;

  @Test
  void shouldCountTheClassesOfEachLearner() {
    Target pets = Target.ofClasses("pet", List.of("cat", "golden retriever", "%d\t犬"));

    assertThat(table(pets, WIDE, new float[] {0, 1, 1, 2, 2}, new int[][] {{0, 3, 4}, {1, 2}}))
        .isEqualTo(
            """
            learner samples   cat golden retriever %d�犬
                  0       3     1                0     2
                  1       2     0                2     0\
            """);
  }

  @Test
  void shouldCutLongNamesToFitTheLine() {
    Target pets = Target.ofClasses("", List.of("golden retriever", "cat", "hippopotamus"));
    float[] targets = {0, 1, 2};

    assertThat(table(pets, 41, targets, new int[][] {{0, 1, 2}}))
        .isEqualTo(
            """
            learner samples golden r…   cat hippopot…
                  0       3         1     1         1\
            """);
    assertThat(table(pets, 1, targets, new int[][] {{0, 1, 2}}).lines().findFirst())
        .hasValue("learner samples gold…   cat hipp…");
  }

  @Test
  void shouldCallClassesWithoutANameByTheirNumbers() {
    assertThat(table(Target.unnamed(2), WIDE, new float[] {0, 1}, new int[][] {{0, 1}}))
        .startsWith("learner samples     0     1\n");
  }

  @Test
  void shouldShowTheRangeOfRegressionTargetsInTheirUnit() {
    Target price = Target.ofNumber("price", new Scale(100, 20));

    assertThat(table(price, WIDE, new float[] {-0.5f, 1, 2}, new int[][] {{0, 1}, {2}}))
        .isEqualTo(
            """
            learner samples        min       mean        max
                  0       2      90.00      105.0      120.0
                  1       1      140.0      140.0      140.0\
            """);
  }

  @Test
  void shouldSummariseManyClasses() {
    assertThat(
            table(
                Target.unnamed(26), WIDE, new float[] {0, 25, 25, 25}, new int[][] {{0, 1, 2, 3}}))
        .isEqualTo(
            """
            learner samples classes largest
                  0       4       2     75% 25\
            """);
  }

  @Test
  void shouldStopAfterThirtyTwoLearners() {
    int[][] rows = new int[40][];
    for (int learner = 0; learner < 40; learner++) {
      rows[learner] = new int[] {learner};
    }

    assertThat(table(Target.unnamed(2), WIDE, new float[40], rows))
        .hasLineCount(34)
        .endsWith("\n… and 8 more learners");
  }

  private static String table(Target target, int columns, float[] targets, int[][] rows) {
    DataSet train =
        new DataSet("d", 1, target.classes().size(), new float[targets.length], targets);
    return new Partitions(train, 0, rows).toTable(target, columns);
  }
}
