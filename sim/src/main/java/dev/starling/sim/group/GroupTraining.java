package dev.starling.sim.group;

import dev.starling.group.MemberSettings;
import dev.starling.learning.LocalTask;
import dev.starling.learning.external.HeaderWord;
import dev.starling.model.Evaluation;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Trains a built-in model in a {@link VirtualGroup}. Each trainer runs the loop of a PyTorch script
 * with plain SGD: gradient, mix, update, until the group's progress has reached the number of
 * steps, and then the final consensus. Used by one thread.
 */
public final class GroupTraining {
  /** Step times vary by this fraction either way, so that members do not move in lockstep. */
  private static final double JITTER = 0.1;

  /** The fraction of the steps before staleness is sampled. */
  private static final double BURN_IN = 0.1;

  /** Ten minutes for a join or a consensus. */
  private static final long TIMEOUT_NS = 600_000_000_000L;

  private final Plan plan;
  private final RunAssembly assembly;
  private final Workspace workspace;
  private final VirtualGroup group;
  private final ParameterVector theta;
  private final List<Trainer> trainers = new ArrayList<>();
  private final RandomStream sampling;
  private long beganNs = -1;
  private int joined;
  private int stopped;
  private int finished;
  private long gossipBytes;
  private double stalenessSum;
  private long stalenessSamples;

  /**
   * A group and its task.
   *
   * @param run gives the members, model, data, batch size, learning rate, speeds and seed
   * @param steps the mean number of steps per member
   * @param stepSeconds the mean time of a step at speed 1
   */
  public record Plan(
      RunDescription run,
      MemberSettings settings,
      GroupLink link,
      long steps,
      double stepSeconds) {}

  /**
   * The measurements of one training.
   *
   * @param staleness time average, over all ordered pairs, of the steps of one member that the
   *     other's model lacks; NaN if there was no pair to sample
   * @param traffic bits of frames per parameter, step and member, without join and consensus
   * @param loss of the final model on the test set
   * @param seconds from the first step until all members have the final model
   */
  public record Outcome(
      double staleness, double traffic, double loss, double accuracy, double seconds) {}

  private GroupTraining(
      Plan plan,
      RunAssembly assembly,
      Workspace workspace,
      VirtualGroup group,
      ParameterVector theta) {
    this.plan = plan;
    this.assembly = assembly;
    this.workspace = workspace;
    this.group = group;
    this.theta = theta;
    sampling = RandomStream.named(plan.run().seed(), "staleness-samples", 0);
  }

  /**
   * @throws IllegalArgumentException if the link is too slow for the members to copy a model
   */
  public static Outcome run(Plan plan) {
    RunDescription run = plan.run();
    RunAssembly assembly = RunAssembly.openForAllLearners(run);
    try (Workspace workspace = assembly.newWorkspace();
        ParameterVector theta = ParameterVector.allocate(workspace.parameters());
        VirtualGroup group =
            new VirtualGroup(run.learners(), (from, to, nowNs) -> plan.link(), run.seed())) {
      return new GroupTraining(plan, assembly, workspace, group, theta).train();
    }
  }

  private Outcome train() {
    int members = plan.run().learners();
    for (int id = 0; id < members; id++) {
      trainers.add(new Trainer(id));
    }
    trainers.forEach(trainer -> trainer.member.join(TIMEOUT_NS, trainer::begin));
    sampleStaleness();
    group.runUntil(() -> finished == members, Long.MAX_VALUE);
    trainers.forEach(trainer -> trainer.task.onClosed());
    long steps = trainers.stream().mapToLong(trainer -> trainer.member.steps()).sum();
    theta.copyFrom(trainers.get(0).parameters);
    Evaluation score = workspace.evaluate(theta, assembly.data().test());
    return new Outcome(
        stalenessSum / (double) stalenessSamples,
        (double) gossipBytes * Byte.SIZE / theta.length() / (double) steps,
        score.loss(),
        score.accuracy(),
        (double) (group.nowNs() - beganNs) / 1e9);
  }

  /** Samples at the times of a Poisson process, which see the time average. */
  private void sampleStaleness() {
    if (joined == trainers.size()
        && trainers.get(0).progress() >= BURN_IN * (double) plan.steps()) {
      for (Trainer holder : trainers) {
        for (Trainer origin : trainers) {
          stalenessSum +=
              holder.equals(origin) ? 0 : (double) holder.member.stalenessOf(origin.member);
        }
      }
      stalenessSamples += (long) trainers.size() * (trainers.size() - 1);
    }
    long delayNs = (long) (sampling.nextExponential() * plan.stepSeconds() * 1e9);
    group.after(
        delayNs,
        () -> {
          if (stopped == 0) {
            sampleStaleness();
          }
        });
  }

  private static void requireInTime(boolean isInTime, String what) {
    if (!isInTime) {
      throw new IllegalArgumentException(
          "the members could not %s within %d s: raise link.megabits"
              .formatted(what, TIMEOUT_NS / 1_000_000_000));
    }
  }

  private final class Trainer {
    private final LocalTask task;
    private final RandomStream batches;
    private final RandomStream times;
    private final double meanStepNs;
    private final float[] parameters;
    private final float[] gradient;
    private final VirtualMember member;

    Trainer(int id) {
      RunDescription run = plan.run();
      task = assembly.newTask(id, workspace);
      batches = RandomStream.named(run.seed(), "batches", id);
      times = RandomStream.named(run.seed(), "step-times", id);
      meanStepNs = plan.stepSeconds() * 1e9 / run.clock().speedOf(id, run.learners());
      task.initialise(theta, RandomStream.named(run.seed(), "model", id));
      parameters = theta.toArray();
      gradient = new float[parameters.length];
      member = group.start(new VirtualMember.Options(id, plan.settings()), parameters);
    }

    void begin() {
      requireInTime(member.hasJoined(), "join");
      beganNs = joined++ == 0 ? group.nowNs() : beganNs;
      gossipBytes -= member.shared().get(HeaderWord.BYTES_SENT);
      next();
    }

    double progress() {
      return member.progress();
    }

    private void next() {
      if (progress() >= (double) plan.steps()) {
        finish();
        return;
      }
      theta.copyFrom(parameters);
      task.beforeStep(member.steps(), false);
      task.nextBatch(theta, batches);
      task.gradient().copyTo(0, gradient, 0, gradient.length);
      // A batch may have updated running statistics.
      theta.copyTo(0, parameters, 0, parameters.length);
      long stepNs = (long) (meanStepNs * (1 + JITTER * (2 * times.nextDouble() - 1)));
      member.compute(stepNs, () -> member.step(this::update, this::next));
    }

    private void update() {
      float learningRate = (float) plan.run().steps().stepSize();
      for (int i = 0; i < parameters.length; i++) {
        parameters[i] -= learningRate * gradient[i];
      }
    }

    private void finish() {
      stopped++;
      gossipBytes += member.shared().get(HeaderWord.BYTES_SENT);
      double slowestSeconds = plan.stepSeconds() / Collections.min(plan.run().clock().speeds());
      member.finish(
          TIMEOUT_NS + (long) (3e9 * slowestSeconds),
          size -> {
            requireInTime(size != VirtualMember.TIMED_OUT, "reach the final consensus");
            finished++;
          });
    }
  }
}
