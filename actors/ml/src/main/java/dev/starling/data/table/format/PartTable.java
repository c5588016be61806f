package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.ShareableText;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Streams part files as one table, followed by the columns of their key=value folders. The largest
 * part gives the format, since a small one is too little evidence. Rows are numbered through all
 * parts, and {@link #withOwnRows} translates the numbers back. Used by one thread.
 */
public final class PartTable extends TableInput {
  private static final Pattern ROW = Pattern.compile("\\b(row|line) (\\d{1,18})\\b(?! of )");

  /** The lines of a part that is read on its own start at a multiple of this. */
  private static final long LINES_PER_PART = 1L << 36;

  private final PartFolder folder;
  private final List<PartFolder.Part> parts;
  private final Function<Path, TextFile> asText;
  private final List<String> notes = new ArrayList<>();
  private final Map<PartFolder.Part, TableInput> inputs = new LinkedHashMap<>();
  private final Map<PartFolder.Part, TableFormat> formats = new HashMap<>();

  /** The parts that have been read, by the number of lines before them. */
  private final NavigableMap<Long, Path> starts = new TreeMap<>();

  private final PartFolder.Part largest;
  private boolean isNumberedApart;

  /** The columns within the files. */
  private List<String> columns;

  /** The keys of the folders, apart from those that the files have as columns. */
  private List<String> keys;

  /**
   * @param asText opens a part that is not Parquet
   */
  public PartTable(PartFolder folder, Function<Path, TextFile> asText) {
    this.folder = folder;
    this.asText = asText;
    notes.add("the folder is read as one table; part files: %,d".formatted(folder.parts().size()));
    for (PartFolder.Part part : folder.checkedParts(notes)) {
      inputs.put(part, folder.reading(part, () -> TableInput.of(part.path(), asText)));
    }
    parts = List.copyOf(inputs.keySet());

    largest = Collections.max(inputs.keySet(), PartFolder.BY_SIZE);
  }

  @Override
  public String name() {
    return folder.path().toString();
  }

  @Override
  public long expectedRows() {
    return inputs.values().stream().mapToLong(TableInput::expectedRows).sum();
  }

  @Override
  public TableFormat format(TableOptions options, DataSchema known) {
    TableFormat model = folder.reading(largest, () -> inputs.get(largest).format(options, known));
    inputs
        .keySet()
        .forEach(
            part ->
                formats.put(
                    part, folder.reading(part, () -> formatOf(part, model, options, known))));
    List<String> warnings = new ArrayList<>(notes);
    warnings.addAll(model.warnings());
    columns =
        new ArrayList<>(
            model.hasHeader()
                ? model.names()
                : IntStream.range(0, model.columns()).mapToObj(model::nameOf).toList());
    if (model.syntax() instanceof JsonLines) {
      addKeysOfAllParts(warnings);
    }
    keys = largest.partition().keySet().stream().filter(key -> !columns.contains(key)).toList();
    List<String> names = Stream.concat(columns.stream(), keys.stream()).toList();
    return TableFormatBuilder.builder(model)
        .syntax(null)
        .columns(names.size())
        .names(model.hasHeader() || !keys.isEmpty() ? names : List.of())
        .headerLine(0)
        .warnings(warnings)
        .build();
  }

  private TableFormat formatOf(
      PartFolder.Part part, TableFormat model, TableOptions options, DataSchema known) {
    if (model.syntax() instanceof JsonLines) {
      TextFile text = asText.apply(part.path());
      try {
        return JsonLines.format(text, false, model.hasOwnMissingMark(), List.of());
      } catch (IOException error) {
        throw text.unreadable(error);
      }
    }
    return model.isDelimited() ? model : inputs.get(part).format(options, known);
  }

  /** Spark's JSON omits the keys of nulls, so a sound part may lack a column. */
  private void addKeysOfAllParts(List<String> warnings) {
    columns =
        Stream.concat(
                columns.stream(),
                inputs.keySet().stream().flatMap(part -> formats.get(part).names().stream()))
            .distinct()
            .toList();
    List<String> lacking =
        inputs.keySet().stream()
            .filter(part -> formats.get(part).columns() < columns.size())
            .map(part -> part.path().toString())
            .toList();
    if (!lacking.isEmpty()) {
      warnings.add(
          "parts that lack keys of other parts, which become missing values: "
              + ColumnNames.listed(lacking));
    }
  }

  @Override
  protected long submit(
      TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
    long lines = 0;
    for (int slice = selection.fromSlice(); slice < selection.toSlice(); slice++) {
      if (isNumberedApart) {
        lines = slice * LINES_PER_PART;
      } else {
        starts.put(lines, parts.get(slice).path());
      }
      lines += submitPart(parts.get(slice), lines, selection, tasks);
    }
    return lines;
  }

  @Override
  public void numberSlicesApart() {
    isNumberedApart = true;
    for (int slice = 0; slice < parts.size(); slice++) {
      starts.put(slice * LINES_PER_PART, parts.get(slice).path());
    }
  }

  /** Returns empty unless all parts agree. */
  @Override
  public Optional<ParquetType> declaredType(int column) {
    if (column >= columns.size()) {
      return Optional.empty();
    }
    Set<Optional<ParquetType>> types = new HashSet<>();
    inputs.forEach(
        (part, input) -> {
          int place = formats.get(part).names().indexOf(columns.get(column));
          types.add(place < 0 ? Optional.empty() : input.declaredType(place));
        });
    return types.size() == 1 ? types.iterator().next() : Optional.empty();
  }

  @Override
  public int slices() {
    return parts.size();
  }

  private long submitPart(
      PartFolder.Part part,
      long linesBefore,
      Selection ofTable,
      Consumer<Supplier<ColumnBlock>> tasks) {
    TableInput input = inputs.get(part);
    TableFormat own = formats.get(part);
    int[] places = placesIn(part);
    Set<Integer> used =
        IntStream.range(0, places.length)
            .filter(ofTable.columns())
            .mapToObj(column -> places[column])
            .collect(Collectors.toSet());
    Selection ofPart =
        new Selection(
            0,
            input.slices(),
            line -> ofTable.lines().test(linesBefore + line),
            used::contains,
            ofTable.numbers());
    UnaryOperator<ColumnBlock> arranged =
        block ->
            ColumnBlock.of(
                Arrays.stream(block.lines()).map(line -> linesBefore + line).toArray(),
                places.length + keys.size(),
                column ->
                    column < places.length
                        ? block.column(places[column])
                        : Column.repeating(
                            part.partition().get(keys.get(column - places.length)),
                            block.rows(),
                            ofTable.numbers()));
    Consumer<Supplier<ColumnBlock>> ownTasks =
        task ->
            tasks.accept(() -> arranged.apply(requireWholeRows(part, folder.reading(part, task))));
    return folder.reading(
        part, () -> input.submit(own.isDelimited() ? own.ofPart() : own, ofPart, ownTasks));
  }

  /** Returns where a part has each column; −1 for a key that its JSON lacks. */
  private int[] placesIn(PartFolder.Part part) {
    List<String> names = formats.get(part).hasHeader() ? columnsOf(part) : columns;
    if (names.isEmpty() || names.equals(columns)) {
      return IntStream.range(0, columns.size()).toArray();
    }
    if (!(formats.get(part).syntax() instanceof JsonLines)
        && !Set.copyOf(names).equals(Set.copyOf(columns))) {
      requireCommonColumnsInLargest();
      requireSameColumns(part, names, largest, columns);
    }
    return columns.stream().mapToInt(names::indexOf).toArray();
  }

  private ColumnBlock requireWholeRows(PartFolder.Part part, ColumnBlock block) {
    TableFormat own = formats.get(part);
    for (ColumnBlock.Irregular row : block.irregular()) {
      if (row.cells() <= own.lastColumn() || row.cells() > own.columns()) {
        requireCommonColumnsInLargest();
        throw folder.numbered(
            part,
            RowErrors.of(
                part.path().toString(),
                row.line(),
                "is truncated or has other columns; all parts need the same columns",
                "%d instead of %d".formatted(row.cells(), own.columns())));
      }
    }
    return block;
  }

  /** An extra column tends to make its part the largest, from which all sound parts then differ. */
  private void requireCommonColumnsInLargest() {
    Map<Set<String>, List<PartFolder.Part>> byColumns =
        parts.stream()
            .collect(
                Collectors.groupingBy(
                    part -> Set.copyOf(columnsOf(part)), LinkedHashMap::new, Collectors.toList()));
    List<PartFolder.Part> most =
        Collections.max(byColumns.values(), Comparator.comparingInt(List::size));
    List<String> own = columnsOf(largest);
    if (most.size() > byColumns.get(Set.copyOf(own)).size()) {
      requireSameColumns(largest, own, most.get(0), columnsOf(most.get(0)));
    }
  }

  private List<String> columnsOf(PartFolder.Part part) {
    return folder.reading(part, () -> inputs.get(part).columns(formats.get(part)));
  }

  private void requireSameColumns(
      PartFolder.Part part, List<String> names, PartFolder.Part model, List<String> expected) {
    requireAll(expected, names, "%s lacks the column '%s' of %s", part, model);
    requireAll(names, expected, "%s has a column '%s', unlike %s", part, model);
  }

  private void requireAll(
      List<String> wanted,
      List<String> present,
      String message,
      PartFolder.Part part,
      PartFolder.Part model) {
    for (String name : wanted) {
      if (!present.contains(name)) {
        throw folder.numbered(
            part,
            ShareableText.attach(
                new DataException(
                    message.formatted(part.path(), name, model.path())
                        + "; all parts need the same columns"),
                "the file differs in its columns from another part; all parts need the same columns"));
      }
    }
  }

  /**
   * Returns the lines of all parts as one text, for LIBSVM, which has neither header nor columns.
   *
   * @param allNotes receives notes on how the folder is read
   */
  public TextFile lines(List<String> allNotes) {
    allNotes.addAll(notes);
    if (!largest.partition().isEmpty()) {
      allNotes.add("key=value folders give no feature in LIBSVM format");
    }
    long lines = 0;
    for (PartFolder.Part part : inputs.keySet()) {
      starts.put(lines, part.path());
      lines += folder.reading(part, () -> countLines(part.path()));
    }
    List<Path> files = List.copyOf(starts.values());
    return asText.apply(largest.path()).from(name(), () -> new JoinedLines(files));
  }

  private long countLines(Path file) {
    TextFile text = asText.apply(file);
    try (BufferedReader reader = text.open()) {
      long lines = 0;
      while (reader.readLine() != null) {
        lines++;
      }
      return lines;
    } catch (IOException error) {
      throw text.unreadable(error);
    }
  }

  @Override
  public String withOwnRows(String message) {
    return ROW.matcher(message)
        .replaceAll(
            match -> {
              long line = Long.parseLong(match.group(2));
              Map.Entry<Long, Path> start = starts.lowerEntry(line);
              return Matcher.quoteReplacement(
                  start == null
                      ? match.group()
                      : "%s %d of %s"
                          .formatted(
                              match.group(1),
                              line - start.getKey(),
                              folder.path().relativize(start.getValue())));
            });
  }
}
