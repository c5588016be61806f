package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberWaitTest {
  private long bytes;
  private long toleratedNs;
  private final MemberWait wait = new MemberWait(() -> bytes, () -> toleratedNs);

  @ParameterizedTest(name = "{0} MB/s in frames of {1} bytes")
  @CsvSource({"100, 1408, 65536", "1000, 8192, 2097152", "3000, 65536, 2097152"})
  void shouldWakeBeforeTheWindowIsFull(int megabytesPerSecond, int frameBytes, int windowBytes) {
    assertThat(longestParkNs(megabytesPerSecond, frameBytes) * megabytesPerSecond / 1000)
        .isLessThan(windowBytes);
  }

  @ParameterizedTest(name = "{0} MB/s in frames of {1} bytes")
  @CsvSource({"12, 1408", "12, 8192", "125, 65536"})
  void shouldParkForAMillisecondIfTheWindowAllowsIt(int megabytesPerSecond, int frameBytes) {
    assertThat(longestParkNs(megabytesPerSecond, frameBytes)).isEqualTo(1_000_000);
  }

  @Test
  void shouldParkForTheToleratedDelayOnlyWhileItIsTolerated() {
    toleratedNs = 20_000_000;
    assertThat(longestParkNs(1, 8192)).isEqualTo(toleratedNs);
    toleratedNs = 0;
    assertThat(wait.nextParkNs()).isEqualTo(1_000_000);
  }

  /** Returns the longest park under steady traffic, once the first parks have adapted. */
  private long longestParkNs(int megabytesPerSecond, int frameBytes) {
    long longestNs = 0;
    for (int park = 0; park < 50; park++) {
      long parkNs = wait.nextParkNs();
      int frames = (int) Math.max(1, parkNs * megabytesPerSecond / 1000 / frameBytes);
      bytes += (long) frames * frameBytes;
      wait.idle(frames);
      longestNs = park < 10 ? 0 : Math.max(longestNs, parkNs);
    }
    return longestNs;
  }
}
