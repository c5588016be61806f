package dev.starling.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.data.DataSchema;
import dev.starling.data.DatasetReference;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.model.TorchLayout.Role;
import dev.starling.params.Device;
import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorMask;
import dev.starling.params.TensorSpans;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Adapts a PyTorch module to a function of θ, which has the tensors of a {@link TorchLayout}. These
 * are views of memory that this class shares with a worker ({@code starling_worker/model.py}), and
 * into which it copies θ and the batch for every call. With any {@code device} but the CPU, θ and
 * the gradient are instead on a {@link Device} in the worker, which draws the learners' vectors
 * there too. Used by one thread at a time.
 */
public final class TorchModel implements LibraryModel {
  private static final int REQUEST_BYTES = Long.BYTES + 3 * Integer.BYTES;

  private final PythonWorker worker;

  /** Null if the vectors are in the JVM. */
  private final Device device;

  /** The bounds that the device checks; empty if Java waits for each loss. */
  private final Optional<DivergenceSettings> guard;

  private final TorchSpec spec;
  private final int classes;
  private final TorchLayout layout;
  private final TensorSpans spans;
  private final List<LayerRange> untrained;
  private final int[] statistics;
  private final int[] variances;
  private final ParameterVector parameters;
  private final ParameterVector gradients;

  /** Takes the gradient to the user's optimizer, which may change it; null without one. */
  private final ParameterVector direction;

  private final ParameterVector inputs;
  private final ParameterVector targets;
  private final ParameterVector weights;
  private final ParameterVector predictions;
  private final byte[] request = new byte[REQUEST_BYTES];
  private long seed;
  private int[] nextRows = {};
  private long nextSeed;
  private int learner;
  private int addedLearners;
  private TensorMask withGradient = TensorMask.ALL;
  private TensorMask withoutGradient = TensorMask.NONE;
  private DatasetReference dataset;

  /** Null until {@link #withinStep} needs them. */
  private ParameterVector spareParameters;

  private ParameterVector spareGradients;

