package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ReadSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableFileTest {

  @Test
  void shouldReadNumbersWithoutAHeader() {
    ReadSamples data = read("1,2,0.5\n3,4,-1e3\n", "");

    assertThat(data.features()).containsExactly(new double[] {1, 2}, new double[] {3, 4});
    assertThat(data.decodedTargets()).containsExactly(0.5, -1000.0);
  }

  @Test
  void shouldFindTheTargetByNameOrNumber() {
    String text = "\uFEFFprice,rooms,area\n1.5,2,3\n\n2.5,4,5\n";

    assertThat(read(text, "?target=price").decodedTargets()).containsExactly(1.5, 2.5);
    assertThat(read(text, "?target=price").names()).containsExactly("rooms", "area");
    assertThat(read(text, "?target=2&task=regression").decodedTargets()).containsExactly(2.0, 4.0);
    // The first row holds a cell that reads 1, and is no header.
    assertThat(read("0.5,1,2\n0.7,1,2\n", "?target=1").decodedTargets()).containsExactly(0.5, 0.7);
  }

  @Test
  void shouldLeaveOutColumnsThatNobodyWants() {
    String text = "id,a,name,y\n7,1,x,0.5\n9,2,z,0.7\n";

    assertThat(read(text, "?without=id,name").names()).containsExactly("a");
    assertThat(read(text, "?without=1,3").names()).containsExactly("a");
    assertThat(read(text, "?without=y&target=a&task=regression").names())
        .containsExactly("id", "name");
    assertThatThrownBy(() -> read(text, "?without=nmae"))
        .hasMessageStartingWith("f has no column 'nmae' (did you mean name?)");
  }

  @Test
  void shouldSayWhichRowIsTheHeaderWhenAColumnIsNotFound() {
    assertThatThrownBy(() ->
            read("sep=,\nHouses\n\nfloors,area,Price (EUR)\n1,2,3\n4,5,6\n", "?target=price eur"))
        .hasMessageContaining(
            "row 4 was taken for the header, and the nearest names are 'Price (EUR)', ");
    assertThatThrownBy(() -> read("1,5\n3,4\n", "?target=price"))
        .hasMessageContaining("no row was taken for a header (override with --header yes)");
  }

  @Test
  void shouldTakeRepeatedWholeNumbersForClassesInTheirOrder() {
    ReadSamples data = read("1,-1\n2,1\n3,10\n4,-1\n5,1\n6,10\n", "");

    assertThat(data.classes()).containsExactly("-1", "1", "10");
    assertThat(data.targets()).containsExactly(0.0, 1.0, 2.0, 0.0, 1.0, 2.0);
  }

  @Test
  void shouldKeepLabelsApartThatAreOneFloat() {
    assertThat(read("1,1000010651\n2,1000010653\n3,1000010651\n4,1000010653\n", "").classes())
        .containsExactly("1000010651", "1000010653");
  }

  @Test
  void shouldKeepLabelsAsTheyAreWrittenWhereDigitsAreNames() {
    assertThat(read("1,007\n2,7\n3,007\n4,7\n", "").classes()).containsExactly("007", "7");
    assertThat(read("1,20-29\n2,30-39\n3,20-29\n4,30-39\n", "").classes())
        .containsExactly("20-29", "30-39");
  }

  @Test
  void shouldTakeWholeNumbersThatHardlyRepeatForValues() {
    assertThat(read("1,10\n2,20\n3,30\n", "").classes()).isEmpty();
    assertThat(read("1,10\n2,20\n3,30\n", "?task=classification").classes()).hasSize(3);
    assertThat(read("1,1\n2,1\n3,0\n4,0\n", "?task=regression").classes()).isEmpty();
  }

  @Test
  void shouldTakeALabelSeenOnceForAClassWhenTheTaskSaysSo() {
    String text = "1,0\n2,0\n3,1\n4,1\n5,7\n";

    assertThat(read(text, "?task=classification").classes()).containsExactly("0", "1", "7");
    assertThat(read(text, "?classes=8").classes()).hasSize(8);
    assertThat(read(text, "?task=regression").classes()).isEmpty();
    assertThat(read("1,a\n2,b\n3,a\n", "?task=classification").classes()).hasSize(2);
  }

  @Test
  void shouldRefuseLessThanOnePercentOfStraysAmongWholeNumbers() {
    assertThatThrownBy(() -> read(wholeBut(300, 2), ""))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith("f: row 1 has the target 0.5 where nearly all others");
    assertThat(read(wholeBut(300, 2), "?task=regression").classes()).isEmpty();
    assertThat(read(wholeBut(300, 3), "").classes()).isEmpty();
  }

  private static String wholeBut(int rows, int strays) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < rows; i++) {
      text.append(i + 5).append(',').append(i < strays ? i + 0.5 : i % 4).append('\n');
    }
    return text.toString();
  }

  @Test
  void shouldOneHotEncodeCategoricalColumns() {
    ReadSamples data = read("colour,big,y\nred,True,1.5\nblue,false,2.5\nred,TRUE,3.5\n", "");

    assertThat(data.schema().columns().get(0).categories()).containsExactly("blue", "red");
    assertThat(data.features())
        .containsExactly(new double[] {0, 1, 1}, new double[] {1, 0, 0}, new double[] {0, 1, 1});
  }

  @Test
  void shouldGiveMissingValuesTheirOwnCategoryAndDropRowsWithoutATarget() {
    ReadSamples data = read("a,b,y\n?,x,1.5\n2,NA,2.5\n3,x,n/a\n4,x,\n5,,7.5\n", "");

    assertThat(data.decodedTargets()).containsExactly(1.5, 2.5, 7.5);
    assertThat(data.features())
        .containsExactly(
            new double[] {Double.NaN, 1, 0}, new double[] {2, 0, 1}, new double[] {5, 0, 1});
    assertThat(data.notes())
        .containsExactly(
            "column 'y' is the target (choose another with --target)",
            "categorical columns are one-hot encoded; categories: 1 in column 'b'",
            "2 rows were dropped because of a missing target",
            "missing values are imputed (median for numeric columns, a separate category "
                + "for categorical ones): 1"
                + " in column 'a', 2 in column 'b' (override with --missing drop or refuse)");
  }

  @ParameterizedTest
  @CsvSource({
    "'a,y;1,5.5;2,-;3,NA;4,.;5,;6,none;7,8.5', '5.5 8.5'",
    "'a,y;1,0;2,-;3,NA;4,1;5,1;6,0;7,.', '0 1 1 0'",
    "'a,y;1,x;2,-;3,NA;4,x;5,-;6,?', 'x - x -'",
  })
  void shouldDistinguishAClassFromAMissingLabelByTheOtherLabels(String text, String told) {
    for (String options : List.of("", "?missing=drop", "?missing=refuse")) {
      assertThat(read(text.replace(';', '\n'), options).decodedTargets())
          .as(options)
          .extracting(Object::toString)
          .containsExactly(told.split(" "));
    }
  }

  @Test
  void shouldDropOrRefuseRowsWithMissingValuesOnRequest() {
    String text = "a,b,y\n?,x,1.5\n2,x,2.5\n3,,3.5\n";

    assertThat(read(text, "?missing=drop").decodedTargets()).containsExactly(2.5);
    assertThatThrownBy(() -> read(text, "?missing=refuse"))
        .hasMessage(
            "f: row 2, a has a missing value (use --missing fill to impute it, or --missing"
                + " drop to skip the row)");
  }

  @Test
  void shouldLeaveOutAColumnThatNumbersTheRowsUnlessItIsToStay() {
    String pandas = ",a,y\n0,1.5,x\n1,2.5,z\n2,1.5,x\n3,2.5,z\n";

    assertThat(read(pandas, "").names()).containsExactly("a");
    assertThat(read(pandas, "").notes())
        .containsExactly(
            "column 'y' is the target (choose another with --target)",
            "column 1 is a row index and was dropped (add keep=1 to the data source to keep it)");
    assertThat(read(pandas, "?keep=1").names()).containsExactly("column 1", "a");
    // As R writes it: the header lacks the column of row names.
    assertThat(
            read(
                    "\"a\" \"y\"\n\"1\" 1.5 \"x\"\n\"2\" 2.5 \"z\"\n\"3\" 1 \"x\"\n\"4\" 2 \"z\"\n",
                    "")
                .names())
        .containsExactly("a");
    assertThat(read("year,y\n1,1.5\n2,2.5\n3,2\n", "").names()).containsExactly("year");
  }

  @Test
  void shouldKeepManyCategoriesOnlyIfTheyRepeat() {
    StringBuilder text = new StringBuilder("name,a,shop,y\n");
    for (int i = 0; i < 600; i++) {
      text.append("n%d,%d,s%d,%d%n".formatted(i, i % 7, i % 150, i % 2));
    }

    ReadSamples read = read(text.toString(), "");

    assertThat(read.names()).containsExactly("a", "shop");
    assertThat(read.schema().columns().get(1).categories()).hasSize(150);
    assertThat(read.notes())
        .contains("column 'name' has values that hardly repeat, such as 'n0', and was dropped");
    assertThatThrownBy(() -> read(text.toString(), "?without=a,shop"))
        .hasMessageContaining("the values of column 'name' hardly repeat");
  }

  @Test
  void shouldKeepAColumnThatHardlyRepeatsOnRequest() {
    StringBuilder text = new StringBuilder("name,a,y\n");
    for (int i = 0; i < 300; i++) {
      text.append("n%d,%d,%d%n".formatted(Math.max(9, i), i % 7, i % 2));
    }

    assertThat(read(text.toString(), "").names()).containsExactly("a");
    assertThat(read(text.toString(), "?keep=name").schema().columns().get(0).categories())
        .containsExactly("n9");
  }

  @Test
  void shouldRecognizeAHeaderOfWhichOneNameIsAlsoAValue() {
    String text = "a1,b1,c1,won\n" + "c0,c1,c1,c0\nc1,c0,c0,c1\n".repeat(5);

    assertThat(read(text, "").names()).containsExactly("a1", "b1", "c1");
    assertThat(read(text, "?reading=5&task=classification").targets()).hasSize(11);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1,2\\n3,4\\n5,6\\n3,4,5    |            | f: row 4 has 3 columns where most have 2
          a,b\\n1,2\\n\\n3           |            | f: row 4 has 1 columns where most have 2; is a quote or a separator missing there?
          1,2\\n5,1\\n3,1\\n1,inf    | ?task=regression | f: row 4, column 2 contains 'inf'; expected a numeric regression target
          1,0\\n2,7                  | ?classes=3 | f: row 2 has the label 7; labels must be between 0 and 2
          1,0\\n2,0.5                | ?classes=3 | f: row 2 has the label 0.5; labels must be between 0 and 2
          1,1\\n2,1                  | ?task=classification | f: column 2 is '1' in every row, so there is nothing to learn; choose another target column with --target
          1,0\\n2,0\\n3,1\\n4,1\\n5,-1\\n6,1 | | f: row 5 has the label '-1', which no other row has; correct it, or use --task classification if it is a class and --task regression if the target is numeric
          1,a\\n2,b\\n3,bb\\n4,a\\n5,b  |    | f: row 3 has the label 'bb', which no other row has; correct it, or use --task classification if it is a class
          1,0\\n2,0\\n3,1.5\\n4,1\\n5,1  |    | f: row 3 has the target 1.5 where nearly all others are one of 2 integers; correct it, or use --task regression if the target is numeric
          x,y\\n                     |            | f has no rows below its header; at least one is needed
          ''                        |            | f is empty; at least one row of numbers is needed
          7\\n8                      |            | f: rows have one column; at least a feature and a target are needed
          area,price\\n1,2           | ?target=prize | f has no column 'prize' (did you mean price?); row 1 was taken for the header, and the nearest names are 'price', 'area'; name one by its header or a number from 1 to 2
          1,2\\n3,4                  | ?task=guess | data 'csv:f?task=guess': task must be classification or regression, was 'guess'
          1,2\\n3,4                  | ?missing=guess | data 'csv:f?missing=guess': missing must be one of fill, drop, refuse, was 'guess'
          1,2\\n3,4                  | ?classes=x | data 'csv:f?classes=x': classes must be a number, was 'x'
          1,2\\n3,4                  | ?classes=1 | data 'csv:f?classes=1': classes must be finite and at least 2.0, was 1
          1,2\\n3,4                  | ?encoding=latin-99 | f: unknown encoding 'latin-99'
          """)
  void shouldSayWhatIsWrong(String text, String options, String message) {
    String content = text.replace("\\n", "\n");

    assertThatThrownBy(() -> read(content, options == null ? "" : options))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void shouldNameATypoAmongNumbers() {
    StringBuilder text = new StringBuilder("age,y\n");
    for (int i = 0; i < 300; i++) {
      text.append(i == 17 ? "x17" : i + 0.5).append(',').append(i % 2).append('\n');
    }

    assertThatThrownBy(() -> read(text.toString(), ""))
        .hasMessage(
            "f: row 19, column 'age' contains 'x17' where nearly all others are numbers; "
                + "correct it, exclude the column with --without 'age', or name it in --categorical");
  }

  @ParameterizedTest
  @ValueSource(strings = {"inf", "#DIV/0!", "ca. 3", "\uFF13"})
  void shouldNameATypoInAShortTableToo(String slip) {
    String text = "a,y\n1.5,2\n2.25,3\n%s,4\n4.5,5\n5.5,6\n6.5,7.5\n7.25,8\n".formatted(slip);

    assertThatThrownBy(() -> read(text, ""))
        .hasMessageStartingWith("f: row 4, column 'a' contains '" + slip + "' where nearly all");
  }

  @Test
  void shouldTakeFewNumbersAndAWordForCategories() {
    String text = "children,y\n" + "0,1.5\n1,2\n2,4\n0,3\n1,2.5\n2,5\n".repeat(3) + "3+,9\n";

    assertThat(read(text, "").schema().columns().get(0).categories())
        .containsExactly("0", "1", "2", "3+");
  }

  @Test
  void shouldReadAmountsAndPercentages() {
    ReadSamples data = read("rent;share;price\n$ 1,250.50;5%;€215000\n$975;12.5 %;€99500.5\n", "");

    assertThat(data.features()).containsExactly(new double[] {1250.5, 5}, new double[] {975, 12.5});
    assertThat(data.decodedTargets()).containsExactly(215000.0, 99500.5);
    assertThat(read("a,y\n1,5%\n2,10%\n3,5%\n4,10%\n", "").classes()).containsExactly("10%", "5%");
  }

  @Test
  void shouldTakeBothWaysToWriteAnAccentForOneCategory() {
    String text = "a,y\n1,caf\u00E9\n2,cafe\u0301\n3,bar\0\n4,bar\n";

    assertThat(read(text, "").classes()).containsExactly("bar", "caf\u00E9");
  }

  @Test
  void shouldSplitAFileInThreeParts(@TempDir Path folder) throws IOException {
    StringBuilder text = new StringBuilder("x,y\n");
    for (int i = 0; i < 10; i++) {
      text.append(i).append(',').append(i).append(".5\n");
    }
    Path file = Files.writeString(folder.resolve("ten.csv"), text);

    DataSplit split = DataSources.open(file.toString(), 7);

    assertThat(split.train().size()).isEqualTo(7);
    assertThat(split.validation().size()).isEqualTo(1);
    assertThat(split.test().size()).isEqualTo(2);
  }

  private static ReadSamples read(String text, String options) {
    return ReadSamples.ofTable(text, options);
  }

  @Test
  void shouldKeepRareCategoriesForAModelThatEmbedsThem() {
    StringBuilder text = new StringBuilder("shop,y\nrare,1\n");
    for (int i = 0; i < 3600; i++) {
      text.append("s%d,%d%n".formatted(i % 1200, i % 2));
    }

    assertThat(read(text.toString(), "").schema().columns().get(0).categories()).hasSize(1000);
    assertThat(read(text.toString(), "?embed=yes").notes())
        .contains("categorical columns are embedded; categories: 1,201 in column 'shop'");
  }

  @Test
  void shouldCountTheNumericCodesBeforeTheFirstCodeWithALetter() {
    StringBuilder text = new StringBuilder("code,a,y\n");
    for (int i = 0; i < 1000; i++) {
      text.append("%s,%d,%d%n".formatted(i < 800 ? "" + (100 + i % 200) : "V" + i, i % 7, i % 2));
    }

    ReadSamples read = read(text.toString(), "");

    assertThat(read.names()).containsExactly("code", "a");
    assertThat(read.notes())
        .contains(
            "column 'code' keeps its 200 most frequent categories; 200 rarer ones are pooled in one feature");
  }

  @Test
  void shouldSayHowManyColumnsANoteLeavesOut() {
    String text = ("a,".repeat(12) + "0\n" + "b,".repeat(12) + "1\n").repeat(3);

    assertThat(read(text, "").notes()).anyMatch(note -> note.endsWith("in 2 more columns"));
    assertThat(read(text, "?without=1").notes())
        .anyMatch(note -> note.endsWith("in 1 more column"));
  }
}
