package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who is last, and why. */
class LearnerDiagnosisTest {
  private static final double UNKNOWN = Double.NaN;
  private static final double[] HOLDERS = {1.0, 1.9, 0.8, UNKNOWN};

  @Test
  void shouldNameTheStalestHolderWhoseStalenessIsKnown() {
    LearnerDiagnosis stalest = LearnerDiagnosis.stalest(four(healthy(1)), HOLDERS);
    assertThat(stalest.learner()).isEqualTo(1);
    assertThat(stalest.staleness()).isEqualTo(1.9);
    assertThat(stalest.symptom()).as("somebody is always last").isEqualTo(Symptom.NONE);
    assertThat(stalest.symptom().cause()).isEqualTo(Symptom.Cause.CHANCE);
    assertThat(stalest.share()).isZero();
  }

  @Test
  void shouldBlameTheLinkWhenPushesStayUnsent() {
    LearnerDiagnosis stalest =
        LearnerDiagnosis.stalest(four(activity(1, 1000, UNKNOWN, 0.31, 0, 0.12, 0.02)), HOLDERS);
    assertThat(stalest.symptom()).isEqualTo(Symptom.UNSENT_PUSHES);
    assertThat(stalest.symptom().cause()).isEqualTo(Symptom.Cause.LINK);
    assertThat(stalest.share()).isEqualTo(0.31);
  }

  @Test
  void shouldBlameTheLinkWhenPushesFailOrGetLost() {
    assertThat(symptomOfStalest(activity(1, 1000, UNKNOWN, 0, 0.08, 0.1, 0)))
        .isEqualTo(Symptom.FAILED_PUSHES);
    assertThat(symptomOfStalest(activity(1, 1000, UNKNOWN, 0, 0, 0.4, 0.1)))
        .isEqualTo(Symptom.LOST_PUSHES);
  }

  @Test
  void shouldBlameTheQueueWhenTicksRunLate() {
    LearnerDiagnosis stalest =
        LearnerDiagnosis.stalest(four(activity(1, 1000, 0.95, 0, 0, 0, 0.5)), HOLDERS);
    assertThat(stalest.symptom()).isEqualTo(Symptom.LATE_TICKS);
    assertThat(stalest.symptom().cause()).isEqualTo(Symptom.Cause.QUEUE);
  }

  @Test
  void shouldBlameComputeWhenTheLaneIsBusyOrUpdatesAreFew() {
    assertThat(symptomOfStalest(activity(1, 1000, 0.95, 0, 0, 0, 0.05)))
        .isEqualTo(Symptom.BUSY_LANE);
    assertThat(symptomOfStalest(activity(1, 700, UNKNOWN, 0, 0, 0, 0)))
        .isEqualTo(Symptom.FEW_UPDATES);
  }

  @Test
  void shouldNotTakeChanceForALowRate() {
    // Four times the scatter of 25 Poisson updates is 80 %.
    List<LearnerActivity> few = new ArrayList<>();
    for (int learner = 0; learner < 3; learner++) {
      few.add(activity(learner, learner == 1 ? 15 : 25, UNKNOWN, 0, 0, 0, 0));
    }
    LearnerDiagnosis slowest = LearnerDiagnosis.slowest(few, HOLDERS);
    assertThat(slowest.learner()).isEqualTo(1);
    assertThat(slowest.updates()).isEqualTo(15);
    assertThat(slowest.medianUpdates()).isEqualTo(25);
    assertThat(slowest.symptom()).isEqualTo(Symptom.NONE);
  }

  @Test
  void shouldFindASlowClockInTheSlowestAloneAndNotInTheStalest() {
    LearnerActivity slow = new LearnerActivity(1, 1, 500, 500, UNKNOWN, 0, 0, 0, 0);
    assertThat(LearnerDiagnosis.stalest(four(slow), HOLDERS).symptom()).isEqualTo(Symptom.NONE);
    LearnerDiagnosis slowest = LearnerDiagnosis.slowest(four(slow), HOLDERS);
    assertThat(slowest.symptom()).isEqualTo(Symptom.FEW_UPDATES);
    assertThat(slowest.share()).isCloseTo(0.5, within(1e-12));
  }

  @Test
  void shouldCallTheSlowestOfEqualsSlowestByChance() {
    LearnerActivity late = activity(1, 999, UNKNOWN, 0, 0, 0, 0.6);
    assertThat(LearnerDiagnosis.slowest(four(late), HOLDERS).symptom()).isEqualTo(Symptom.NONE);
    assertThat(LearnerDiagnosis.stalest(four(late), HOLDERS).symptom())
        .isEqualTo(Symptom.LATE_TICKS);
  }

  @Test
  void shouldCompareRatesWhereSomeHaveComeLater() {
    LearnerActivity latecomer = there(0, 20, 205);
    LearnerActivity slow = there(1, 50, 250);
    List<LearnerActivity> four = List.of(latecomer, slow, there(2, 100, 1000), there(3, 100, 1000));
    LearnerDiagnosis slowest = LearnerDiagnosis.slowest(four, HOLDERS);
    assertThat(slowest.learner()).as("5/s, and the latecomer 10.25/s").isEqualTo(1);
    assertThat(slowest.medianUpdates()).as("at 10/s in its 50 s").isEqualTo(500);
    assertThat(slowest.symptom()).isEqualTo(Symptom.FEW_UPDATES);
    assertThat(slowest.share()).isCloseTo(0.5, within(1e-12));
  }

  @Test
  void shouldNotCallALearnerSlowThatHasOnlyJustCome() {
    List<LearnerActivity> three =
        List.of(there(0, 100, 1000), there(1, 1.5, 0), there(2, 100, 990));
    assertThat(LearnerDiagnosis.slowest(three, HOLDERS).learner()).isEqualTo(2);
    assertThat(LearnerDiagnosis.slowest(List.of(there(1, 0, 0)), HOLDERS))
        .isEqualTo(LearnerDiagnosis.NONE);
  }

  @Test
  void shouldFindNobodyAmongNobody() {
    assertThat(LearnerDiagnosis.stalest(List.of(), HOLDERS)).isEqualTo(LearnerDiagnosis.NONE);
    assertThat(LearnerDiagnosis.slowest(List.of(), HOLDERS)).isEqualTo(LearnerDiagnosis.NONE);
    assertThat(LearnerDiagnosis.stalest(four(healthy(1)), new double[0]))
        .isEqualTo(LearnerDiagnosis.NONE);
  }

  private static LearnerActivity there(int learner, double seconds, long updates) {
    return new LearnerActivity(learner, seconds, updates, UNKNOWN, 0, 0, 0, 0, 0);
  }

  private static Symptom symptomOfStalest(LearnerActivity second) {
    return LearnerDiagnosis.stalest(four(second), HOLDERS).symptom();
  }

  private static List<LearnerActivity> four(LearnerActivity second) {
    return List.of(healthy(0), second, healthy(2), healthy(3));
  }

  private static LearnerActivity healthy(int learner) {
    return activity(learner, 1000, 0.5, 0.01, 0, 0.02, 0.03);
  }

  private static LearnerActivity activity(
      int learner,
      long updates,
      double laneBusy,
      double unsent,
      double failed,
      double lost,
      double late) {
    return new LearnerActivity(learner, 1, updates, UNKNOWN, laneBusy, unsent, failed, lost, late);
  }
}
