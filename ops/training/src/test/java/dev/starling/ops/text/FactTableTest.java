package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FactTableTest {
  @Test
  void shouldAlignColumnsInAnyScriptAndShowADashForNull() {
    String text =
        new FactTable<>(List.of("運動靴", "a"))
            .words("name", name -> name)
            .figures("rows", name -> name.equals("a") ? null : "12")
            .text();

    assertThat(text.lines()).containsExactly("name    rows", "運動靴    12", "a          –");
  }

  @Test
  void shouldSayHowManyRowsItLeavesOut() {
    assertThat(
            FactTable.ofFirst(1, List.of("a", "b"), "runs").words("run", run -> run).text().lines())
        .containsExactly("run", "a", "showing 1 of 2 runs");
  }

  @Test
  void shouldLetNoTextForgeALineOrAnEscapeSequence() {
    String evil = "a\nresults \u001b[31m";
    FactList facts = new FactList();
    facts.put("note", evil);
    facts.add(new FactTable<>(List.of(evil)).words("site", site -> site).note(evil));

    assertThat(facts.text()).hasLineCount(4).doesNotContain("\u001b");
  }
}
