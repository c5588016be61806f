package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The view of learner 0 of four. */
class SharedProgressTest {
  private static final UpdateSettings SETTINGS =
      new UpdateSettings(1, 100, false, UpdatePace.NATURAL).withIsLimitShared(true);

  private final VersionVector versions = new VersionVector(Origins.of(4, 4, 1, 0), 0, 0);
  private final UpdateRateEstimator rates = new UpdateRateEstimator();
  private final SharedProgress progress = new SharedProgress(SETTINGS, versions, rates);

  @Test
  void shouldCountTheFirstVersionOfAnOriginInFull() {
    mix(0, 300, 0, 0);
    assertThat(progress.mean(0)).isEqualTo(300 / 2.0);

    mix(0, 310, 50, 40);
    versions.advanceOwn();
    assertThat(progress.mean(0)).isEqualTo(401 / 4.0);
  }

  @Test
  void shouldKeepTheUpdatesOfAnEarlierIncarnation() {
    mix(0, 100, 100, 100);
    assertThat(progress.mean(0)).isEqualTo(300 / 4.0);

    mix(0, Version.of(1, 8), 100, 100);
    assertThat(progress.mean(0)).isEqualTo(308 / 4.0);
  }

  @Test
  void shouldTakeTheProgressFromTheFirstModelAfterARestartWithoutState() {
    VersionVector empty = new VersionVector(versions.origins(), 0, Version.of(1, 0));
    SharedProgress restarted = new SharedProgress(SETTINGS, empty, rates);
    empty.replace(new long[] {0, Version.of(1, 8), 400, 400});
    restarted.onReplaced();

    // Learner 1 has restarted too, and is assumed to have made 100 updates, like learner 0.
    assertThat(restarted.mean(100)).isEqualTo((100 + 100 + 800) / 4.0);
  }

  @Test
  void shouldStayReachedWhenASlowOriginIsHeardLateAndAfterARestore() {
    mix(0, 150, 150, 0);
    progress.onUpdate(0, 100);
    mix(0, 160, 150, 2);
    progress.onUpdate(0, 100);
    StateBuffer state = new StateBuffer();
    progress.save(state);

    SharedProgress restored = new SharedProgress(SETTINGS, versions, new UpdateRateEstimator());
    restored.restore(state.rewind());

    assertThat(restored.mean(0)).isEqualTo(progress.mean(0)).isEqualTo(312 / 4.0);
    assertThat(restored.isReached()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {20, 70, 140})
  void shouldCountOnFromTheSameSumInAResumedRunWhateverTheAgeOfTheCheckpoint(long saved) {
    mix(0, saved, saved, saved);
    progress.onUpdate(0, 100);
    StateBuffer state = new StateBuffer();
    progress.save(state);
    SharedProgress resumed =
        new SharedProgress(
            SETTINGS.withFirstIncarnation(9).withResumedUpdates(50), versions, rates);
    resumed.restore(state.rewind());
    assertThat(resumed.isReached()).isFalse();

    mix(0, Version.of(9, 4), 140, 140);
    assertThat(resumed.mean(saved)).isEqualTo(51);
    mix(0, Version.of(9, 4), Version.of(9, 6), Version.of(9, 2));
    assertThat(resumed.mean(saved)).isEqualTo(53);
    mix(0, Version.of(9, 8), Version.of(9, 6), Version.of(9, 2));
    assertThat(resumed.mean(saved)).isEqualTo(54);
  }

  @Test
  void shouldCountUpdatesOnceIfTheHostTellsOfThemFirst() {
    mix(0, 40, 40, 40);
    assertThat(progress.mean(0)).isEqualTo(30);

    progress.raiseTo(45);
    assertThat(progress.mean(0)).isEqualTo(45);
    mix(0, 60, 60, 64);
    assertThat(progress.mean(0)).isEqualTo(46);
  }

  @Test
  void shouldCountOnFromTheToldMeanWhenALateOriginIsHeard() {
    mix(0, 60, 60, 0);
    progress.raiseTo((long) progress.mean(0));

    mix(0, 60, 60, 1);
    assertThat(progress.mean(0)).isEqualTo(40);
    mix(0, 62, 61, 2);
    assertThat(progress.mean(0)).isEqualTo(41);
  }

  private void mix(long... received) {
    versions.raise(received);
    rates.onMixed(versions);
  }
}
