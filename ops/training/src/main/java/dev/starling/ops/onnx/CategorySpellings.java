package dev.starling.ops.onnx;

import dev.starling.data.FeatureColumn;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the texts that stand for each category. Starling trims a cell, composes its accents and
 * recognizes missing-value markers in any case, whereas ONNX operators only compare bytes, so the
 * graph holds a table of spellings. Stateless.
 */
final class CategorySpellings {
  private CategorySpellings() {}

  /**
   * Returns the feature index by spelling: each category with composed and with decomposed accents,
   * and the missing-value markers, all with and without one space on either side.
   */
  static Map<String, Long> of(FeatureColumn column) {
    Map<String, Long> indices = new LinkedHashMap<>();
    List<String> categories = column.categories();
    for (int index = 0; index < categories.size(); index++) {
      indices.put(categories.get(index), (long) index);
    }
    for (int index = 0; index < categories.size(); index++) {
      String category = categories.get(index);
      addPadded(indices, category, index);
      String decomposed = Normalizer.normalize(category, Normalizer.Form.NFD);
      if (NormalCell.of(decomposed).equals(category)) {
        addPadded(indices, decomposed, index);
      }
    }
    int missing = categories.indexOf(FeatureColumn.MISSING);
    if (missing >= 0) {
      for (String marker : NumberText.missingMarkers()) {
        inAllCases(marker).forEach(spelling -> addPadded(indices, spelling, missing));
      }
    }
    return indices;
  }

  private static void addPadded(Map<String, Long> indices, String text, long index) {
    for (String padded : List.of(text, " " + text, text + " ", " " + text + " ")) {
      indices.putIfAbsent(padded, index);
    }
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
