package dev.starling.data.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DateOrder;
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
    assertThat(TimeText.epochSeconds(text, order)).isEqualTo(expected.toEpochMilli() / 1000.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "20240304", "2023-02-29", "2024-03-04 25:00", "2024-03-04 13:00 PM", "2024-03/04",
        "03/04/2024", "3/4/24", "1.2.10", "2023-24", "4 Main 2024", "2024-03-04T10:00+25:00"
      })
  void shouldRejectWhatIsInvalidOrAmbiguous(String text) {
    assertThat(TimeText.epochSeconds(text, DateOrder.AUTO)).isNaN();
  }
}
