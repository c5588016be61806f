package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Criterion;
import dev.starling.model.Evaluation;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Validates one learner's model during training, keeps the best model, and votes on the anneal. Its
 * state follows the learner's in a checkpoint, and so survives a move and a resume. Does nothing in
 * a run that needs neither the model nor the vote. Used by the learner's thread.
 */
final class LearnerValidation implements AutoCloseable {

  private final RunDescription run;
  private final IntFunction<DataSet> rows;
  private final Workspace workspace;
  private final ValidationSpacing spacing;
  private final PlateauRule plateau;
  private final BestModel best = new BestModel();

  /** The latest evaluated model that has met {@code run.until}. Checkpoints leave it out. */
  private final BestModel onTarget = new BestModel();

  private final List<ValidationPoint> curve = new ArrayList<>();

  /** The learner's own steps when the latest validation began. */
  private long validatedSteps;

  /** Null between two validations. */
  private ValidationPass pass;

  LearnerValidation(RunAssembly assembly, Workspace workspace) {
    run = assembly.description();
    rows = assembly::selectionPartOf;
    this.workspace = workspace;
    spacing = new ValidationSpacing(assembly.selectionRows(), run.steps().batch());
    plateau =
        new PlateauRule(
            (double) assembly.trainingRows() / run.steps().batch(), run.steps().perUpdate());
  }

  /** Makes the initial model a candidate; call before the learner starts. */
  void begin(Learner learner) {
    if (run.limits().keepsBest()) {
      validateWhole(learner, 0);
    }
  }

  /** Returns whether the host should call {@link #advance}; ask after each step. */
  boolean isDue(Learner learner) {
    // A simulated learner that restarts without state counts from 0 again.
    return run.validatesBySteps()
        && learner.state() == LearnerState.RUNNING
        && (pass != null
            || Math.abs(stepsOf(learner) - validatedSteps) >= spacing.gapAfter(validatedSteps));
  }

  /**
   * Validates on the next slice of rows. Under a plateau schedule, the last slice yields a vote.
   */
  Optional<AnnealVote> advance(Learner learner) {
    if (pass == null) {
      validatedSteps = stepsOf(learner);
      pass =
          new ValidationPass(
              workspace, rows.apply(learner.id()), learner.model(), updatesOf(learner), monitor());
    }
    pass.evaluateSlice();
    if (!pass.isComplete()) {
      return Optional.empty();
    }
    completePass();
    if (!run.endsOnPlateau() || curve.isEmpty()) {
      return Optional.empty();
    }
    boolean isFollowed = learner.anneal().isPresent();
    Anneal anneal = isFollowed ? learner.anneal() : plateau.annealAfter(curve, updatesOf(learner));
    return Optional.of(new AnnealVote(learner.id(), anneal, isFollowed));
  }

  /** Returns the validation loss of the current model, which becomes no candidate by that. */
  double lossOf(Learner learner) {
    try (ValidationPass whole =
        new ValidationPass(
            workspace, rows.apply(learner.id()), learner.model(), 0, Criterion.LOSS)) {
      return whole.complete().loss();
    }
  }

  /** Takes a periodic evaluation, by which early stopping alone selects the model. */
  void onEvaluated(Learner learner, Evaluation evaluation) {
    ValidationPoint point = new ValidationPoint(updatesOf(learner), monitor().cost(evaluation));
    if (BestModel.isKeptIn(run) && !run.limits().keepsBest()) {
      best.offer(point, learner.model());
    }
    if (run.limits().until().isMetBy(evaluation)) {
      // Only the updates of this point are used, and the monitored score may be undefined.
      onTarget.replace(new ValidationPoint(point.updates(), 0), learner.model());
    }
  }

  /**
   * Lets the last model of a stopped learner compete, and then replaces it with the best one.
   *
   * @param hasMetTarget whether {@code run.until} has ended the run. Learners train on until they
   *     hear of that, so each returns to its latest model that met the target.
   */
  void end(Learner learner, boolean hasMetTarget) {
    if (pass != null) {
      completePass();
    }
    if (hasMetTarget && onTarget.point().isPresent()) {
      onTarget.copyTo(learner.model());
      if (run.limits().keepsBest()) {
        best.replace(validateWhole(learner, onTarget.point().updates()), learner.model());
      }
      return;
    }
    if (run.limits().keepsBest()) {
      ValidationPoint last = validateWhole(learner, updatesOf(learner));
      if (plateau.prefersLast(curve, best.point(), last, learner.anneal())) {
        best.replace(last, learner.model());
      }
    }
    best.copyTo(learner.model());
  }

  /** Returns the validation of the best model; absent without {@code run.keep-best}. */
  ValidationPoint best() {
    return run.limits().keepsBest() ? best.point() : ValidationPoint.NONE;
  }

  /** Appends the state to that of the learner. A validation in progress is left out. */
  void save(StateWriter out) {
    if (run.validatesBySteps() || BestModel.isKeptIn(run)) {
      out.putLong(validatedSteps);
      out.putInt(curve.size());
      for (ValidationPoint point : curve) {
        out.putLong(point.updates());
        out.putDouble(point.loss());
      }
      best.save(out);
    }
  }

  /** Reads what follows the learner's state, which is nothing in a checkpoint of 0.5 or before. */
  void restore(StateReader in) {
    if (in.hasRemaining()) {
      validatedSteps = in.getLong();
      for (int left = in.getInt(); left > 0; left--) {
        curve.add(new ValidationPoint(in.getLong(), in.getDouble()));
      }
      best.restore(in, workspace.parameters());
    }
  }

  /** Abandons a validation in progress. The curve and the best model stay usable. */
  @Override
  public void close() {
    if (pass != null) {
      pass.close();
      pass = null;
    }
  }

  private ValidationPoint validateWhole(Learner learner, long updates) {
    pass =
        new ValidationPass(
            workspace, rows.apply(learner.id()), learner.model(), updates, monitor());
    return completePass();
  }

  private ValidationPoint completePass() {
    ValidationPoint point = pass.complete();
    if (point.isPresent()) {
      curve.add(point);
    }
    if (run.limits().keepsBest()) {
      best.offer(point, pass.snapshot());
    }
    close();
    return point;
  }

  private Criterion monitor() {
    return run.limits().monitor();
  }

  private long stepsOf(Learner learner) {
    return learner.updatesMade() * run.steps().perUpdate();
  }

  /** Counts the latest update too. A restored learner has no estimate before its first update. */
  private static long updatesOf(Learner learner) {
    return learner.meanUpdates() > 0 ? (long) learner.meanUpdates() + 1 : learner.updatesMade();
  }
}
