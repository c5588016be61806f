package dev.starling.ops.launch;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AliasHandshakesTest {
  /** The text is that of Akka 2.8.5's InboundHandshake. */
  @ParameterizedTest
  @CsvSource({
    "starling@n1.test:25520, DENY",
    "starling@[::1]:25520, DENY",
    "other@10.0.0.1:25520, NEUTRAL",
    "starling@10.0.0.1:7, NEUTRAL"
  })
  void shouldDropTheWarningOnlyIfTheHostAloneDiffers(String asked, FilterReply expected) {
    String warning =
        "Dropping Handshake Request from [akka://starling@10.0.0.2:25520#1] addressed to unknown"
            + " local address [akka://%s]. Local address is [akka://starling@10.0.0.1:25520]."
                .formatted(asked);
    assertThat(new AliasHandshakes().decide(null, null, Level.WARN, warning, null, null))
        .isEqualTo(expected);
  }
}
