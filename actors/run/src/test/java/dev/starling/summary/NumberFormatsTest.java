package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NumberFormatsTest {

  @Test
  void shouldKeepAboutThreeDigits() {
    assertThat(NumberFormats.compact(0)).isEqualTo("0");
    assertThat(NumberFormats.compact(0.0000123)).isEqualTo("1.23e-05");
    assertThat(NumberFormats.compact(0.0123)).isEqualTo("0.0123");
    assertThat(NumberFormats.compact(1.234)).isEqualTo("1.23");
    assertThat(NumberFormats.compact(12.34)).isEqualTo("12.3");
    assertThat(NumberFormats.compact(1234.4)).isEqualTo("1,234");
    assertThat(NumberFormats.compact(0.4567)).isEqualTo("0.46");
    assertThat(NumberFormats.precise(0.4567)).isEqualTo("0.457");
    assertThat(NumberFormats.compact(Double.NaN)).isEqualTo("–");
    assertThat(NumberFormats.compact(null)).isEqualTo("–");
  }

  @Test
  void shouldChooseAUnit() {
    assertThat(NumberFormats.bytes(0)).isEqualTo("0 B");
    assertThat(NumberFormats.bytes(999)).isEqualTo("999 B");
    assertThat(NumberFormats.bytes(5_736_960_000L)).isEqualTo("5.74 GB");
  }

  @Test
  void shouldReadLikeAClock() {
    assertThat(NumberFormats.clock(7.4)).isEqualTo("0:07");
    assertThat(NumberFormats.clock(3723)).isEqualTo("1:02:03");
    assertThat(NumberFormats.clock(-0.2)).isEqualTo("0:00");
    assertThat(NumberFormats.clock(Double.POSITIVE_INFINITY)).isEqualTo("–");
  }
}
