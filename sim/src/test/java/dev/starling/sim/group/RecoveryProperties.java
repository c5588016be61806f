package dev.starling.sim.group;

import static dev.starling.sim.group.GroupSchedule.SECOND;
import static dev.starling.sim.group.ScheduleRun.SETTLE_NS;
import static dev.starling.sim.group.ScriptedTrainer.MIN_STEP_SECONDS;
import static org.assertj.core.api.Assertions.fail;

import dev.starling.learning.external.HeaderWord;
import dev.starling.sim.group.ScriptedTrainer.Finish;
import dev.starling.sim.group.ScriptedTrainer.Position;
import java.util.List;
import java.util.Map;

/** The promises about progress, saving, restarts and bad members, for a {@link ScheduleRun}. */
final class RecoveryProperties {
  /** How old a member's knowledge of its peers may be: a delayed link, and lost heartbeats. */
  private static final double LAG_STEPS = 2 / MIN_STEP_SECONDS;

  private final GroupSchedule schedule;
  private final List<ScriptedTrainer> trainers;
  private final Map<ScriptedTrainer, ScriptedTrainer> contacts;

  /**
   * @param contacts by newcomer, the only member that it looks for
   */
  RecoveryProperties(
      GroupSchedule schedule,
      List<ScriptedTrainer> trainers,
      Map<ScriptedTrainer, ScriptedTrainer> contacts) {
    this.schedule = schedule;
    this.trainers = trainers;
    this.contacts = contacts;
  }

  void check() {
    for (ScriptedTrainer trainer : trainers) {
      checkProgress(trainer);
      checkFirstProgress(trainer);
      trainer.finishes.forEach(finish -> checkSaver(trainer, finish));
      checkRestart(trainer);
      checkHealth(trainer);
    }
  }

  int lateRestarts() {
    return (int) trainers.stream().filter(each -> each.member.hasMissedEnd()).count();
  }

  int guardedJumps() {
    return (int)
        trainers.stream()
            .filter(each -> each.jumpedNs < Long.MAX_VALUE && !each.wasUnguarded)
            .count();
  }

  /** Whoever comes or goes, a model's progress never falls, nor outruns the fastest member. */
  private void checkProgress(ScriptedTrainer trainer) {
    for (int i = 1; i < trainer.positions.size(); i++) {
      Position before = trainer.positions.get(i - 1);
      Position after = trainer.positions.get(i);
      double gain = after.progress() - before.progress();
      double most = (after.timeNs() - before.timeNs()) / 1e9 / MIN_STEP_SECONDS + LAG_STEPS;
      boolean isSameModel =
          before.checkpointAge() == after.checkpointAge() && before.resets() == after.resets();
      // Parts that meet again, and a node that was down, continue from the more advanced part.
      boolean mayLeap = !isCalm(before.timeNs() - 2 * SETTLE_NS, after.timeNs());
      if (isSameModel && (gain < -1 || (gain > most && !mayLeap))) {
        fail("the progress of %s has jumped from %s to %s", trainer, before, after);
      }
    }
  }

  /** A member that joins continues at the step of those whose model it has taken. */
  private void checkFirstProgress(ScriptedTrainer newcomer) {
    if (newcomer.positions.isEmpty()
        || !newcomer.member.hasAdopted()
        || !isCalm(newcomer.startedNs - 2 * SETTLE_NS, newcomer.joinedNs)) {
      return;
    }
    Position first = newcomer.positions.get(0);
    for (ScriptedTrainer other : trainers) {
      for (Position position : other.positions) {
        if (position.checkpointAge() == first.checkpointAge()
            && Math.abs(position.timeNs() - first.timeNs()) < SECOND / 4
            && Math.abs(position.progress() - first.progress()) > LAG_STEPS) {
          fail("%s has joined at %s, and %s was at %s", newcomer, first, other, position);
        }
      }
    }
  }

