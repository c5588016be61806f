package dev.starling.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.data.DataSchema;
import dev.starling.data.DatasetReference;
import dev.starling.model.TorchLayout.Role;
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
import org.agrona.CloseHelper;

/**
 * Adapts a PyTorch module to a function of θ, which has the tensors of a {@link TorchLayout}. These
 * are views of memory that this class shares with a worker ({@code starling_worker/model.py}), and
 * into which it copies θ and the batch for every call. Used by one thread at a time.
 */
public final class TorchModel implements LibraryModel {
  private static final int REQUEST_BYTES = Long.BYTES + 3 * Integer.BYTES;

  private final PythonWorker worker;
  private final TorchSpec spec;
  private final int classes;
  private final TorchLayout layout;
  private final TensorSpans spans;
  private final List<LayerRange> untrained;
  private final int[] statistics;
  private final int[] variances;
  private final ParameterVector parameters;
  private final ParameterVector gradients;
  private final ParameterVector inputs;
  private final ParameterVector targets;
  private final ParameterVector weights;
  private final ParameterVector predictions;
  private final byte[] request = new byte[REQUEST_BYTES];
  private long seed;
  private int learner;
  private int addedLearners;
  private List<LayerRange> withoutGradient = List.of();
  private DatasetReference dataset;

  TorchModel(PythonWorker worker, TorchSpec spec, int features, int classes, int maxBatch) {
    this.worker = worker;
    this.spec = spec;
    this.classes = classes;
    boolean isSaved = !spec.savedLabels().isEmpty();
    String described =
        worker.setUp(
            "build",
            spec.code().file().toString(),
            spec.code().name(),
            spec.code().options(),
            Integer.toString(features),
            Integer.toString(classes),
            Long.toUnsignedString(spec.seed().orElse(0)),
            spec.seed().isEmpty() ? "1" : "2",
            Boolean.toString(!isSaved && spec.seed().isPresent()));
    worker.requireSameCode();
    layout =
        isSaved
            ? new TorchLayout(described, spec.savedLabels(), spec.code())
            : new TorchLayout(described);
    spans = layout.spans();
    untrained = layout.ranges(role -> role != Role.TRAINED);
    statistics = layout.indices(role -> role.isRunningStatistic() || role == Role.BUFFER);
    variances = layout.indices(role -> role == Role.VARIANCE);
    parameters = share(layout.length());
    gradients = share(layout.length());
    inputs = share((long) maxBatch * features);
    targets = share(maxBatch);
    weights = share(maxBatch);
    predictions = share((long) maxBatch * outputs());
    worker.setUp("bind");
  }

  private ParameterVector share(long values) {
    if (values > Integer.MAX_VALUE / Float.BYTES) {
      throw new IllegalArgumentException(
          "a PyTorch model and its batch may each have 2 GiB, not %,d values".formatted(values));
    }
    return ParameterVector.over(worker.share((int) values * Float.BYTES));
  }

  public TorchLayout layout() {
    return layout;
  }

  /** Returns what a saved model needs besides its code: the tensors in θ, and the module's seed. */
  public String definition() {
    return spec.definitionWith(layout.labels());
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

  @Override
  public List<LayerRange> layerRanges() {
    return layout.layers();
  }

  @Override
  public TensorSpans tensors() {
    return spans;
  }

  @Override
  public int[] ownParameters() {
    return layout.indices(this::isOwn);
  }

  /** Returns the {@link #ownParameters} as ranges, since a frozen model has many millions. */
  List<LayerRange> ownRanges() {
    return layout.ranges(this::isOwn);
  }

  private boolean isOwn(Role role) {
    return role.isRunningStatistic() ? spec.areStatisticsLocal() : role != Role.TRAINED;
  }

  /** Includes the other buffers of floats, which a batch may change in the same way. */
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
    initialise(theta, random.nextLong());
  }

  /** Sets θ to the tensors of the module that is made under a seed. */
  public void initialise(ParameterVector theta, long moduleSeed) {
    worker.retrying(() -> worker.call("initialise", Long.toUnsignedString(moduleSeed)));
    theta.copyFrom(parameters);
  }

