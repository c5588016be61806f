package dev.starling.ops.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConsoleTest {

  @Test
  void shouldKeepNamesThatLookLikeMarkup() {
    assertThat(Console.red("problem  '@|bold x|@'\n"))
        .isEqualTo("\u001b[31mproblem  '@|bold x|@'\u001b[39m\n");
  }

  @Test
  void shouldCopyWarningsOnlyIfTheStreamsGoToDifferentFiles() {
    assertThat(Console.of(System.out, System.err, () -> false, true).needsCopyOfWarnings())
        .isFalse();
    assertThat(Console.of(System.out, System.err, () -> false, false).needsCopyOfWarnings())
        .isTrue();
  }

  @Test
  void shouldWriteNoColoursWhereThereIsNoTerminal() {
    assertThat(new Console(System.out, System.err, 0).alarming("problem  x\n"))
        .isEqualTo("problem  x\n");
  }
}
