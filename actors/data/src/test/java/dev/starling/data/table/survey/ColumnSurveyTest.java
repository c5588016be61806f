package dev.starling.data.table.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.ValueType;
import dev.starling.data.text.NumberText;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ColumnSurveyTest {
  private static final long SEED = 5;
  private static final List<String> OTHERS = List.of("", "NA", "unknown", "true", "V57", "007");

  @Test
  void shouldGiveTheSameStatisticsForOneBlockAsForSingleRows() {
    Random random = new Random(SEED);
    for (int trial = 0; trial < 60; trial++) {
      int distinct = 1 + random.nextInt(250);
      int rowsPerOther = 1 << random.nextInt(12);
      List<String> cells =
          IntStream.range(0, 1200)
              .mapToObj(row ->
                  random.nextInt(rowsPerOther) == 0
                      ? OTHERS.get(random.nextInt(OTHERS.size()))
                      : "" + random.nextInt(distinct))
              .toList();

      assertThat(survey(cells, cells.size()))
          .as("seed %d, trial %d", SEED, trial)
          .usingRecursiveComparison()
          .ignoringFields("previous", "reading", "times.reading", "texts.indices")
          .ignoringFieldsMatchingRegexes("texts.repeats.*")
          .isEqualTo(survey(cells, 1));
    }
  }

  private static ColumnSurvey survey(List<String> cells, int blockRows) {
    ColumnSurvey survey =
        new ColumnSurvey(
            TableSurvey.FEW_CATEGORIES, TableSurvey.MAX_COUNTED, true, ReadingVersion.LATEST);
    for (int first = 0; first < cells.size(); first += blockRows) {
      ColumnBuilder column = new ColumnBuilder(ValueType.DECIMAL, new NumberText(false));
      cells.subList(first, first + blockRows).forEach(cell -> column.add(column.entryOf(cell)));
      survey.add(
          column.build(),
          LongStream.range(first, first + blockRows).toArray(),
          new byte[blockRows]);
    }
    return survey;
  }
}