  /**
   * Returns a new number for {@link #selectLearner}. The worker keeps under it what the learner's
   * batches change in the module outside θ.
   */
  int addLearner() {
    return ++addedLearners;
  }

  void selectLearner(int number) {
    learner = number;
  }

  @Override
  public void beforeBatch(RandomStream random) {
    seed = random.nextLong();
  }

  @Override
  public void beforeStep(long step, long epoch, boolean decouplesDecay) {}

  /** Also changes θ as the forward pass has changed the module, such as its running statistics. */
  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    ByteBuffer reply = ByteBuffer.wrap(compute("train", theta, batch, request));
    double loss = reply.getDouble();
    withoutGradient = reply.hasRemaining() ? new ArrayList<>() : List.of();
    while (reply.hasRemaining()) {
      withoutGradient.add(layout.range(reply.getInt()));
    }
    if (!gradient.equals(gradients)) {
      gradient.copyFrom(gradients);
    }
    theta.copyFrom(parameters);
    return loss;
  }

  /** Returns the trained tensors that the last batch gave no gradient, ascending. */
  List<LayerRange> withoutGradient() {
    return withoutGradient;
  }

  /** Undoes the optimizer's weight decay and momentum for the tensors that have no gradient. */
  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    untrained.forEach(range -> range.of(theta).copyFrom(range.of(parameters)));
    withoutGradient.forEach(range -> range.of(theta).copyFrom(range.of(parameters)));
  }

  /** Also gives the batch the targets that came with the inputs: a Dataset may draw them anew. */
  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    compute("predict", theta, batch, request);
    predictions.copyTo(0, outputs, 0, batch.rows() * outputs());
    batch.replaceTargets(targets);
  }

  /**
   * Compares a few steps from θ with plain PyTorch on another instance of the module. Later calls
   * may be slower.
   *
   * @param theta the result of {@link #initialise} for the seed of the {@link TorchSpec}
   * @throws dev.starling.python.PythonException naming a tensor that differs
   */
  public void checkTraining(ParameterVector theta, Batch batch) {
    compute("check_training", theta, batch, request);
  }

  /**
   * Loads what {@link #write} has written for θ into a new module, and compares their outputs.
   * Later calls may be slower.
   *
   * @throws dev.starling.python.PythonException if they differ
   */
  public void checkExport(ParameterVector theta, Batch batch, Path file) {
    byte[] path = file.toAbsolutePath().toString().getBytes(UTF_8);
    byte[] argument = new byte[REQUEST_BYTES + path.length];
    System.arraycopy(path, 0, argument, REQUEST_BYTES, path.length);
    compute("check_export", theta, batch, argument);
  }

  /**
   * @param argument begins with room for the request
   */
  private byte[] compute(String method, ParameterVector theta, Batch batch, byte[] argument) {
    return worker.retrying(() -> computeOnce(method, theta, batch, argument));
  }

  private byte[] computeOnce(String method, ParameterVector theta, Batch batch, byte[] argument) {
    if (!Objects.equals(dataset, batch.dataset())) {
      open(batch.dataset());
    }
    byte[] reply;
    do {
      parameters.copyFrom(theta);
      int values = batch.rows() * batch.width();
      inputs.slice(0, values).copyFrom(batch.features().slice(0, values));
      boolean isWeighted = false;
      for (int row = 0; row < batch.rows(); row++) {
        targets.set(row, batch.target(row));
        weights.set(row, batch.weight(row));
        isWeighted |= batch.weight(row) != 1;
      }
      ByteBuffer.wrap(argument)
          .putLong(seed)
          .putInt(learner)
          .putInt(batch.rows())
          .putInt(isWeighted ? 1 : 0);
      // The worker replies nothing if it has spent θ on finding out how to call the module.
      reply = worker.callOnBatch(method, argument, batch.rows());
    } while (reply.length == 0);
    return reply;
  }

  private void open(DatasetReference other) {
    List<String> texts = new ArrayList<>();
    if (other != null) {
      texts.addAll(List.of(other.file().toString(), Boolean.toString(other.isLabelled())));
      texts.addAll(other.classes());
    }
    worker.setUp("open_dataset", texts.toArray(String[]::new));
    dataset = other;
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
