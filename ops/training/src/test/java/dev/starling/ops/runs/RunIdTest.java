package dev.starling.ops.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class RunIdTest {

  @Test
  void shouldNameTheTimeInUtcAndThePurpose() {
    // 1,795,072,500 s after 1970 began is 07:15:00 UTC on 19 November 2026.
    assertThat(RunId.of(1_795_072_500_050L, (short) 0x9f3c, "seed7"))
        .isEqualTo("20261119-071500-050Z-9f3c-seed7");
  }

  @Test
  void shouldSortByTimeWhateverIsDrawn() {
    assertThat(RunId.of(1_795_072_500_999L, (short) -1, "seed9"))
        .isLessThan(RunId.of(1_795_072_501_000L, (short) 0, "seed1"));
  }

  @Test
  void shouldShowUtcInTheLocalZoneAndAStoredLocalTimeAsItIs() {
    ZoneId tokyo = ZoneId.of("Asia/Tokyo");

    assertThat(RunId.time("20261119-071500-050Z-9f3c-seed7", tokyo))
        .contains(LocalDateTime.parse("2026-11-19T16:15:00.050"));
    assertThat(RunId.time("20261119-071500-seed7", tokyo))
        .contains(LocalDateTime.parse("2026-11-19T07:15:00"));
    assertThat(RunId.time("plants", tokyo)).isEmpty();
    assertThat(RunId.time("20261319-071500-seed7", tokyo)).isEmpty();
  }
}
