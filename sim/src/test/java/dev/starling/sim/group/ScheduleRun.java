package dev.starling.sim.group;

import static dev.starling.sim.group.GroupSchedule.SECOND;
import static dev.starling.sim.group.GroupSchedule.between;
import static org.assertj.core.api.Assertions.fail;

import dev.starling.random.RandomStream;
import dev.starling.sim.group.GroupSchedule.Fault;
import dev.starling.sim.group.ScriptedTrainer.Finish;
import dev.starling.sim.group.ScriptedTrainer.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Runs one {@link GroupSchedule}, and checks the promises of a group on what the trainers saw. */
final class ScheduleRun {
  /** Time after the last fault within which every trainer must have finished and left. */
  private static final long END_NS = 90 * SECOND;

  /** Time in which members that can reach each other do so: a search, and a failed fetch. */
  static final long SETTLE_NS = 8 * SECOND;

  /** How much older than the last step before its start a newcomer's model may be. */
  private static final long SETBACK_NS = 4 * SECOND;

  /**
   * The steps of the checkpoints; a schedule soon passes the first, and never reaches the others.
   */
  private static final long[] CHECKPOINTS = {20, 2_000, 4_000};

  private final GroupSchedule schedule;
  private final VirtualGroup group;
  private final RandomStream random;
  private final List<ScriptedTrainer> trainers = new ArrayList<>();

  /** The newcomers that look for the group on one machine only, with the member that was there. */
  private final Map<ScriptedTrainer, ScriptedTrainer> contacts = new HashMap<>();

  private int pendingStarts;
  private int pairs;
  private int newcomers;

  private enum Start {
    FOUNDER,
    NEWCOMER,
    RESTART
  }

  /**
   * What a run has checked.
   *
   * @param pairs pairs of members that had to end with the same model
   * @param newcomers joins that had to bring an advanced model
   * @param catchUps evaluations after which a member had to copy a model
   * @param lateRestarts restarted members that came after the end
   * @param jumps jumps that had to stay with their member
   * @param hash of all results of finish, with their times
   */
  record Outcome(int pairs, int newcomers, int catchUps, int lateRestarts, int jumps, int hash) {}

  private ScheduleRun(GroupSchedule schedule, VirtualGroup group) {
    this.schedule = schedule;
    this.group = group;
    random = RandomStream.named(schedule.seed(), "trainers", 0);
  }

  static Outcome check(GroupSchedule schedule) {
    try (VirtualGroup group = new VirtualGroup(GroupSchedule.MACHINES, schedule, schedule.seed())) {
      return new ScheduleRun(schedule, group).run();
    }
  }

  private Outcome run() {
    for (int i = 0; i < schedule.founders(); i++) {
      startAfter(between(0, 1, random), Start.FOUNDER);
    }
    schedule.faults().forEach(fault -> group.after(fault.startNs(), () -> inject(fault)));
    long lastNs = schedule.faults().stream().mapToLong(Fault::endNs).max().orElseThrow();
    if (!group.runUntil(this::haveAllLeft, lastNs + END_NS)) {
      fail(
          "a call has not returned: %s",
          live().stream().map(each -> "\n  " + each + ": " + each.member.state()).toList());
    }
    checkEqualModels();
    for (ScriptedTrainer trainer : trainers) {
      checkJoin(trainer);
      trainer.finishes.forEach(finish -> checkFinish(trainer, finish));
    }
    RecoveryProperties recovery = new RecoveryProperties(schedule, trainers, contacts);
    recovery.check();
    return new Outcome(
        pairs,
        newcomers,
        trainers.stream().mapToInt(each -> each.catchUps).sum(),
        recovery.lateRestarts(),
        recovery.guardedJumps(),
        trainers.stream().map(each -> each.finishes).toList().toString().hashCode());
  }

  private boolean haveAllLeft() {
    for (ScriptedTrainer trainer : trainers) {
      if (!trainer.member.isGone()) {
        return false;
      }
    }
    return pendingStarts == 0;
  }

  private List<ScriptedTrainer> live() {
    return trainers.stream().filter(trainer -> !trainer.member.isGone()).toList();
  }

  private void startAfter(long delayNs, Start kind) {
    pendingStarts++;
    group.after(
        delayNs,
        () -> {
          pendingStarts--;
          IntStream.range(0, GroupSchedule.MACHINES)
              .filter(machine -> live().stream().noneMatch(each -> each.machine == machine))
              .findFirst()
              .ifPresent(machine -> start(machine, kind));
        });
  }

  private void start(int machine, Start kind) {
    List<ScriptedTrainer> live = live();
    ScriptedTrainer contact =
        kind != Start.FOUNDER && !live.isEmpty() && random.nextInt(2) == 0
            ? live.get(random.nextInt(live.size()))
            : null;
    VirtualMember.Options options =
        new VirtualMember.Options(
            machine,
            schedule.settings(),
            other -> contact == null || other == contact.machine,
            random.nextInt(4_000),
            random.nextInt(5) == 0 ? CHECKPOINTS[random.nextInt(CHECKPOINTS.length)] : 0);
    RandomStream own = RandomStream.named(schedule.seed(), "trainer", trainers.size());
    ScriptedTrainer trainer =
        new ScriptedTrainer(group, schedule, options, kind == Start.RESTART, own);
    trainers.add(trainer);
    if (contact != null) {
      contacts.put(trainer, contact);
    }
  }

