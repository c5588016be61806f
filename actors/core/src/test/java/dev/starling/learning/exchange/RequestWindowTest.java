package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestWindowTest {
  private static final long MS = 1_000_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldBeTheBandwidthDelayProductOfRequestsHoweverSmallTheRepliesAre(
      int requestPerReplyBits) {
    RequestWindow window = new RequestWindow();

    // The delay is 10 ms with two steps of 1 ms, and the link needs 20 ms for a whole request.
    window.onFirstReply(8 * MS, 8);
    window.onTrain(5 * MS / requestPerReplyBits, 0.25, requestPerReplyBits);

    assertThat(window.share()).isCloseTo(0.5, within(1e-9));
  }
}
