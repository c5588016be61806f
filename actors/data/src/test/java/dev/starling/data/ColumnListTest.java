package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnListTest {

  @Test
  void shouldSplitAtCommasOutsideQuotes() {
    assertThat(ColumnList.parse(" a, b c ,,3")).containsExactly("a", "b c", "3");
    assertThat(ColumnList.parse("a, \"b,c\" ,size\",\"x\" y"))
        .containsExactly("a", "b,c", "size\"", "\"x\" y");
    assertThat(ColumnList.parse("")).isEmpty();
  }

  @Test
  void shouldParseAnyNamesThatItHasFormatted() {
    List<String> names = List.of("Weight, kg", " age", "\"x\"", "5\" disk", "a\nb", "R&D", ",");

    assertThat(ColumnList.parse(ColumnList.format(names))).isEqualTo(names);
    assertThat(ColumnList.format(List.of("R&D", "b c"))).isEqualTo("R&D,b c");
  }

  @Test
  void shouldJoinThePartsOfTheLongestName() {
    List<String> header = List.of("id", "Weight, kg", "Weight, kg, net", "Weight", " age");

    assertThat(ColumnList.resolve(ColumnList.parse("Weight, kg, net,id,Weight, kg,age"), header))
        .containsExactly("Weight, kg, net", "id", "Weight, kg", " age");
  }

  @Test
  void shouldKeepApartItemsThatAreAllColumns() {
    List<String> header = List.of("a", "b", "a,b", "1,2");

    assertThat(ColumnList.resolve(ColumnList.parse("a,b,1,2,\"a,b\""), header))
        .containsExactly("a", "b", "1", "2", "a,b");
  }
}
