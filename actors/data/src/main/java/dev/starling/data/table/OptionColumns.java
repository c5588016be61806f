package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.table.format.TableFormat;
import java.util.stream.IntStream;

/** Finds the columns that options name for splitting or weighting the rows. Stateless. */
final class OptionColumns {
  private OptionColumns() {}

  static boolean has(TableFormat format, String column) {
    return !column.isEmpty()
        && IntStream.range(0, format.columns())
            .anyMatch(each ->
                column.equals(format.nameOf(each)) || column.equals(Integer.toString(each + 1)));
  }

  static int ofSplit(String file, TableFormat format, int target, String column) {
    return besideTarget(
        file, format, target, column, "is the target, so the rows cannot be split by it");
  }

  static int ofWeights(String file, TableFormat format, int target, String column) {
    return besideTarget(
        file, format, target, column, "cannot be both the target and the sample weight");
  }

  private static int besideTarget(
      String file, TableFormat format, int target, String column, String otherwise) {
    int index = format.columnOf(column, file);
    if (index == target) {
      throw new DataException("%s: %s %s".formatted(file, format.describe(index), otherwise));
    }
    return index;
  }
}
