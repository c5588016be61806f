package dev.starling.data.table.format;

import dev.starling.data.ColumnList;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.NormalCell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Parquet file as a table. Decides which of its vectors become columns.
 *
 * <p>A list or vector gives features if {@code keep=} names it, or if the table has no other
 * columns than the target, those in {@code --without}, a row index such as {@code id}, and those of
 * {@code key=value} folders.
 */
final class ParquetInput extends TableInput {
  private final ParquetFile plain;
  private ParquetFile file;
  private List<Note> notesOnVectors = List.of();

  ParquetInput(ParquetFile file) {
    plain = file;
    this.file = file;
  }

  /** Gives the files of one table the same reading. */
  static void prepare(List<ParquetInput> inputs, TableOptions options, DataSchema known) {
    List<ParquetFile> files = inputs.stream().map(input -> input.plain).toList();
    List<FeatureColumn> features = known == null || files.isEmpty() ? List.of() : known.columns();
    Map<String, Integer> lengths = new LinkedHashMap<>();
    List<Note> notes = new ArrayList<>();
    for (String vector :
        files.stream().flatMap(each -> each.vectors().stream()).distinct().toList()) {
      int needed = lengthIn(features, vector);
      boolean isNamed = needed > 0 || options.keep().contains(vector);
      if (isNamed
          || (known == null
              && options.reading().has(ReadingRule.VECTORS)
              && !options.without().contains(vector)
              && files.stream()
                  .anyMatch(
                      each -> each.vectors().contains(vector) && lacksFeatures(each, options)))) {
        List<Integer> found =
            files.stream()
                .filter(each -> each.vectors().contains(vector))
                .map(each -> each.lengthsOf(vector))
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(List.of(needed));
        int length = found.get(0);
        TableLimits.requireColumns(files.get(0).name(), 1, length);
        if (isNamed || found.size() == 1) {
          lengths.put(vector, length);
          if (length > needed) {
            notes.add(
                needed == 0
                    ? Note.of(
                        "the vector '%1$s' is read as the columns %1$s.0 to %1$s.%2$d"
                            .formatted(vector, length - 1))
                    : Note.warning(
                        "the vector '%s' has %d elements, of which the model reads only the first %d"
                            .formatted(vector, length, needed)));
          }
        }
      }
    }
    Set<String> categorical =
        features.stream()
            .filter(column -> column.isCategorical() && !known.units().containsKey(column.name()))
            .map(FeatureColumn::name)
            .collect(Collectors.toSet());
    Set<String> durations =
        options.reading().has(ReadingRule.DURATIONS_AS_TIME) ? durations(files, known) : Set.of();
    for (ParquetInput input : inputs) {
      input.notesOnVectors = notes;
      // A model that has learnt bytes or infinite dates as categories goes on getting them.
      input.file =
          input.plain.with(
              lengths,
              column ->
                  options.reading().has(ReadingRule.STORED_TYPES) && !categorical.contains(column),
              durations);
    }
  }

  /** Returns the columns whose TIME is a duration. A model gets them as it did in training. */
  private static Set<String> durations(List<ParquetFile> files, DataSchema known) {
    Set<String> durations =
        files.stream()
            .flatMap(ParquetFile::durations)
            .collect(Collectors.toCollection(HashSet::new));
    if (known != null) {
      known.categoricalColumns().forEach(column -> durations.remove(column.name()));
      if (!known.target().isNumber()) {
        durations.remove(known.target().name());
      }
      durations.addAll(known.units().keySet());
    }
    return durations;
  }

  private static int lengthIn(List<FeatureColumn> features, String vector) {
    Pattern element = Pattern.compile(Pattern.quote(NormalCell.of(vector)) + "\\.(\\d{1,9})");
    return features.stream()
        .map(column -> element.matcher(column.name()))
        .filter(Matcher::matches)
        .mapToInt(match -> Integer.parseInt(match.group(1)) + 1)
        .max()
        .orElse(0);
  }

  /** Returns whether each scalar column is the target, is excluded, or identifies the row. */
  private static boolean lacksFeatures(ParquetFile file, TableOptions options) {
    // The options' numbers will count the columns without the type and size of Spark's vectors.
    ParquetFile scalars =
        file.with(
            file.vectors().stream().collect(Collectors.toMap(name -> name, name -> 0)),
            column -> false,
            Set.of());
    Set<Integer> declared = scalars.indices();
    List<String> names = scalars.names();
    Set<String> named = new HashSet<>(ColumnList.resolve(options.without(), names));
    named.add(options.target());
    return IntStream.range(0, names.size())
            .filter(i -> !declared.contains(i) && !named.contains(Integer.toString(i + 1)))
            .mapToObj(names::get)
            .filter(name -> !named.contains(name) && !ColumnNames.isOfRowIndex(name))
            .count()
        <= (options.target().isEmpty() ? 1 : 0);
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public long expectedRows() {
    return file.rows();
  }

  @Override
  public TableFormat format(TableOptions options, DataSchema known) {
    return CommonTypes.formats(List.of(this), options, known, any -> ownFormat(options, known))
        .get(0);
  }

  @Override
  public TableFormat ownFormat(TableOptions options, DataSchema known) {
    List<String> notes = new ArrayList<>();
    String unread = "lists and maps are not read: " + ColumnNames.listed(file.repeated());
    if (!file.repeated().isEmpty()) {
      notes.add(known == null ? unread + " (" + TableFormat.LIST_ADVICE + ")" : unread);
    }
    List<String> names =
        ColumnNames.unique(file.names().stream().map(NormalCell::of).toList(), notes);
    if (names.isEmpty() || file.repeated().stream().anyMatch(options.keep()::contains)) {
      String reason =
          " has lists or maps that cannot be features; only lists of numbers of one length can";
      throw new DataException(name() + reason + ": " + ColumnNames.listed(file.repeated()))
          .sharing("the file" + reason);
    }
    TableLimits.requireColumns(name(), 1, names.size());
    boolean hasTypes = options.reading().has(ReadingRule.STORED_TYPES);
    Map<String, String> storage = new HashMap<>();
    Stream.concat(file.repeated().stream(), file.vectors().stream())
        .forEach(list -> storage.put(list, CommonTypes.LIST));
    IntStream.range(0, hasTypes ? file.scalars() : 0)
        .forEach(i -> file.storageOf(i).ifPresent(type -> storage.put(names.get(i), type)));
    Set<Integer> fields =
        options.reading().has(ReadingRule.VECTORS) ? file.vectorFields() : Set.of();
    // With a schema, the categories of the model decide whether NA is one.
    return TableFormatBuilder.builder(
            TableFormat.declared(null, names, file.categorical(hasTypes), known == null, notes))
        .lastColumn(
            IntStream.range(0, file.scalars())
                .filter(i -> !fields.contains(i))
                .max()
                .orElse(names.size() - 1))
        .indices(
            Stream.concat(file.indices().stream(), fields.stream()).collect(Collectors.toSet()))
        .storage(storage)
        .build()
        .withNotes(notesOnVectors);
  }

  @Override
  protected long submit(
      TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
    file.read(selection, block -> tasks.accept(() -> block));
    return file.rows();
  }

  @Override
  public int slices() {
    return file.rowGroups();
  }

  @Override
  public Optional<ParquetType> declaredType(int column) {
    return file.typeOf(column);
  }
}