  /**
   * @param hasLearners whether learners train on this model, and so need its device
   * @param guard see {@link TorchSpec#forLearners}
   */
  TorchModel(
      PythonWorker worker,
      TorchSpec spec,
      int features,
      int classes,
      int maxBatch,
      boolean hasLearners,
      Optional<DivergenceSettings> guard) {
    this.guard = guard.filter(_ -> spec.usesDevice());
    device = spec.usesDevice() ? new Device(new WorkerLink(worker), this.guard.isPresent()) : null;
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
            Boolean.toString(
                spec.seed().isPresent() && (!isSaved || spec.savedLabels().contains(" loss:"))),
            Boolean.toString(hasLearners));
    worker.requireSameCode();
    layout =
        isSaved
            ? new TorchLayout(described, spec.savedLabels(), spec.code())
            : new TorchLayout(described);
    spans = layout.spans();
    untrained = layout.ranges(role -> role != Role.TRAINED);
    statistics = layout.indices(role -> role.isRunningStatistic() || role == Role.BUFFER);
    variances = layout.indices(role -> role == Role.VARIANCE);
    parameters = newVector();
    gradients = newVector();
    direction = spec.hasOptimizer() ? newVector() : null;
    inputs = share((long) maxBatch * features);
    targets = share(maxBatch);
    weights = share(maxBatch);
    predictions = share((long) maxBatch * outputs());
    String[] vectors =
        device == null
            ? new String[0]
            : LongStream.concat(
                    LongStream.of(layout.length()),
                    Stream.of(parameters, gradients, direction)
                        .filter(Objects::nonNull)
                        .mapToLong(device::lend))
                .mapToObj(Long::toString)
                .toArray(String[]::new);
    calling(() -> worker.setUp("bind", vectors));
  }

  private record WorkerLink(PythonWorker worker) implements Device.Link {
    @Override
    public void post(byte[] request) {
      worker.post("queue", request);
    }

    @Override
    public byte[] receive() {
      return worker.receive("queue");
    }
  }

  private ParameterVector newVector() {
    return device == null
        ? share(layout.length())
        : device.allocating(() -> ParameterVector.allocate(layout.length()));
  }

  /** Runs calls that may use {@link #parameters}. A worker that holds vectors has no substitute. */
  private <T> T calling(Supplier<T> calls) {
    return device == null ? worker.retrying(calls) : device.afterQueue(calls);
  }

  /** Gives the worker a θ, which it may change. */
  private void load(ParameterVector theta) {
    if (device == null) {
      parameters.copyFrom(theta);
    } else {
      device.adopt(theta);
      parameters.copyFrom(theta);
      device.afterQueue(() -> null);
    }
  }

  /**
   * Runs a constructor under {@link Device#allocating}. If learners queue their batches, their
   * vectors then take no memory in the JVM, and a lack of memory shows before training.
   */
  public <T> T allocating(Supplier<T> constructor) {
    return device == null ? constructor.get() : device.allocating(constructor);
  }

  /** Returns the device that holds the vectors; empty if they are in the JVM. */
  public Optional<Device> device() {
    return Optional.ofNullable(device);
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
    device().ifPresent(holder -> holder.lend(parameters));
    calling(() -> worker.call("initialise", Long.toUnsignedString(moduleSeed)));
    theta.copyFrom(parameters);
  }

  TorchLearner addLearner() {
    return new TorchLearner(this, ++addedLearners);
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
    ByteBuffer reply;
    if (device == null) {
      reply = ByteBuffer.wrap(compute("train", theta, batch, request));
      takeResults(theta, gradient);
    } else {
      reply = queueBatch(theta, batch, gradient, 0).await();
    }
    double loss = reply.getDouble();
    List<LayerRange> missing = reply.hasRemaining() ? new ArrayList<>() : List.of();
    while (reply.hasRemaining()) {
      missing.add(layout.range(reply.getInt()));
    }
    withGradient = TensorMask.without(missing);
    withoutGradient = TensorMask.of(missing);
    return loss;
  }

  /**
   * Lets the worker read the selected learner's next batch ahead.
   *
   * @param rows the row numbers in the {@code dataset:} file; empty if they are not known
   * @param random what {@link #beforeBatch} will get then
   */
  void expectNext(int[] rows, RandomStream random) {
    nextRows = rows;
    nextSeed = random.nextLong();
  }

  /** Returns whether learners should use {@link #queueBatch}. */
  boolean queuesBatches() {
    return guard.isPresent();
  }

  /**
   * Like {@link #lossAndGradient}, without waiting for the device.
   *
   * @param rate the learning rate of the step that follows
   * @return begins with the loss, as a double
   */
  Device.Result queueBatch(
      ParameterVector theta, Batch batch, ParameterVector gradient, double rate) {
    if (!Objects.equals(dataset, batch.dataset())) {
      calling(() -> open(batch.dataset()));
    }
    int values = batch.rows() * batch.width();
    int nextBytes = nextRows.length == 0 ? 0 : Long.BYTES + nextRows.length * Integer.BYTES;
    ByteBuffer out =
        ByteBuffer.allocate(
            3 * Double.BYTES
                + REQUEST_BYTES
                + (values + 2 * batch.rows()) * Float.BYTES
                + nextBytes);
    out.putDouble(rate);
    out.putDouble(guard.map(DivergenceSettings::lossBound).orElse(Double.NaN));
    out.putDouble(guard.map(DivergenceSettings::parameterBound).orElse(Double.NaN));
    putRequest(out, batch);
    batch.features().slice(0, values).copyTo(out.array(), out.position());
    out.order(ByteOrder.nativeOrder()).position(out.position() + values * Float.BYTES);
    for (int row = 0; row < batch.rows(); row++) {
      out.putFloat(batch.target(row));
    }
    for (int row = 0; row < batch.rows(); row++) {
      out.putFloat(batch.weight(row));
    }
    if (nextBytes > 0) {
      out.putLong(nextSeed).asIntBuffer().put(nextRows);
    }
    device.adopt(theta);
    device.lend(parameters);
    device.lend(gradients);
    Device.Result result = device.train(theta, out.array());
    takeResults(theta, gradient);
    withGradient = device.mask(learner, true);
    withoutGradient = device.mask(learner, false);
    return result;
  }

  private void takeResults(ParameterVector theta, ParameterVector gradient) {
    if (!gradient.equals(gradients)) {
      gradient.copyFrom(gradients);
    }
    theta.copyFrom(parameters);
  }

  /** Returns the tensors that the last batch gave a gradient, and those that are never trained. */
  TensorMask withGradient() {
    return withGradient;
  }

  /** Runs calls between a batch and its {@link #afterStep}, and then restores what that needs. */
  double withinStep(DoubleSupplier calls) {
    if (spareParameters == null) {
      spareParameters = allocating(() -> ParameterVector.allocate(layout.length()));
      spareGradients = allocating(() -> ParameterVector.allocate(layout.length()));
    }
    TensorMask with = withGradient;
    TensorMask without = withoutGradient;
    spareParameters.copyFrom(parameters);
    spareGradients.copyFrom(gradients);
    double result = calls.getAsDouble();
    parameters.copyFrom(spareParameters);
    gradients.copyFrom(spareGradients);
    withGradient = with;
    withoutGradient = without;
    return result;
  }

  /** Makes the user's optimizer for no learner, which checks it. */
  public TorchOptimizer tryOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    return addLearner().createOptimizer(settings, stepsPerUpdate);
  }

  /** Sends a full request of {@link TorchOptimizer} that changes θ. */
  ByteBuffer optimize(ParameterVector theta, ParameterVector along, ByteBuffer request) {
    Supplier<ByteBuffer> step =
        () -> {
          parameters.copyFrom(theta);
          direction.copyFrom(along);
          if (device != null) {
            device.lend(parameters);
            device.lend(direction);
          }
          return callOptimizerOnce(request);
        };
    ByteBuffer reply = device == null ? worker.retrying(step) : step.get();
    theta.copyFrom(parameters);
    return reply;
  }

  /** Sends any other full request of {@link TorchOptimizer}. */
  ByteBuffer callOptimizer(ByteBuffer request) {
    return device == null
        ? worker.retrying(() -> callOptimizerOnce(request))
        : callOptimizerOnce(request);
  }

  /** Like {@link #callOptimizer}, but a worker that has ended is not replaced for it. */
  void forgetOptimizer(ByteBuffer request) {
    callOptimizerOnce(request);
  }

  /** On a device the call is queued, since it may come in the middle of an algorithm's. */
  private ByteBuffer callOptimizerOnce(ByteBuffer request) {
    byte[] method = device == null ? new byte[0] : "optimizer\0".getBytes(UTF_8);
    byte[] bytes = new byte[method.length + request.capacity()];
    ByteBuffer.wrap(bytes).put(method).put(request.rewind());
    return device == null
        ? ByteBuffer.wrap(worker.call("optimizer", bytes))
        : device.call(bytes).await();
  }

  /** Undoes the optimizer's weight decay and momentum for the tensors that have no gradient. */
  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    untrained.forEach(range -> Kernels.copy(parameters, theta, range));
    withoutGradient.forEach(theta.length(), range -> Kernels.copy(parameters, theta, range));
  }

  /** Also gives the batch the targets that came with the inputs: a Dataset may draw them anew. */
  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    compute("predict", theta, batch, request);
    predictions.copyTo(0, outputs, 0, batch.rows() * outputs());
    batch.replaceTargets(targets);
  }

  /**
   * Adds the module's metrics to the scores of a pass over a set. The pass is repeated if the
   * worker has died during it.
   *
   * @param pass calls {@link #predict} for each of the set's {@code rows}
   */
  ScoreAccumulator withMetrics(int rows, Supplier<ScoreAccumulator> pass) {
    String[] names = spec.metrics().stream().map(Criterion::name).toArray(String[]::new);
    if (names.length == 0) {
      return pass.get();
    }
    while (true) {
      calling(() -> worker.call("begin_metrics", names));
      ScoreAccumulator scores = pass.get();
      byte[] end = new byte[Integer.BYTES + Double.BYTES];
      ByteBuffer.wrap(end).putInt(rows).putDouble(scores.evaluation().loss());
      ByteBuffer values = ByteBuffer.wrap(calling(() -> worker.call("end_metrics", end)));
      if (values.hasRemaining()) {
        scores.setMetrics(
            Stream.of(names).map(name -> new MetricValue(name, values.getDouble())).toList());
        return scores;
      }
    }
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
    return calling(() -> computeOnce(method, theta, batch, argument));
  }

  private byte[] computeOnce(String method, ParameterVector theta, Batch batch, byte[] argument) {
    if (!Objects.equals(dataset, batch.dataset())) {
      open(batch.dataset());
    }
    byte[] reply;
    do {
      load(theta);
      Kernels.copy(batch.features(), 0, inputs, 0, batch.rows() * batch.width());
      for (int row = 0; row < batch.rows(); row++) {
        targets.set(row, batch.target(row));
        weights.set(row, batch.weight(row));
      }
      putRequest(ByteBuffer.wrap(argument), batch);
      // The worker replies nothing if it has spent θ on finding out how to call the module.
      reply = worker.callOnBatch(method, argument, batch.rows());
    } while (reply.length == 0);
    return reply;
  }

  private void putRequest(ByteBuffer out, Batch batch) {
    boolean isWeighted = false;
    for (int row = 0; row < batch.rows(); row++) {
      isWeighted |= batch.weight(row) != 1;
    }
    out.putLong(seed).putInt(learner).putInt(batch.rows()).putInt(isWeighted ? 1 : 0);
  }

  private String open(DatasetReference other) {
    List<String> texts = new ArrayList<>();
    if (other != null) {
      texts.addAll(List.of(other.file().toString(), Boolean.toString(other.isLabelled())));
      texts.addAll(other.classes());
    }
    String reply = worker.setUp("open_dataset", texts.toArray(String[]::new));
    dataset = other;
    return reply;
  }

  /** Writes the module's {@code state_dict}, as {@code torch.save} does. */
  @Override
  public void write(DataSchema data, float[] theta, OutputStream out) throws IOException {
    parameters.copyFrom(theta);
    device().ifPresent(holder -> holder.lend(parameters));
    Supplier<byte[]> call = () -> worker.call("state_dict", new byte[0]);
    out.write(device == null ? call.get() : device.afterQueue(call));
  }

  @Override
  public void close() {
    CloseHelper.closeAll(
        parameters,
        gradients,
        direction,
        spareParameters,
        spareGradients,
        inputs,
        targets,
        weights,
        predictions,
        worker);
  }
}
