package dev.starling.model;

import java.util.Arrays;

/**
 * The constants of one column's embedding, which are fitted on the training rows and saved with the
 * model. An embedding is a table with a vector of {@link #width} values per entry. The last entry
 * is that of a missing number or an unknown category. The arrays must not be modified.
 */
public sealed interface ColumnEmbedding {

  /** Returns the column's first feature in the schema. */
  int feature();

  /** Returns the number of values that the column becomes. */
  int width();

  /** Returns the number of vectors in the table. */
  int entries();

  /** Returns the length of the embedding's slice of θ. */
  default long parameters() {
    return (long) entries() * width();
  }

  /**
   * Returns the table, entries × width and row-major.
   *
   * @param offset the start of the embedding's slice of θ
   */
  float[] table(float[] theta, int offset);

  /**
   * A function of a number that is linear between the knots, and constant beyond them. All
   * components are in the unit of the scaled feature.
   *
   * @param knots at least two, strictly ascending; each has an entry
   * @param median the zero of the linear term
   * @param spread the unit of the linear term, above 0
   */
  record Numeric(int feature, int width, float[] knots, float median, float spread)
      implements ColumnEmbedding {
    static final int MAX_WIDTH = 4;

    public Numeric {
      require(
          feature >= 0 && width >= 1 && width <= MAX_WIDTH,
          feature,
          "a width from 1 to " + MAX_WIDTH);
      require(knots.length >= 2, feature, "at least two knots");
      for (int i = 0; i < knots.length; i++) {
        require(
            Float.isFinite(knots[i]) && (i == 0 || knots[i] > knots[i - 1]),
            feature,
            "finite, ascending knots");
      }
      require(Float.isFinite(median) && spread > 0, feature, "a median and a spread above 0");
    }

    @Override
    public int entries() {
      return knots.length + 1;
    }

    @Override
    public float[] table(float[] theta, int offset) {
      float[] table = Arrays.copyOfRange(theta, offset, offset + entries() * KnotTable.STRIDE);
      KnotTable knotTable = new KnotTable(this);
      knotTable.fromParameters(table);
      knotTable.removePadding(table);
      return Arrays.copyOf(table, entries() * width);
    }
  }

  /**
   * A vector per category.
   *
   * @param rows the training rows of each category, and last those of all other values
   */
  record Categorical(int feature, int width, int[] rows) implements ColumnEmbedding {
    public Categorical {
      require(feature >= 0 && width >= 1, feature, "a width of at least 1");
      require(
          rows.length >= 2 && Arrays.stream(rows).allMatch(count -> count >= 0),
          feature,
          "the number of rows of each category");
    }

    @Override
    public int entries() {
      return rows.length;
    }

    @Override
    public float[] table(float[] theta, int offset) {
      return Arrays.copyOfRange(theta, offset, offset + entries() * width);
    }
  }

  private static void require(boolean holds, int feature, String need) {
    if (!holds) {
      throw new IllegalArgumentException("the embedding of feature " + feature + " needs " + need);
    }
  }
}
