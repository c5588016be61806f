package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.SampleBlock;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** A file of samples that can be read in multiple passes. */
public interface SampleFile extends SampleBlock.Source {
  String name();

  /** Returns the number of samples, at least 0. */
  int size();

  /** Returns the rows of the file that are no samples, numbered from 0. */
  default BitSet dropped() {
    return new BitSet();
  }

  /** Returns the unfitted schema: columns and target, without scales or imputation values. */
  DataSchema schema();

  /** Returns whether columns with outliers or heavy tails are to be compressed before scaling. */
  default boolean hasRobustScaling() {
    return false;
  }

  /**
   * Returns each sample's weight in the training loss, in file order; null if the file has none.
   *
   * @throws DataException if a weight is not a number of at least 0
   */
  default double[] weights() {
    return null;
  }

  /** Returns each sample's target, in file order. */
  double[] targets();

  /** Returns whether {@link #cells} knows a column. */
  default boolean hasColumn(String column) {
    return false;
  }

  /**
   * Returns each sample's text in a column, which need not be a feature, in file order.
   *
   * @param column a name, or a number from 1
   * @throws DataException if there is no such column, or it is the target
   */
  default List<String> cells(String column) {
    throw new DataException(name() + " has no column '" + column + "'; only tables have columns");
  }

  /**
   * Returns the same samples with only those categories that the training set would have by itself.
   *
   * @param isTraining tests the index of a sample
   * @param notes receives a note if categories are left out
   */
  default SampleFile withCategoriesOf(IntPredicate isTraining, List<String> notes) {
    return this;
  }

  /** Returns the cells of a table, which do not depend on the schema's scales and categories. */
  default Optional<Cells> codedCells() {
    return Optional.empty();
  }

  /** Returns a warning for each column that holds categories for which there is no feature. */
  default List<String> unknownCategories() {
    return List.of();
  }

  /**
   * Counts the samples of each category, including those that the schema lacks.
   *
   * @return one index for each categorical column; empty unless the file is a table
   */
  default List<CategoryIndex> countCategories() {
    return List.of();
  }

  /** Returns the non-zero features if the samples are to be stored sparsely. */
  default Optional<SparseSamples> sparse() {
    return Optional.empty();
  }
}
