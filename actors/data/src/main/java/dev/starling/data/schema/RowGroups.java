package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.table.MappedTable;
import dev.starling.data.table.RelatedRows;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows of a site that belong together. Nothing of this may leave the site.
 *
 * @param persons of each training row, for {@code min-count}; {@code --holdout-by} has no effect
 * @param repeats for each person with several test rows, or without those training rows, the rows
 *     beyond the first; in descending order
 * @param groups of each training row and then of each test row: by person, or in a table without
 *     persons by the key's groups
 * @param key the column by which training rows are held out; empty for a random split
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RowGroups(
    int[] persons, List<Integer> repeats, int[] groups, Optional<RelatedRows.Key> key) {
  /** An open table, and its rows that have a target. */
  record Rows(MappedTable table, SampleFile samples) {
    long[] codes(String column) {
      return table.codes(column, samples.dropped());
    }
  }

  static RowGroups of(Rows train, Optional<Rows> test, SiteColumns columns) {
    // Only the owner or an agreed schema can make an identifier an ordinary category.
    Predicate<String> isCategory =
        columns.isListed().or(AgreedSchema.of(train.samples.schema()).columnNames()::contains);
    String persons = train.table.personColumn(isCategory);
    String counted = train.table.countedColumn(isCategory, columns.isFeature());
    Optional<RelatedRows.Key> key =
        columns.holdoutBy().isEmpty() ? detected(train, test) : stated(train, columns.heldBy());
    String grouping =
        key.filter(each -> each.times() == null && persons.isEmpty())
            .map(each -> each.column().name())
            .orElse(persons);
    long[] codes =
        Stream.concat(Stream.of(train), test.stream())
            .flatMapToLong(rows -> Arrays.stream(rows.codes(grouping)))
            .toArray();
    int[] scored = RowCopies.numbered(test.orElse(train).codes(counted));
    int[] rows = new int[RowCopies.count(scored)];
    Arrays.stream(scored).forEach(person -> rows[person]++);
    List<Integer> repeats =
        Arrays.stream(rows)
            .filter(n -> n > 1)
            .mapToObj(n -> n - 1)
            .sorted(Comparator.reverseOrder())
            .toList();
    return new RowGroups(
        RowCopies.numbered(train.codes(counted)), repeats, RowCopies.numbered(codes), key);
  }

  private static Optional<RelatedRows.Key> detected(Rows train, Optional<Rows> test) {
    RelatedRows related = new RelatedRows(train.samples);
    return related
        .keys(test.isPresent())
        .filter(key -> test.isEmpty() || related.areNew(key, test.get().samples))
        .findFirst();
  }

  private static Optional<RelatedRows.Key> stated(Rows train, HoldOutColumn column) {
    String file = train.samples.name();
    if (column.name().isEmpty()) {
      return Optional.empty();
    }
    if (!train.table.names().contains(column.name())) {
      throw DataException.shared(
          file, "the table lacks the column of --holdout-by; its name must match, or be mapped");
    }
    SourceSpec plain = SourceSpec.of(SourceKind.TABLE, Path.of(""));
    double[] times = column.times(file, train.samples.cells(column.name()), plain).orElse(null);
    int[] groups = times == null ? RowCopies.numbered(train.codes(column.name())) : null;
    // Even a run without validation holds out rows later, for the personal model.
    if (times == null ? RowCopies.count(groups) < 2 : Arrays.stream(times).distinct().count() < 2) {
      throw DataException.shared(file, "the column of --holdout-by needs at least 2 values");
    }
    return Optional.of(new RelatedRows.Key(column, groups, times));
  }
}
