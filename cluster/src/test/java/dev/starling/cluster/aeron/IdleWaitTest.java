package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

class IdleWaitTest {
  @Test
  void shouldSleepLongerWhenThereIsNoWorkForAWhile() {
    StringBuilder waits = new StringBuilder();
    IdleStrategy wait = new IdleWait(noted(waits, 'a'), noted(waits, 'n'), 3);
    for (int workCount : new int[] {0, 0, 0, 0, 0, 1, 0, 0, 0, 0}) {
      wait.idle(workCount);
    }
    assertThat(waits).hasToString("aaann|aaan");
  }

  private static IdleStrategy noted(StringBuilder waits, char name) {
    return new IdleStrategy() {
      @Override
      public void idle(int workCount) {
        throw new AssertionError("the wait itself looks at the work");
      }

      @Override
      public void idle() {
        waits.append(name);
      }

      @Override
      public void reset() {
        waits.append('|');
      }
    };
  }
}
