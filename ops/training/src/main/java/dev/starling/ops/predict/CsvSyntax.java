package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.text.CsvText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** CSV with a header of {@code names}. */
record CsvSyntax(List<String> names, DecimalMark decimal) implements LineSyntax {
  @Override
  public String header() {
    return names.stream()
        .map(name -> CsvText.of(name, decimal.separator()))
        .collect(Collectors.joining(String.valueOf(decimal.separator()), "", "\n"));
  }

  @Override
  public List<String> delimiters() {
    List<String> all = new ArrayList<>(List.of(""));
    all.addAll(Collections.nCopies(names.size() - 1, String.valueOf(decimal.separator())));
    all.add("\n");
    return all;
  }

  @Override
  public String cell(Cell cell) {
    // A number is no formula, and contains no delimiter.
    return cell.isNumber()
        ? decimal.number(cell.text())
        : CsvText.of(cell.text(), decimal.separator());
  }

  @Override
  public String probability(float value) {
    return decimal.number(String.valueOf(value));
  }
}
