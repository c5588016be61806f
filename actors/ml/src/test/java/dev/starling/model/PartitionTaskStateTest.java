package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSet;
import dev.starling.learning.StateBuffer;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PartitionTaskStateTest {
  private static final int[] ROWS = {3, 5, 7, 9, 11, 13, 15};

  private final float[] targets = new float[20];
  private final DataSet data = new DataSet("rows", 1, 0, new float[20], targets);
  private final FakeModel model = new FakeModel(1, false);
  private final ParameterVector theta = ParameterVector.allocate(1);
  private final ParameterVector gradient = ParameterVector.allocate(1);
  private final Batch batch = Batch.allocate(8, 1);

  PartitionTaskStateTest() {
    for (int row = 0; row < targets.length; row++) {
      targets[row] = row;
    }
  }

  @AfterEach
  void closeMemory() {
    theta.close();
    gradient.close();
    batch.close();
  }

  @Test
  void shouldGoOnInTheMiddleOfAnEpoch() {
    RandomStream order = RandomStream.named(1, "order", 0);
    PartitionTask task = task(ROWS);
    run(task, order, 4);
    StateBuffer state = new StateBuffer();
    task.save(state);
    long stream = order.state();
    model.batches.clear();
    run(task, order, 10);
    List<List<Float>> straight = List.copyOf(model.batches);

    PartitionTask fresh = task(ROWS);
    fresh.restore(state.rewind());
    model.batches.clear();
    run(fresh, RandomStream.restored(stream), 10);
    assertThat(model.batches).isEqualTo(straight);
  }

  @Test
  void shouldTakeOtherRowsInEachEpochAlsoAfterARestore() {
    RandomStream order = RandomStream.named(1, "order", 0);
    int[] rows = {3, 7, 18};
    PartitionTask task = task(rows).repartitionedEachEpoch();
    run(task, order, 2);
    StateBuffer state = new StateBuffer();
    task.save(state);
    PartitionTask fresh = task(rows).repartitionedEachEpoch();
    fresh.restore(state.rewind());
    run(fresh, order, 1);

    assertThat(model.batches.stream().map(Set::copyOf))
        .containsExactly(Set.of(4f, 8f, 19f), Set.of(5f, 9f, 0f), Set.of(6f, 10f, 1f));
  }

  @Test
  void shouldKeepTheLowerDecayOfAWellFittedRegressionAfterARestore() {
    try (Model linear = Models.parse("linear").create(1, 0, 8);
        ParameterVector line = ParameterVector.allocate(2);
        ParameterVector slopes = ParameterVector.allocate(2)) {
      DataSet exact = new DataSet("exact", 1, 0, targets, targets);
      line.set(0, 1);
      PartitionTask task =
          new PartitionTask(exact, ROWS, linear, slopes, batch, 3).regularizedByNoise();
      RandomStream order = RandomStream.named(1, "order", 0);
      for (int i = 0; i < 200; i++) {
        task.nextBatch(line, order);
      }
      StateBuffer state = new StateBuffer();
      task.save(state);
      PartitionTask fresh =
          new PartitionTask(exact, ROWS, linear, slopes, batch, 3).regularizedByNoise();
      assertThat(fresh.decayFactor()).isEqualTo(1);
      fresh.restore(state.rewind());
      assertThat(fresh.decayFactor()).isEqualTo(task.decayFactor()).isLessThan(0.1);
    }
  }

  @Test
  void shouldKeepItsOwnPartOfAModelThatIsRestored() {
    PartitionTask task = task(ROWS);
    theta.set(0, 2);
    task.onRestored(theta);
    theta.set(0, 3);
    task.putBackOwn(theta);
    assertThat(theta.get(0)).isEqualTo(2);

    task.onReplaced();
    theta.set(0, 3);
    task.putBackOwn(theta);
    assertThat(theta.get(0)).isEqualTo(3);
  }

  @Test
  void shouldRefuseAnotherPartition() {
    StateBuffer state = new StateBuffer();
    task(new int[] {3, 5, 7, 9, 11, 13, 16}).save(state);
    assertThatThrownBy(() -> task(ROWS).restore(state.rewind()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the saved state belongs to another partition of rows");
    StateBuffer shorter = new StateBuffer();
    task(new int[] {3}).save(shorter);
    assertThatThrownBy(() -> task(ROWS).restore(shorter.rewind()))
        .hasMessageContaining("of 1 samples, the partition has 7");
  }

  private PartitionTask task(int[] rows) {
    return new PartitionTask(data, rows, model, gradient, batch, 3);
  }

  private void run(PartitionTask task, RandomStream order, int batches) {
    for (int i = 0; i < batches; i++) {
      task.nextBatch(theta, order);
    }
  }
}
