package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearestNameTest {

  @Test
  void shouldGuessOnlyWhatIsNear() {
    List<String> known = List.of("digits", "fashion-mini");

    assertThat(NearestName.question("digts", known)).isEqualTo(" (did you mean digits?)");
    assertThat(NearestName.question("imagenet", known)).isEmpty();
    assertThat(NearestName.question("", known)).isEmpty();
  }

  @Test
  void shouldGuessANameInAnotherCase() {
    assertThat(NearestName.of("PRICE", List.of("area", "price"))).isEqualTo("price");
    assertThat(NearestName.of("Y2", List.of("g", "x", "y"))).isEqualTo("y");
  }

  @Test
  void shouldNotGuessAShortNameThatSharesNoLetter() {
    assertThat(NearestName.of("id", List.of("g", "x", "y"))).isEmpty();
  }
}
