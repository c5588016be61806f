package dev.starling.model;

import dev.starling.data.DataSchema;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Adapts a PyTorch module to a function of θ, which holds the module's parameters and then its
 * floating-point buffers, each in row-major order. These tensors are views of memory that this
 * class shares with a worker ({@code starling_worker/model.py}), and into which it copies θ and the
 * batch for every call. Used by one thread at a time.
 */
public final class TorchModel implements LibraryModel {
  /** How a tensor changes. The worker uses the same names. */
  private enum Role {
    TRAINED(TensorSpans.Kind.WEIGHTS),
    /** A frozen parameter, or a buffer such as a mask, which mixing must not even round. */
    LOCAL(TensorSpans.Kind.WEIGHTS),
    MEAN(TensorSpans.Kind.STATISTIC),
    VARIANCE(TensorSpans.Kind.VARIANCE);

    private final TensorSpans.Kind kind;

    Role(TensorSpans.Kind kind) {
      this.kind = kind;
    }
  }

  /**
   * @param label the name in the state_dict and the shape, such as {@code fc.weight[10,64]}
   */
  private record Part(String label, Role role, LayerRange range) {
    boolean isStatistic() {
      return role.kind != TensorSpans.Kind.WEIGHTS;
    }

    String module() {
      return label.substring(0, label.lastIndexOf('.') + 1);
    }
  }

  private final PythonWorker worker;
  private final int classes;
  private final List<Part> parts = new ArrayList<>();
  private final List<Part> untrained;
  private final int[] own;
  private final int[] statistics;
  private final int[] variances;
  private final ParameterVector parameters;
  private final ParameterVector gradients;
  private final ParameterVector inputs;
  private final ParameterVector targets;
  private final ParameterVector weights;
  private final ParameterVector predictions;
  private final ByteBuffer request = ByteBuffer.allocate(2 * Long.BYTES + 2 * Integer.BYTES);
  private long seed;
  private long step;
  private Path datasetFile;

  TorchModel(PythonWorker worker, TorchSpec spec, int features, int classes, int maxBatch) {
    this.worker = worker;
    this.classes = classes;
    String described =
        worker.call(
            "build",
            spec.code().file().toString(),
            spec.code().name(),
            spec.code().options(),
            Integer.toString(features),
            Integer.toString(classes));
    int length = 0;
    for (String line : described.lines().toList()) {
      String[] fields = line.split(" ", 3);
      LayerRange range = new LayerRange(length, Integer.parseInt(fields[1]));
      parts.add(new Part(fields[2], Role.valueOf(fields[0]), range));
      length += range.length();
    }
    if (!spec.definition().isEmpty() && !spec.definition().equals(layout())) {
      throw new IllegalArgumentException(
          "%s has the tensors %s, but the saved model has %s"
              .formatted(spec.code(), layout(), spec.definition()));
    }
    untrained = parts.stream().filter(part -> part.role != Role.TRAINED).toList();
    own = indicesOf(part -> part.role == Role.LOCAL || spec.areStatisticsLocal());
    statistics = indicesOf(Part::isStatistic);
    variances = indicesOf(part -> part.role == Role.VARIANCE);
    parameters = share(length);
    gradients = share(length);
    inputs = share((long) maxBatch * features);
    targets = share(maxBatch);
    weights = share(maxBatch);
    predictions = share((long) maxBatch * outputs());
    worker.call("bind");
  }

  private int[] indicesOf(Predicate<Part> isChosen) {
    return untrained.stream()
        .filter(isChosen)
        .map(Part::range)
        .flatMapToInt(range -> IntStream.range(range.offset(), range.offset() + range.length()))
        .toArray();
  }

  private ParameterVector share(long values) {
    if (values > Integer.MAX_VALUE / Float.BYTES) {
      throw new IllegalArgumentException(
          "a PyTorch model and its batch may each have 2 GiB, not %,d values".formatted(values));
    }
    return ParameterVector.over(worker.share((int) values * Float.BYTES));
  }

  /** Returns the name and the shape of each tensor in θ, separated by spaces. */
  public String layout() {
    return parts.stream().map(Part::label).collect(Collectors.joining(" "));
  }

  /** Returns the vector that every step writes; passing it as the gradient spares a copy. */
  public ParameterVector sharedGradient() {
    return gradients;
  }

  @Override
  public int parameters() {
    return parameters.length();
  }

  @Override
  public int outputs() {
    return Math.max(1, classes);
  }

  @Override
  public boolean classifies() {
    return classes > 0;
  }

  /** Returns a range for each run of tensors that belong to one submodule. */
  @Override
  public List<LayerRange> layerRanges() {
    long[] lengths = new long[parts.size()];
    int layer = 0;
    for (int i = 0; i < lengths.length; i++) {
      layer = parts.get(i).module().equals(parts.get(layer).module()) ? layer : i;
      lengths[layer] += parts.get(i).range.length();
    }
    return LayerRange.consecutive(lengths);
  }

  @Override
  public TensorSpans tensors() {
    return TensorSpans.of(
        parts.stream()
            .collect(Collectors.toMap(part -> part.range.offset(), part -> part.role.kind)));
  }

  @Override
  public int[] ownParameters() {
    return own;
  }

  @Override
  public int[] runningStatistics() {
    return statistics;
  }

  @Override
  public int[] runningVariances() {
    return variances;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    worker.call("initialise", Long.toUnsignedString(random.nextLong()));
    theta.copyFrom(parameters);
  }

  @Override
  public void beforeBatch(RandomStream random) {
    seed = random.nextLong();
  }

  @Override
  public void beforeStep(long step, long epoch, boolean decouplesDecay) {
    this.step = step;
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    boolean isWeighted = false;
    for (int row = 0; row < batch.rows(); row++) {
      targets.set(row, batch.target(row));
      weights.set(row, batch.weight(row));
      isWeighted |= batch.weight(row) != 1;
    }
    double loss = ByteBuffer.wrap(compute("train", theta, batch, isWeighted)).getDouble();
    if (!gradient.equals(gradients)) {
      gradient.copyFrom(gradients);
    }
    // The forward pass has updated the buffers.
    copyUntrainedTo(theta);
    return loss;
  }

  /** Undoes the optimizer's weight decay and momentum for the tensors that it must not train. */
  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    copyUntrainedTo(theta);
  }

  private void copyUntrainedTo(ParameterVector theta) {
    for (Part part : untrained) {
      part.range.of(theta).copyFrom(part.range.of(parameters));
    }
  }

  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    compute("predict", theta, batch, false);
    predictions.copyTo(0, outputs, 0, batch.rows() * outputs());
  }

  private byte[] compute(String method, ParameterVector theta, Batch batch, boolean isWeighted) {
    if (!Objects.equals(datasetFile, batch.datasetFile())) {
      worker.call("open_dataset", Objects.toString(batch.datasetFile(), ""));
      datasetFile = batch.datasetFile();
    }
    parameters.copyFrom(theta);
    int values = batch.rows() * batch.width();
    inputs.slice(0, values).copyFrom(batch.features().slice(0, values));
    request.clear().putLong(seed).putLong(step).putInt(batch.rows()).putInt(isWeighted ? 1 : 0);
    return worker.call(method, request.array());
  }

  /** Writes the module's {@code state_dict}, as {@code torch.save} does. */
  @Override
  public void write(DataSchema data, float[] theta, OutputStream out) throws IOException {
    parameters.copyFrom(theta);
    out.write(worker.call("state_dict", new byte[0]));
  }

  @Override
  public void close() {
    CloseHelper.closeAll(parameters, gradients, inputs, targets, weights, predictions, worker);
  }
}
