package dev.starling.model;

import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.List;

/** Concatenates the embeddings of a table's columns, in the outputs and in θ. */
final class EmbeddingBlock implements InputBlock {

  /** The forward and backward pass of one column. */
  interface Lookup {
    void initialise(ParameterVector theta, RandomStream random);

    default void freeze(ParameterVector theta) {}

    /**
     * Writes the column's vector for each row to its {@link Place} in {@code outputs}.
     *
     * @param noise the source of dropout; null for none
     */
    void forward(ParameterVector theta, Batch batch, RandomStream noise, float[] outputs);

    /** Overwrites the column's slice of the gradient, for the rows of the last forward pass. */
    void backward(ParameterVector theta, int rows, float[] derivatives, ParameterVector gradient);
  }

  /**
   * The position of a column.
   *
   * @param parameter its offset in θ
   * @param output its offset in a row of the outputs
   * @param stride the length of such a row
   */
  record Place(int parameter, int output, int stride) {}

  private final int features;
  private final int outputs;
  private final int parameters;
  private final Lookup[] lookups;

  /** The outputs during the forward pass, and their derivatives during the backward pass. */
  private final float[] values;

  /** The off-heap copy of {@link #values}. */
  private final ParameterVector matrix;

  EmbeddingBlock(int features, List<ColumnEmbedding> columns, int maxRows) {
    this.features = features;
    parameters =
        Network.requireFewEnough(columns.stream().mapToLong(ColumnEmbedding::parameters).sum());
    outputs = columns.stream().mapToInt(ColumnEmbedding::width).sum();
    lookups = new Lookup[columns.size()];
    int mostEntries =
        columns.stream()
            .filter(ColumnEmbedding.Numeric.class::isInstance)
            .mapToInt(ColumnEmbedding::entries)
            .max()
            .orElse(0);
    float[] table = new float[mostEntries * KnotTable.STRIDE];
    int parameter = 0;
    int output = 0;
    for (int i = 0; i < lookups.length; i++) {
      ColumnEmbedding column = columns.get(i);
      Place place = new Place(parameter, output, outputs);
      lookups[i] =
          column instanceof ColumnEmbedding.Numeric numeric
              ? new NumberLookup(numeric, place, maxRows, table)
              : new CategoryLookup((ColumnEmbedding.Categorical) column, place, maxRows);
      parameter += (int) column.parameters();
      output += column.width();
    }
    values = new float[Math.multiplyExact(maxRows, outputs)];
    matrix = ParameterVector.allocate(values.length);
  }

  @Override
  public int features() {
    return features;
  }

  @Override
  public int outputs() {
    return outputs;
  }

  @Override
  public int parameters() {
    return parameters;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    for (Lookup lookup : lookups) {
      lookup.initialise(theta, random);
    }
  }

  @Override
  public void freeze(ParameterVector theta) {
    List.of(lookups).forEach(lookup -> lookup.freeze(theta));
  }

  @Override
  public void forward(ParameterVector theta, Batch batch, RandomStream noise, Dense first) {
    for (Lookup lookup : lookups) {
      lookup.forward(theta, batch, noise, values);
    }
    matrix.copyFrom(0, values, 0, batch.rows() * outputs);
    first.forward(theta, matrix, batch.rows());
  }

  @Override
  public void backward(ParameterVector theta, Batch batch, Dense first, ParameterVector gradient) {
    int rows = batch.rows();
    first.gradient(matrix, rows, gradient);
    first.propagateTo(theta, rows, matrix);
    matrix.copyTo(0, values, 0, rows * outputs);
    for (Lookup lookup : lookups) {
      lookup.backward(theta, rows, values, gradient);
    }
  }

  @Override
  public void close() {
    matrix.close();
  }
}
