package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DriftCorrectionTest {
  private static final int LENGTH = 10;
  private static final int STATISTIC = 4;
  private static final double RATE = 0.1;

  private final DriftCorrection one = new DriftCorrection(LENGTH, new int[] {STATISTIC}, RATE);
  private final DriftCorrection other = new DriftCorrection(LENGTH, new int[] {STATISTIC}, RATE);
  private final ParameterVector x = ParameterVector.allocate(LENGTH);
  private final ParameterVector move = ParameterVector.allocate(LENGTH);

  @AfterEach
  void close() {
    one.close();
    other.close();
    x.close();
    move.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldLetTheCorrectionsOfOppositeMovesCancel(long seed) {
    RandomStream random = RandomStream.named(seed, "moves", 0);
    for (int i = 0; i < 200; i++) {
      int offset = random.nextInt(LENGTH);
      ParameterView slice = slice(1 + random.nextInt(LENGTH - offset));
      double moveRate = 1.0 / (1 + random.nextInt(200));
      double learningRate = RATE * random.nextDouble();
      move.fill((float) random.nextGaussian());
      one.onMove(offset, slice, 1, moveRate, learningRate);
      Kernels.scale(-1, move);
      other.onMove(offset, slice, 1, moveRate, learningRate);
    }

    one.apply(x, 1);
    assertThat(x.get(LENGTH - 1)).isNotZero();
    other.apply(x, 1);
    assertThat(x.toArray()).containsExactly(new float[LENGTH], within(1e-5f));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 500})
  void shouldLearnAConstantDrift(int stepsPerMove) {
    // Each step takes x away from the machines' mean of 0 by the learning rate; a move returns it.
    float uncorrected = (float) (RATE * stepsPerMove);
    for (int round = 0; round < Math.max(100, 5000 / stepsPerMove); round++) {
      x.fill(uncorrected);
      one.apply(x, RATE * stepsPerMove);
      Kernels.multiple(-1, x, move, 0, LENGTH);
      one.onMove(0, slice(LENGTH), 1, 1.0 / stepsPerMove, RATE);
    }

    assertThat(x.get(0) / uncorrected).isBetween(-0.01f, 0.25f);
    assertThat(x.get(STATISTIC)).isEqualTo(uncorrected);
  }

  @Test
  void shouldCorrectOnlyTheParametersThatMovedAndNoStatistic() {
    move.fill(1);

    one.onMove(STATISTIC - 1, slice(3), 1, 0.01, RATE);

    assertThat(one.apply(x, RATE)).isTrue();
    for (int i = 0; i < LENGTH; i++) {
      assertThat(Math.signum(x.get(i))).as("%d", i).isEqualTo(Math.abs(i - STATISTIC) == 1 ? 1 : 0);
    }
  }

  @Test
  void shouldStayFiniteWhenTheLearningRateHasFallenToZero() {
    move.fill(1);
    one.onMove(0, slice(LENGTH), 1, 1, 0);
    one.apply(x, RATE);
    assertThat(x.get(0)).isFinite().isPositive();
  }

  @Test
  void shouldCorrectNothingBeforeTheFirstMoveAndAfterAReset() {
    one.reset();
    assertThat(one.apply(x, RATE)).isFalse();
    move.fill(1);
    one.onMove(0, slice(LENGTH), 1, 0.01, RATE);

    one.reset();

    assertThat(one.apply(x, RATE)).isFalse();
    move.fill(0);
    one.onMove(0, slice(1), 1, 0.01, RATE);
    one.apply(x, RATE);
    assertThat(x.toArray()).containsOnly(0);
  }

  private ParameterView slice(int length) {
    return new ParameterView().wrap(move, 0, length);
  }
}