  private void inject(Fault fault) {
    List<ScriptedTrainer> live = live();
    if (live.isEmpty()) {
      return;
    }
    ScriptedTrainer victim = live.get(fault.machines() % live.size());
    switch (fault.kind()) {
      case CRASH -> {
        victim.crash();
        if (fault.degree() < 0.5) {
          startAfter(fault.durationNs(), Start.RESTART);
        }
      }
      case RESTART -> victim.restartNode(fault.durationNs());
      case NEWCOMER -> startAfter(0, Start.NEWCOMER);
      case IDLE -> victim.idleUntil(fault.endNs(), false);
      case PAUSE -> victim.idleUntil(fault.endNs(), true);
      case DIVERGE -> victim.divergeSoon();
      case JUMP -> victim.jumpSoon();
      case GIVE_UP -> victim.giveUpAfter((long) (fault.degree() * 2 * SECOND));
      case SPLIT, ONE_WAY_SPLIT, DELAY, LOSS -> {}
    }
  }

  /** Whatever the faults, one consensus is one model. */
  private void checkEqualModels() {
    Map<Long, Finish> first = new HashMap<>();
    for (ScriptedTrainer trainer : trainers) {
      for (Finish finish : trainer.finishes) {
        Finish other = first.computeIfAbsent(finish.mean(), mean -> finish);
        if (finish.size() > 0
            && (finish.model() != other.model() || finish.size() != other.size())) {
          fail("%s has returned from %s with another model than %s", trainer, finish, other);
        }
      }
    }
  }

  private void checkFinish(ScriptedTrainer trainer, Finish finish) {
    if (finish.size() > 0) {
      trainers.forEach(other -> checkTogether(trainer, finish, other));
    } else if (finish.size() == 0 && !finish.isDiverged() && !mayHaveMissedOne(trainer, finish)) {
      fail("%s has returned from %s, but nobody has finished without it", trainer, finish);
    }
  }

  /** Two members that stay up and in touch take part in the same consensus, whatever others do. */
  private void checkTogether(ScriptedTrainer trainer, Finish finish, ScriptedTrainer other) {
    long fromNs = finish.startNs() - SETTLE_NS;
    long toNs = finish.endNs() + SETTLE_NS;
    if (other.equals(trainer)
        || !schedule.isConnected(fromNs, toNs)
        || !trainer.isUntroubled(fromNs, toNs)
        || !other.isUntroubled(fromNs, toNs)) {
      return;
    }
    if (other.hasTaken(finish.mean())) {
      pairs++;
      return;
    }
    Finish last = other.finishes.isEmpty() ? null : other.finishes.get(other.finishes.size() - 1);
    boolean wasLeaving =
        last != null && (last.endNs() <= finish.startNs() || trainer.hasTaken(last.mean()));
    if (!wasLeaving || other.goneNs > finish.endNs()) {
      fail("%s has returned from %s without %s: %s", trainer, finish, other, other.finishes);
    }
  }

  private boolean mayHaveMissedOne(ScriptedTrainer trainer, Finish finish) {
    return trainers.stream()
        .flatMap(other -> other.finishes.stream())
        .anyMatch(other ->
            other.endNs() <= finish.endNs()
                && (other.size() > 0
                    ? !trainer.hasTaken(other.mean())
                    : other.size() == 0 && other.isDiverged()));
  }

  /** A newcomer that can reach the group brings no model older than those in circulation. */
  private void checkJoin(ScriptedTrainer newcomer) {
    for (ScriptedTrainer other : trainers) {
      if (newcomer.heardWhenUntrained.contains(other.member.id())
          && other.levels.stream()
              .anyMatch(level -> level.isOfStep() && level.timeNs() < newcomer.startedNs)) {
        fail("%s has kept an untrained model beside %s", newcomer, other);
      }
    }
    long fromNs = newcomer.startedNs - SETTLE_NS;
    long toNs = newcomer.joinedNs;
    if (newcomer.levels.isEmpty() || !schedule.isConnected(fromNs, toNs)) {
      return;
    }
    List<ScriptedTrainer> witnesses =
        trainers.stream()
            .filter(each -> each.isUntroubled(fromNs, toNs))
            .filter(each -> Math.min(each.goneNs, each.divergedNs) > toNs)
            .toList();
    long lastStepNs =
        witnesses.stream()
            .flatMap(each -> each.levels.stream())
            .filter(level -> level.isOfStep() && level.timeNs() <= newcomer.startedNs)
            .mapToLong(Level::timeNs)
            .max()
            .orElse(-1);
    if (lastStepNs < 0
        || (contacts.containsKey(newcomer) && !witnesses.contains(contacts.get(newcomer)))) {
      return;
    }
    double oldest =
        trainers.stream()
            .filter(each -> !each.equals(newcomer))
            .flatMap(each -> each.levels.stream())
            .filter(level -> level.timeNs() >= lastStepNs - SETBACK_NS && level.timeNs() <= toNs)
            .mapToDouble(Level::value)
            .min()
            .orElseThrow();
    float level = newcomer.levels.get(0).value();
    newcomers++;
    // One step of tolerance, because a level is recorded after the step and a model is mixed
    // before.
    if (level < oldest - ScriptedTrainer.MAX_STEP_SECONDS) {
      fail("%s has joined at level %s, and the group was at %s", newcomer, level, oldest);
    }
  }
}
