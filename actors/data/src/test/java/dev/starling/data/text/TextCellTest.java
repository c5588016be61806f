package dev.starling.data.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextCellTest {

  @Test
  void shouldTakeTheColumnsThatItWasGiven() {
    assertThat(TextCell.left("Bag", 5)).isEqualTo("Bag  ");
    assertThat(TextCell.right("Bag", 5)).isEqualTo("  Bag");
    assertThat(TextCell.left("Ankle boot", 5)).isEqualTo("Ankl…");
    assertThat(TextCell.right("Ankle boot", 1)).isEqualTo("…");
    assertThat(TextCell.left("", 2)).isEqualTo("  ");
  }

  @Test
  void shouldCountTheColumnsOfEveryScript() {
    assertThat(TextCell.width("Größe")).isEqualTo(5);
    assertThat(TextCell.width("運動靴")).isEqualTo(6);
    assertThat(TextCell.width("한국어")).isEqualTo(6);
    assertThat(TextCell.width("e\u0301tage")).as("an accent of its own").isEqualTo(5);
    assertThat(TextCell.width(TextCell.plain("می\u200Cخواهم"))).isEqualTo(7);
    assertThat(TextCell.width("\uD83D\uDC5F")).as("a picture of a shoe").isEqualTo(2);
    assertThat(TextCell.left("運動靴", 4)).as("no half of a sign").isEqualTo("運… ");
    assertThat(TextCell.cut("\uD83D\uDC5F\uD83D\uDC5F\uD83D\uDC5F", 5))
        .isEqualTo("\uD83D\uDC5F\uD83D\uDC5F…");
  }

  @Test
  void shouldNotTurnRoundWhatFollowsANameInArabicOrHebrew() {
    assertThat(TextCell.left("حذاء", 6) + "24").isEqualTo("حذاء\u200E  24");
    assertThat(TextCell.cut(TextCell.cut("נעל", 9), 9)).isEqualTo("נעל\u200E");
  }

  @Test
  void shouldNotSpeakToTheTerminal() {
    assertThat(TextCell.plain("a\u001b[31mb\nc\td")).isEqualTo("a�[31mb�c�d");
    assertThat(TextCell.plain("\u202Ecba\u200B")).as("no turn of direction").isEqualTo("cba");
    assertThat(TextCell.plain("\uD800")).as("half of a pair").isEqualTo("�");
  }
}
