package dev.starling.ops.onnx;

import dev.starling.data.ColumnMapping;
import dev.starling.data.FeatureColumn;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.text.LetterCase;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the texts that stand for each category. Starling trims a cell, composes its accents and
 * recognizes missing-value markers in any case, whereas ONNX operators only compare bytes, so the
 * graph holds a table of spellings. Stateless.
 */
final class CategorySpellings {
  private static final Pattern INITIAL = Pattern.compile("(?<!\\p{L})\\p{L}");

  private CategorySpellings() {}

  /**
   * Returns the feature index by spelling: each category with composed and with decomposed accents,
   * if case is ignored also in lower case, in capitals and with capital initials, and the
   * missing-value markers, all with and without one space on either side.
   */
  static Map<String, Long> of(FeatureColumn column) {
    Map<String, Long> indices = new LinkedHashMap<>();
    List<String> categories = column.categories();
    for (int index = 0; index < categories.size(); index++) {
      indices.put(categories.get(index), (long) index);
    }
    for (int index = 0; index < categories.size(); index++) {
      String category = categories.get(index);
      for (String text : column.ignoresCase() ? inUsualCases(category) : List.of(category)) {
        addPadded(indices, text, index);
        String decomposed = Normalizer.normalize(text, Normalizer.Form.NFD);
        if (NormalCell.of(decomposed).equals(text)) {
          addPadded(indices, decomposed, index);
        }
      }
    }
    int missing = categories.indexOf(FeatureColumn.MISSING);
    if (missing >= 0) {
      ofMissingValue().forEach(spelling -> addPadded(indices, spelling, missing));
    }
    return indices;
  }

  /** Returns the empty cell, and the missing-value markers in all cases. */
  static List<String> ofMissingValue() {
    return Stream.concat(Stream.of(FeatureColumn.MISSING), NumberText.missingMarkers().stream())
        .flatMap(marker -> inAllCases(marker).stream())
        .toList();
  }

  /** Returns the feature index by the spelling in a site's own table. */
  static Map<String, Long> of(FeatureColumn column, ColumnMapping mapping) {
    Map<String, Long> agreed = of(column);
    List<String> cells = new ArrayList<>(agreed.keySet());
    for (String category : column.categories()) {
      double code = NumberText.withAnyMinus(false).of(category);
      if (Double.isFinite(code)) {
        cells.add(Labels.nameOf((code - mapping.add()) * mapping.divide() / mapping.multiply()));
      }
    }
    Map<String, Long> indices = new LinkedHashMap<>();
    for (String cell : namedBy(mapping, cells)) {
      indices.put(cell, agreed.get(MappedCells.of(mapping, NormalCell.of(cell))));
    }
    indices.values().removeIf(Objects::isNull);
    return indices;
  }

  /** Returns the usual spellings of the cells that a mapping names, and of some others. */
  static List<String> namedBy(ColumnMapping mapping, List<String> others) {
    List<String> asFloats =
        mapping.values().keySet().stream()
            .filter(key -> key.matches("-?\\d+"))
            .map(key -> key + ".0")
            .toList();
    return Stream.of(mapping.values().keySet(), asFloats, mapping.missing(), others)
        .flatMap(Collection::stream)
        .flatMap(cell -> (mapping.lowercase() ? inUsualCases(cell) : List.of(cell)).stream())
        .flatMap(CategorySpellings::padded)
        .toList();
  }

  private static void addPadded(Map<String, Long> indices, String text, long index) {
    padded(text).forEach(each -> indices.putIfAbsent(each, index));
  }

  private static Stream<String> padded(String text) {
    return Stream.of(text, " " + text, text + " ", " " + text + " ");
  }

  /** ONNX's StringNormalizer would cover all cases, but depends on the locales of its host. */
  private static List<String> inUsualCases(String category) {
    if (NumberText.isMissing(category)) {
      return List.of(category);
    }
    String lower = category.toLowerCase(Locale.ROOT);
    Function<MatchResult, String> capital = letter -> letter.group().toUpperCase(Locale.ROOT);
    return Stream.of(
            category,
            lower,
            category.toUpperCase(Locale.ROOT),
            INITIAL.matcher(lower).replaceFirst(capital),
            INITIAL.matcher(lower).replaceAll(capital))
        .filter(text -> LetterCase.folded(text).equals(LetterCase.folded(category)))
        .toList();
  }

  private static List<String> inAllCases(String lowerCase) {
    List<String> spellings = new ArrayList<>(List.of(lowerCase));
    for (int i = 0; i < lowerCase.length(); i++) {
      if (Character.isLetter(lowerCase.charAt(i))) {
        for (String spelling : List.copyOf(spellings)) {
          char[] letters = spelling.toCharArray();
          letters[i] = Character.toUpperCase(letters[i]);
          spellings.add(new String(letters));
        }
      }
    }
    return spellings;
  }
}
