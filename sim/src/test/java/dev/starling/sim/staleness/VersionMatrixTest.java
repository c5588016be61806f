package dev.starling.sim.staleness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.version.Origins;
import org.junit.jupiter.api.Test;

class VersionMatrixTest {

  @Test
  void shouldRelayWhatAPushCarries() {
    ReadableVersions matrix = new ReadableVersions(Origins.of(3, 3, 3, 1));
    matrix.update(0);
    matrix.update(0);
    matrix.push(0, 1);
    matrix.update(0);
    matrix.push(1, 2);
    assertThat(matrix.version(2, 0)).isEqualTo(2);
    assertThat(matrix.staleness(0, 2)).isEqualTo(1);
    assertThat(matrix.staleness(0, 0)).isZero();
    assertThat(matrix.meanStaleness()).isEqualTo(2.0 / 6);
  }

  @Test
  void shouldGiveBothWhatEitherHasInAnExchange() {
    ReadableVersions matrix = new ReadableVersions(Origins.of(3, 3, 3, 1));
    matrix.update(0);
    matrix.update(1);
    matrix.exchange(0, 1);
    assertThat(matrix.version(0, 1)).isEqualTo(1);
    assertThat(matrix.version(1, 0)).isEqualTo(1);
    assertThat(matrix.staleness(0, 2)).isEqualTo(1);
  }

  @Test
  void shouldMoveOneOriginAloneWhenAskedTo() {
    ReadableVersions matrix = new ReadableVersions(Origins.of(3, 3, 3, 1));
    matrix.update(0);
    matrix.update(1);
    matrix.push(0, 1);
    matrix.push(1, 2, 0);
    assertThat(matrix.version(2, 0)).isEqualTo(1);
    assertThat(matrix.version(2, 1)).isZero();
  }

  @Test
  void shouldLeaveOutOriginsThatNobodyFollows() {
    Origins origins = Origins.of(50, 2, 2, 3);
    ReadableVersions matrix = new ReadableVersions(origins);
    int tracked = origins.learnerAt(0);
    int other = tracked == 0 ? origins.learnerAt(1) == 1 ? 2 : 1 : 0;
    matrix.update(other);
    matrix.update(tracked);
    matrix.push(tracked, other);
    assertThat(matrix.staleness(tracked, other)).isZero();
    assertThatThrownBy(() -> matrix.staleness(other, tracked))
        .hasMessageContaining("learner " + other);
  }

  @Test
  void shouldDateWhatItHoldsByWhenItLeftItsOrigin() {
    ReadableVersions matrix = new ReadableVersions(Origins.of(3, 3, 3, 1), true);
    PackedRows captured = matrix.rows().alike(1);
    matrix.update(0);
    matrix.stamp(0, 17);
    captured.copy(0, matrix.rows(), 0);
    matrix.stamp(0, 40);
    matrix.rows().raise(2, captured, 0);
    assertThat(matrix.rows().get(2, matrix.columns())).isEqualTo(17);
    matrix.captureOwn(2, captured, 0);
    int[] counts = new int[matrix.width()];
    captured.read(0, counts);
    assertThat(counts).containsOnly(0);
  }
}
