package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class HelpPagesTest {
  private static final String COLOUR = "\u001b\\[[0-9;]*m";

  @Test
  void shouldHoldWhatEachCommandSaysOfItself() {
    Map<String, String> pages = HelpPages.inColours();
    assertThat(pages).containsKeys("starling", "starling train", "starling runs show");
    pages.forEach((command, page) -> {
      String typed = (command + " --help").substring("starling ".length());
      assertThat(page.replaceAll(COLOUR, "")).isEqualTo(Capture.of(typed.split(" ")).out());
    });
  }
}
