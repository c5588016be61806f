package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendTurnsTest {
  private final SendTurns turns = new SendTurns();

  @Test
  void shouldShareAFullSocketEquallyAmongStreamsThatAlwaysTryInOneOrder() {
    int[] packets = new int[3];
    for (int cycle = 0; cycle < 3000; cycle++) {
      boolean hasRoom = cycle % 10 == 0;
      for (int stream = 0; stream < packets.length; stream++) {
        if (turns.mayTry(stream) && hasRoom) {
          hasRoom = false;
          packets[stream]++;
          turns.reset();
        } else if (turns.mayTry(stream)) {
          turns.onRefused(stream);
        }
      }
      turns.onCycle();
    }
    assertThat(packets).containsExactly(100, 100, 100);
  }

  @Test
  void shouldNotHoldUpOthersForAStreamThatIsGone() {
    turns.onRefused(1);
    turns.onCycle();
    assertThat(turns.mayTry(2)).isFalse();
    turns.onCycle();
    assertThat(turns.mayTry(2)).isTrue();
  }
}
