package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.measure.LearnerScore;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Tracks each learner's node, last known state and next incarnation. Used by one thread. */
final class PlacementTable {
  static final int NOWHERE = -1;

  private final RunNode[] nodeByLearner;

  /** Per learner, the incarnation with which it is started next; the first is 0. */
  private final int[] incarnations;

  /** Per learner, the incarnation with which it last took a slot. */
  private final int[] lives;

  /** Per learner, the updates in its last report. */
  private final long[] updates;

  /** Per learner, the accuracy at its last evaluation; NaN without one. */
  private final float[] accuracies;

  /** Per learner, the run time of that evaluation. */
  private final float[] scoredSeconds;

  private final BitSet returning = new BitSet();

  PlacementTable(int learners) {
    nodeByLearner = new RunNode[learners];
    incarnations = new int[learners];
    lives = new int[learners];
    updates = new long[learners];
    accuracies = new float[learners];
    scoredSeconds = new float[learners];
    Arrays.fill(accuracies, Float.NaN);
    Arrays.fill(scoredSeconds, Float.NaN);
  }

  /** Marks all learners as returning from the previous part of the run, with this incarnation. */
  void resume(int incarnation) {
    returning.set(0, nodeByLearner.length);
    Arrays.fill(incarnations, incarnation);
    Arrays.fill(lives, incarnation);
  }

  /** Restores the table from a previous coordinator's backup. */
  void resume(RunBackup record) {
    System.arraycopy(record.lives(), 0, lives, 0, lives.length);
    System.arraycopy(record.updates(), 0, updates, 0, updates.length);
    System.arraycopy(record.accuracies(), 0, accuracies, 0, accuracies.length);
    System.arraycopy(record.scoredSeconds(), 0, scoredSeconds, 0, scoredSeconds.length);
  }

  /** Returns a learner's node; null if it has none. */
  RunNode home(int learner) {
    return nodeByLearner[learner];
  }

  /** Records a learner's node, and returns whether it has changed. */
  boolean learnerSlot(int learner, RunNode node) {
    boolean isNew = nodeByLearner[learner] != node;
    nodeByLearner[learner] = node;
    return isNew;
  }

  /** Records the incarnation with which a learner took its slot. */
  void noteLife(int learner, int incarnation) {
    lives[learner] = incarnation;
  }

  void release(int learner) {
    nodeByLearner[learner] = null;
  }

  /** Sets the incarnation with which a lost learner restarts. */
  void comesBack(int learner, int incarnation) {
    returning.set(learner);
    incarnations[learner] = incarnation;
  }

  /** Returns the order for a learner's next node, where {@code source} keeps its state. */
  NodePlan.Incoming order(int learner, List<ActorRef<ReporterMessage>> source) {
    int incarnation =
        nodeByLearner[learner] == null ? incarnations[learner] : NodePlan.Incoming.NOT_YET;
    return new NodePlan.Incoming(
        learner, incarnation, returning.get(learner), updates[learner], source);
  }

  int nextIncarnation(int learner) {
    return incarnations[learner];
  }

  /** Returns the incarnation with which a learner last took a slot. */
  int life(int learner) {
    return lives[learner];
  }

  /** Returns a copy of the next incarnations. */
  int[] incarnations() {
    return incarnations.clone();
  }

  /** Returns a copy of the incarnations with which the learners last took a slot. */
  int[] lives() {
    return lives.clone();
  }

  /** Returns a copy of the last reported update counts. */
  long[] updates() {
    return updates.clone();
  }

  /** Returns a copy of the last accuracies. */
  float[] accuracies() {
    return accuracies.clone();
  }

  /** Returns a copy of the run times of the last evaluations. */
  float[] scoredSeconds() {
    return scoredSeconds.clone();
  }

  /** Records an evaluation, ignoring the accuracy of diverged learners. */
  void noteScores(List<LearnerScore> scores, double nowSeconds) {
    for (LearnerScore score : scores) {
      double accuracy = score.quarantined() ? Double.NaN : score.accuracy();
      noteScore(score.learner(), score.updates(), accuracy, nowSeconds);
    }
  }

  /** Records one learner's evaluation, ignoring an accuracy of NaN. */
  void noteScore(int learner, long made, double accuracy, double nowSeconds) {
    noteUpdates(learner, made);
    if (!Double.isNaN(accuracy)) {
      accuracies[learner] = (float) accuracy;
      scoredSeconds[learner] = (float) nowSeconds;
    }
  }

  /**
   * Returns the last known state of a learner that is about to lose its slot.
   *
   * @param isHandedOver whether it leaves gracefully
   */
  LearnerLoss loss(int learner, boolean isHandedOver, double nowSeconds) {
    return new LearnerLoss(
        learner,
        nodeByLearner[learner].name(),
        isHandedOver,
        lives[learner],
        updates[learner],
        accuracies[learner],
        scoredSeconds[learner],
        nowSeconds);
  }

  /** Raises a learner's update count to at least {@code made}. */
  void noteUpdates(int learner, long made) {
    updates[learner] = Math.max(updates[learner], made);
  }

  /** Returns the learners that have not confirmed a slot. */
  IntStream missing() {
    return IntStream.range(0, nodeByLearner.length)
        .filter(learner -> nodeByLearner[learner] == null);
  }

  BitSet on(RunNode node) {
    BitSet present = new BitSet();
    IntStream.range(0, nodeByLearner.length)
        .filter(learner -> nodeByLearner[learner] == node)
        .forEach(present::set);
    return present;
  }

  /** Returns, per learner, the index of its node in {@code nodes}, or {@link #NOWHERE}. */
  int[] indicesIn(List<RunNode> nodes) {
    return Arrays.stream(nodeByLearner)
        .mapToInt(home -> home == null ? NOWHERE : nodes.indexOf(home))
        .toArray();
  }
}
