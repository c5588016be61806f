package dev.starling.data.sample;

import dev.starling.data.DateOrder;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.table.block.Column;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TimeText;
import dev.starling.random.RandomStream;

/** The number by which rows are ordered before they are cut into the three sets. */
public enum SplitKey {
  /** A hash of the row's position. */
  POSITION,
  /** A hash of a cell. */
  GROUP,
  NUMBER,
  DAY_FIRST_DATE,
  MONTH_FIRST_DATE;

  private static final NumberText NUMBERS = new NumberText(false);

  public boolean isTime() {
    return this != POSITION && this != GROUP;
  }

  /** Returns the key of a cell; NaN if the cell is invalid. Only groups depend on the seed. */
  double of(String cell, long seed, ReadingVersion reading) {
    return switch (this) {
      case POSITION -> throw new IllegalStateException("a random split reads no cell");
      case GROUP -> cell.isEmpty() ? Double.NaN : RandomStream.named(seed, cell, 0).nextDouble();
      case NUMBER -> NUMBERS.of(cell);
      case DAY_FIRST_DATE, MONTH_FIRST_DATE -> TimeText.epochSeconds(cell, order(), reading);
    };
  }

  /** Returns the key of each entry, without printing typed times as text. */
  public double[] of(Column cells, long seed, ReadingVersion reading) {
    return cells.perEntry(entry ->
        this == GROUP || this == NUMBER
            ? of(cells.text(entry), seed, reading)
            : cells.epochSeconds(entry, order(), reading));
  }

  private DateOrder order() {
    return this == DAY_FIRST_DATE ? DateOrder.DAY_FIRST : DateOrder.MONTH_FIRST;
  }
}
