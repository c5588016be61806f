package dev.starling.data.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DateOrder;
import dev.starling.data.frozen.ReadingVersion;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2024-03-04                     | AUTO        | 2024-03-04T00:00:00Z
          2024/3/4 7:05                  | DAY_FIRST   | 2024-03-04T07:05:00Z
          2024-03-04T17:30:01.25+01:00   | AUTO        | 2024-03-04T16:30:01.250Z
          2024-03-04 17:30:01 -0530      | AUTO        | 2024-03-04T23:00:01Z
          2024-03-04 17:30:01 UTC        | AUTO        | 2024-03-04T17:30:01Z
          1969-12-31T23:59:59.5Z         | AUTO        | 1969-12-31T23:59:59.500Z
          2024-03                        | AUTO        | 2024-03-01T00:00:00Z
          04.03.2024                     | MONTH_FIRST | 2024-03-04T00:00:00Z
          04/03/2024                     | DAY_FIRST   | 2024-03-04T00:00:00Z
          3/4/2024 12:15 AM              | MONTH_FIRST | 2024-03-04T00:15:00Z
          04-Mar-2024                    | AUTO        | 2024-03-04T00:00:00Z
          March 4, 2024, 5:30 pm         | AUTO        | 2024-03-04T17:30:00Z
          """)
  void shouldReadCommonNotations(String text, DateOrder order, Instant expected) {
    assertThat(TimeText.epochSeconds(text, order, new ReadingVersion(3)))
        .isEqualTo(expected.toEpochMilli() / 1000.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2023-01-01 16:07:00 +0000 UTC",
        "2023-01-01 17:07:00.000 +0100 CET m=+0.000012",
        "2023-01-01 19:07:00 +0300 +03",
        "2023-01-01T17:07+01:00[Europe/Paris]",
        "2023-01-01T16:07:00Z[UTC]",
        "Jan 1, 2023, 4:07:00\u202FPM",
        "Sunday, January 1, 2023 at 11:07\u00A0AM EST",
        "2023-01-01 17:07:00 CET",
        "Sun, 01 Jan 2023 16:07:00 GMT",
        "Sun, 1 Jan 2023 08:07:00 -0800 (PST)",
        "Sun Jan 01 2023 17:07:00 GMT+0100 (Central European Standard Time)",
        "Sun Jan 01 17:07:00 CET 2023",
        "Sun Jan  1 16:07:00 2023",
        "01/Jan/2023:17:07:00 +0100"
      })
  void shouldReadTheTimestampsOfOtherProgramsFromVersion4On(String text) {
    assertThat(TimeText.epochSeconds(text, DateOrder.AUTO, new ReadingVersion(4)))
        .isEqualTo((double) Instant.parse("2023-01-01T16:07:00Z").getEpochSecond());
    assertThat(TimeText.epochSeconds(text, DateOrder.AUTO, new ReadingVersion(3))).isNaN();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "20240304",
        "2023-02-29",
        "2024-03-04 25:00",
        "2024-03-04 13:00 PM",
        "2024-03/04",
        "03/04/2024",
        "3/4/24",
        "1.2.10",
        "2023-24",
        "4 Main 2024",
        "2024-03-04T10:00+25:00",
        "2024-03-04 10:00 IST",
        "2024-03-04T10:00[Europe/Paris]"
      })
  void shouldRejectWhatIsInvalidOrAmbiguous(String text) {
    assertThat(TimeText.epochSeconds(text, DateOrder.AUTO, ReadingVersion.LATEST)).isNaN();
  }
}
