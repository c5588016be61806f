package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.NumberText;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Streams part files as one table, followed by the columns of their key=value folders. The largest
 * part gives the format, since a small one is too little evidence. Columns that only some parts
 * have are missing in the others. Rows are numbered through all parts, and {@link #withOwnRows}
 * translates the numbers back. Used by one thread.
 */
public final class PartTable extends TableInput {
  /** The lines of a part that is read on its own start at a multiple of this. */
  private static final long LINES_PER_PART = 1L << 36;

  private final PartFolder folder;
  private final List<PartFolder.Part> parts;
  private final Function<Path, TextFile> asText;
  private final List<Note> notes = new ArrayList<>();
  private final Map<PartFolder.Part, TableInput> inputs = new LinkedHashMap<>();
  private final Map<PartFolder.Part, TableFormat> formats = new HashMap<>();

  private final PartFolder.Part largest;
  private boolean isNumberedApart;

  /** The cells in the header of the largest part, if that is a text. */
  private List<String> headerOfLargest;

  /** The columns within the files. */
  private List<String> columns;

  /** The keys of the folders, apart from those that the files have as columns. */
  private List<String> keys;

  /** The keys whose folders spell their values in several types. */
  private Set<String> mixedKeys;

  /**
   * @param asText opens a part that is not Parquet
   */
  public PartTable(PartFolder folder, Function<Path, TextFile> asText) {
    this.folder = folder;
    this.asText = asText;
    notes.add(
        Note.of(
            "the folder is read as one table; part files: %,d".formatted(folder.parts().size())));
    for (PartFolder.Part part : folder.checkedParts(notes)) {
      inputs.put(
          part,
          folder.reading(part, () -> TableInput.of(part.path(), asText, ReadingVersion.LATEST)));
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
    List<Note> allNotes = new ArrayList<>(notes);
    DeadFiles.check(folder.path(), paths(), options.reading()).ifPresent(allNotes::add);
    TableFormat text =
        inputs.get(largest) instanceof ParquetInput
            ? null
            : folder.reading(largest, () -> textFormat(options, known));
    List<TableFormat> all =
        CommonTypes.formats(
            List.copyOf(inputs.values()),
            options,
            known,
            i -> folder.reading(parts.get(i), () -> formatOf(parts.get(i), text, options, known)));
    IntStream.range(0, all.size()).forEach(i -> formats.put(parts.get(i), all.get(i)));
    TableFormat model = text == null ? formats.get(largest) : text;
    allNotes.addAll(model.notes());
    columns =
        new ArrayList<>(
            model.hasHeader()
                ? model.names()
                : IntStream.range(0, model.columns()).mapToObj(model::nameOf).toList());
    int last = model.hasHeader() ? addColumnsOfAllParts(model, allNotes) : model.lastColumn();
    keys = largest.partition().keySet().stream().filter(key -> !columns.contains(key)).toList();
    boolean hasTypes = options.reading().has(ReadingRule.STORED_TYPES);
    mixedKeys =
        keys.stream()
            .filter(key ->
                hasTypes
                    && CommonTypes.differ(
                        CommonTypes.typesOf(
                            parts.stream().map(part -> part.partition().get(key)),
                            options.numbers(model))))
            .collect(Collectors.toSet());
    List<String> names = Stream.concat(columns.stream(), keys.stream()).toList();
    List<TableFormat> declaring = hasTypes ? all : List.of(model);
    return TableFormatBuilder.builder(model)
        .syntax(null)
        .columns(names.size())
        .lastColumn(last)
        .names(model.hasHeader() || !keys.isEmpty() ? names : List.of())
        .headerLine(0)
        .notes(allNotes)
        .categorical(declared(declaring, TableFormat::categorical))
        .indices(declared(declaring, TableFormat::indices))
        .conversions(Map.of())
        .build();
  }

  private Set<Integer> declared(
      List<TableFormat> all, Function<TableFormat, Set<Integer>> positions) {
    return all.stream()
        .flatMap(own -> positions.apply(own).stream().map(own::nameOf))
        .map(columns::indexOf)
        .collect(Collectors.toSet());
  }

  /** Any part may have the only escaped quote. */
  private TableFormat textFormat(TableOptions options, DataSchema known) {
    TableFormat model = inputs.get(largest).format(options, known);
    headerOfLargest = model.hasHeader() ? inputs.get(largest).columns(model) : List.of();
    return model.syntax() instanceof CheckedQuotes syntax
            && options.reading().has(ReadingRule.BACKSLASHES)
            && syntax.quoting() != Quoting.SPARK
            && inputs.values().stream().anyMatch(TableInput::hasBackslashQuotes)
        ? TableFormatBuilder.builder(model)
            .syntax(new CheckedQuotes(syntax.separator(), Quoting.SPARK, syntax.hasHiveNulls()))
            .build()
        : model;
  }

  /**
   * @param model the format of the largest text; null for Parquet
   */
  private TableFormat formatOf(
      PartFolder.Part part, TableFormat model, TableOptions options, DataSchema known) {
    if (model != null && model.syntax() instanceof JsonLines) {
      TextFile text = asText.apply(part.path());
      try {
        return JsonLines.format(text, false, model.hasOwnMissingMark(), List.of());
      } catch (IOException error) {
        throw text.unreadable(error);
      }
    }
    if (model == null || !model.isDelimited()) {
      return inputs.get(part).ownFormat(options, known);
    }
    List<String> names = model.hasHeader() ? inputs.get(part).columns(model) : List.of();
    // A header may have more or fewer cells than the rows, as those of NumPy and R do.
    return names.isEmpty() || names.equals(headerOfLargest)
        ? model
        : TableFormatBuilder.builder(model)
            .names(names)
            .columns(names.size())
            .lastColumn(model.lastColumn() + names.size() - model.columns())
            .build();
  }

  /**
   * Adds the columns that the largest part lacks, and returns the default target. One part must
   * have all columns, or else some were renamed. Spark's JSON omits the keys of nulls, and is
   * exempt.
   */
  private int addColumnsOfAllParts(TableFormat model, List<Note> allNotes) {
    boolean isJson = model.syntax() instanceof JsonLines;
    PartFolder.Part widest =
        Collections.max(
            parts,
            Comparator.comparingInt((PartFolder.Part part) -> formats.get(part).columns())
                .thenComparing(PartFolder.BY_SIZE));
    Set<String> inAny = new HashSet<>(columns);
    Set<String> inAll = new HashSet<>(columns);
    for (PartFolder.Part part : parts) {
      List<String> names = formats.get(part).names();
      if (!isJson) {
        requireAmong(part, names, widest, formats.get(widest).names());
      }
      names.stream().filter(inAny::add).forEach(columns::add);
      inAll.retainAll(Set.copyOf(names));
    }
    if (inAll.size() < inAny.size()) {
      allNotes.add(
          Note.warning(
              "some parts lack columns, which are missing values there: "
                  + ColumnNames.listed(
                      columns.stream().filter(name -> !inAll.contains(name)).toList())));
    }
    return IntStream.rangeClosed(0, model.lastColumn())
        .filter(i -> isJson || inAll.contains(columns.get(i)))
        .max()
        .orElse(model.lastColumn());
  }

  @Override
  protected long submit(
      TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
    long lines = 0;
    for (int slice = selection.fromSlice(); slice < selection.toSlice(); slice++) {
      if (isNumberedApart) {
        lines = slice * LINES_PER_PART;
      } else {
        markStart(parts.get(slice), lines);
      }
      lines += submitPart(parts.get(slice), lines, selection, tasks);
    }
    return lines;
  }

  @Override
  public void numberSlicesApart() {
    isNumberedApart = true;
    for (int slice = 0; slice < parts.size(); slice++) {
      markStart(parts.get(slice), slice * LINES_PER_PART);
    }
  }

  /** Returns empty unless all parts with the column agree. */
  @Override
  public Optional<ParquetType> declaredType(int column) {
    if (column >= columns.size()) {
      return Optional.empty();
    }
    Set<Optional<ParquetType>> types = new HashSet<>();
    inputs.forEach((part, input) -> {
      int place = formats.get(part).names().indexOf(columns.get(column));
      if (place >= 0) {
        types.add(input.declaredType(place));
      }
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
    int[] places =
        !own.hasHeader() || own.names().equals(columns)
            ? IntStream.range(0, columns.size()).toArray()
            : columns.stream().mapToInt(own.names()::indexOf).toArray();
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
                    column < places.length && places[column] >= 0
                        ? block.column(places[column])
                        : ofFolder(part, column, block.rows(), ofTable.numbers()));
    Consumer<Supplier<ColumnBlock>> ownTasks =
        task ->
            tasks.accept(() ->
                arranged.apply(own.converted(requireWholeRows(part, folder.reading(part, task)))));
    return folder.reading(
        part, () -> input.submit(own.isDelimited() ? own.ofPart() : own, ofPart, ownTasks));
  }

  /**
   * Returns a column that a part does not have: the value of its key=value folder, or else empty.
   */
  private Column ofFolder(PartFolder.Part part, int column, int rows, NumberText numbers) {
    boolean isKey = column >= columns.size();
    String name = isKey ? keys.get(column - columns.size()) : columns.get(column);
    boolean isNull = !isKey && formats.get(part).syntax() instanceof JsonLines;
    Column cells =
        Column.repeating(isNull ? "" : part.partition().getOrDefault(name, ""), rows, numbers);
    return mixedKeys.contains(name) ? CommonTypes.respelled(cells, numbers) : cells;
  }

  private ColumnBlock requireWholeRows(PartFolder.Part part, ColumnBlock block) {
    TableFormat own = formats.get(part);
    for (ColumnBlock.Irregular row : block.irregular()) {
      if (row.cells() <= own.lastColumn() || row.cells() > own.columns()) {
        if (!own.hasHeader()) {
          requireCommonColumnsInLargest();
        }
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
      requireAmong(largest, own, most.get(0), columnsOf(most.get(0)));
    }
  }

  private List<String> columnsOf(PartFolder.Part part) {
    return folder.reading(part, () -> inputs.get(part).columns(formats.get(part)));
  }

  private void requireAmong(
      PartFolder.Part part, List<String> names, PartFolder.Part other, List<String> allowed) {
    String rule = "; parts with a header may gain columns, but one of them must have all";
    names.stream()
        .filter(Predicate.not(Set.copyOf(allowed)::contains))
        .findFirst()
        .ifPresent(name -> {
          throw folder.numbered(
              part,
              new DataException(
                      "%s has a column '%s', unlike %s%s"
                          .formatted(part.path(), name, other.path(), rule))
                  .sharing("the file differs in its columns from another part" + rule));
        });
  }

  /**
   * Returns the lines of all parts as one text, for LIBSVM, which has neither header nor columns.
   *
   * @param allNotes receives notes on how the folder is read
   */
  public TextFile lines(List<Note> allNotes, ReadingVersion reading) {
    DeadFiles.check(folder.path(), paths(), reading).ifPresent(allNotes::add);
    allNotes.addAll(notes);
    if (!largest.partition().isEmpty()) {
      allNotes.add(Note.of("key=value folders give no feature in LIBSVM format"));
    }
    long lines = 0;
    for (PartFolder.Part part : inputs.keySet()) {
      markStart(part, lines);
      lines += folder.reading(part, () -> countLines(part.path()));
    }
    return asText.apply(largest.path()).from(name(), () -> new JoinedLines(paths()));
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

  private void markStart(PartFolder.Part part, long linesBefore) {
    addOrigin(linesBefore + 1, folder.path().relativize(part.path()), 1);
  }

  private List<Path> paths() {
    return parts.stream().map(PartFolder.Part::path).toList();
  }
}