  /** Of the members that return with one mean, one saves it, unless that member dies just then. */
  private void checkSaver(ScriptedTrainer trainer, Finish finish) {
    long fromNs = finish.startNs() - SETTLE_NS;
    if (finish.size() <= 0 || !schedule.isConnected(fromNs, finish.endNs() + SETTLE_NS)) {
      return;
    }
    long savers =
        trainers.stream()
            .flatMap(each -> each.finishes.stream())
            .filter(each -> each.mean() == finish.mean() && each.saves())
            .count();
    boolean hasMissedEnd = trainer.isRestarted && finish.size() == 1 && missedEnd(trainer) != null;
    if (savers > 1 || (savers == 0 && !hasMissedEnd && !hasLostSaver(finish))) {
      fail("%s has returned from %s, which %d members save", trainer, finish, savers);
    }
  }

  private boolean hasLostSaver(Finish finish) {
    return trainers.stream()
        .anyMatch(each ->
            each.member.shared().get(HeaderWord.MEAN_TAKEN) == finish.mean()
                && each.member.shared().get(HeaderWord.CONSENSUS_SAVER) != 0
                && !each.hasTaken(finish.mean()));
  }

  /** A restart after the end neither trains nor saves. A member of a new job is never refused. */
  private void checkRestart(ScriptedTrainer trainer) {
    if (trainer.member.hasMissedEnd()
        && (!trainer.isRestarted
            || trainers.stream().allMatch(each -> each.member.state().meanTaken() == 0))) {
      fail("%s has given up, although it could not be too late", trainer);
    }
    ScriptedTrainer witness = trainer.isRestarted ? missedEnd(trainer) : null;
    if (witness == null
        || !schedule.isConnected(trainer.startedNs, witness.goneNs)
        || witness.goneNs < trainer.startedNs + 2 * SECOND
        || !witness.isUntroubled(trainer.startedNs, witness.goneNs)
        || !trainer.isSpared(trainer.startedNs, trainer.goneNs)
        || !contacts.getOrDefault(trainer, witness).equals(witness)) {
      return;
    }
    Finish end = witness.finishes.get(witness.finishes.size() - 1);
    boolean isAlone =
        trainers.stream()
            .filter(each -> !each.equals(trainer) && each.member.hasJoined())
            .allMatch(each -> each.goneNs < trainer.startedNs || each.hasEndedWith(end.mean()));
    boolean hasTrained = trainer.member.steps() > 0 && end.endNs() < trainer.startedNs;
    if (isAlone && (hasTrained || trainer.finishes.stream().anyMatch(Finish::saves))) {
      fail("%s has trained or saved after %s had ended with %s", trainer, witness, end);
    }
  }

  /**
   * Returns a member that has gone, during the trainer's life, with a mean that the trainer lacks.
   */
  private ScriptedTrainer missedEnd(ScriptedTrainer trainer) {
    return trainers.stream()
        .filter(each -> each.goneNs > trainer.startedNs && each.goneNs <= trainer.goneNs)
        .filter(each -> each.member.shared().isResting() && !each.finishes.isEmpty())
        .filter(each -> !trainer.hasTaken(each.member.state().meanTaken()))
        .findFirst()
        .orElse(null);
  }

  /** A jump stays with its member, and no other member is reset. */
  private void checkHealth(ScriptedTrainer trainer) {
    if (trainer.isHarmed && trainers.stream().noneMatch(each -> each.wasUnguarded)) {
      fail("%s has taken a weight that has jumped for a healthy one", trainer);
    }
    if (trainer.divergedNs == Long.MAX_VALUE
        && trainer.member.shared().get(HeaderWord.RESETS) > 0) {
      fail("%s was reset, although it has not diverged", trainer);
    }
  }

  /** Whether all members could hear each other, and no node was down. */
  private boolean isCalm(long fromNs, long toNs) {
    return schedule.isConnected(fromNs, toNs)
        && schedule.faults().stream()
            .filter(fault -> fault.kind() == GroupSchedule.Kind.RESTART)
            .noneMatch(fault -> fault.startNs() <= toNs && fault.endNs() >= fromNs)
        && contacts.keySet().stream()
            .noneMatch(each -> each.startedNs <= toNs && !each.member.hasAdopted());
  }
}
