package dev.starling.model;

import dev.starling.algorithm.Optimizer;
import dev.starling.learning.LocalTask;
import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.OptionalDouble;
import org.agrona.CloseHelper;

/**
 * A task whose θ has only the shared tensors of the model, so that no algorithm sends or changes
 * the {@link PersonalTensors}. Those take a step after every batch, whatever the algorithm does
 * with the rest of the gradient. Used by one thread.
 */
public final class PersonalTask implements LocalTask {
  private final PartitionTask task;
  private final PersonalTensors division;

  /** The personal tensors after their latest step. */
  private final OwnParameters kept;

  /** The model: the personal tensors, and whichever θ was used last. */
  private ParameterVector whole;

  private ParameterVector gradient;

  /** Null until an algorithm asks for a gradient. */
  private ParameterVector probedGradient;

  private Optimizer ofPersonal;

  /** The state of the random stream that has initialized the model. */
  private long initialRandom;

  public PersonalTask(PartitionTask task, PersonalTensors division) {
    this.task = task;
    this.division = division;
    kept = OwnParameters.in(division.personal());
  }

  @Override
  public int parameters() {
    return division.sharedLength();
  }

  @Override
  public List<LayerRange> layers() {
    return division.inShared(task.layers());
  }

  @Override
  public List<NamedTensor> namedTensors() {
    return division.sharedTensors();
  }

  @Override
  public TensorSpans tensors() {
    return division.inShared(task.tensors());
  }

  @Override
  public int[] runningStatistics() {
    return division.inShared(task.runningStatistics());
  }

  @Override
  public int[] runningVariances() {
    return division.inShared(task.runningVariances());
  }

  @Override
  public int samples() {
    return task.samples();
  }

  @Override
  public Optimizer createOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    ofPersonal = task.createFurtherOptimizer(settings, stepsPerUpdate);
    ofPersonal.restrictTo(TensorMask.of(division.personal()));
    return new BothOptimizers(task.createOptimizer(settings, stepsPerUpdate));
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    whole = ParameterVector.allocate(division.wholeLength());
    gradient = ParameterVector.allocate(parameters());
    initialRandom = random.state();
    initialiseWhole();
    division.gather(whole, theta);
  }

  private void initialiseWhole() {
    task.initialise(whole, RandomStream.restored(initialRandom));
    kept.take(whole);
  }

  @Override
  public ParameterVector wholeModel(ParameterVector theta) {
    division.scatter(theta, whole);
    return whole;
  }

  @Override
  public boolean hasPersonalTensors() {
    return true;
  }

  @Override
  public double nextBatch(ParameterVector theta, RandomStream order) {
    double loss = task.nextBatch(wholeModel(theta), order);
    // A batch changes running statistics.
    division.gather(whole, theta);
    kept.take(whole);
    division.gather(task.gradient(), gradient);
    return loss;
  }

  @Override
  public double lossAt(ParameterVector theta, int[] samples, ParameterVector into) {
    if (into == null) {
      return task.lossAt(wholeModel(theta), samples, null);
    }
    if (probedGradient == null) {
      probedGradient = ParameterVector.allocate(division.wholeLength());
    }
    double loss = task.lossAt(wholeModel(theta), samples, probedGradient);
    division.gather(probedGradient, into);
    return loss;
  }

  @Override
  public ParameterVector gradient() {
    return gradient;
  }

  @Override
  public void clipGradient(float norm) {
    task.clipGradient(norm);
    division.gather(task.gradient(), gradient);
  }

  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    ofPersonal.step(wholeModel(theta), task.gradient(), stepSize);
    task.afterStep(wholeModel(theta), stepSize);
    division.gather(whole, theta);
    kept.take(whole);
  }

  @Override
  public boolean hasLoss() {
    return task.hasLoss();
  }

  @Override
  public OptionalDouble awaitLoss() {
    return task.awaitLoss();
  }

  @Override
  public void beforeStep(long step, boolean decouplesDecay) {
    task.beforeStep(step, decouplesDecay);
  }

  @Override
  public void expectRate(double rate) {
    task.expectRate(rate);
  }

  @Override
  public double decayFactor() {
    return task.decayFactor();
  }

  /** Refers to the whole model, as the optimizer does that gets it. */
  @Override
  public TensorMask withGradient() {
    return task.withGradient();
  }

  @Override
  public long partitionHash() {
    return task.partitionHash();
  }

  @Override
  public FirstDraws firstBatches() {
    return task.firstBatches();
  }

  @Override
  public boolean hasOwnParameters() {
    return false;
  }

  /** The personal tensors may have diverged with θ, so they start again too. */
  @Override
  public void onReplaced() {
    task.onReplaced();
    initialiseWhole();
  }

  @Override
  public void save(StateWriter out) {
    task.save(out);
    division.personal().forEach(range -> out.putParameters(range.of(whole)));
  }

  @Override
  public void restore(StateReader in) {
    task.restore(in);
    division.personal().forEach(range -> in.getParameters(range.of(whole)));
    kept.take(whole);
    task.onRestored(whole);
  }

  @Override
  public void onClosed() {
    task.onClosed();
    kept.forget();
    CloseHelper.closeAll(whole, gradient, probedGradient);
  }

  /**
   * Steps θ with an optimizer of the whole model, which is all that a PyTorch optimizer can step,
   * and owns the optimizer of the personal tensors.
   */
  private final class BothOptimizers implements Optimizer {
    private final Optimizer ofShared;

    BothOptimizers(Optimizer ofShared) {
      this.ofShared = ofShared;
    }

    @Override
    public void step(ParameterVector theta, ParameterVector along, double size) {
      division.scatter(along, task.gradient());
      ofShared.step(wholeModel(theta), task.gradient(), size);
      division.gather(whole, theta);
      kept.putBack(whole);
    }

    @Override
    public void observeProgress(long meanSteps, double share) {
      ofShared.observeProgress(meanSteps, share);
      ofPersonal.observeProgress(meanSteps, share);
    }

    @Override
    public double rateShare() {
      return ofShared.rateShare();
    }

    @Override
    public double momentum() {
      return ofShared.momentum();
    }

    @Override
    public void scaleDecay(double factor) {
      ofShared.scaleDecay(factor);
      ofPersonal.scaleDecay(factor);
    }

    @Override
    public void restrictTo(TensorMask tensors) {
      ofShared.restrictTo(tensors);
    }

    @Override
    public void reset() {
      ofShared.reset();
      ofPersonal.reset();
    }

    @Override
    public void save(StateWriter out) {
      ofShared.save(out);
      ofPersonal.save(out);
    }

    @Override
    public void restore(StateReader in) {
      ofShared.restore(in);
      ofPersonal.restore(in);
    }

    @Override
    public void close() {
      CloseHelper.closeAll(ofShared, ofPersonal);
    }
  }
}
