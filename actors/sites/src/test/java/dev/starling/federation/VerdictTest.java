package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The evidence behind a verdict, and behind the choice of a personal model. */
class VerdictTest {
  private static final long SEED = 3;
  private static final ModelDescription LINEAR = model("linear", 0);
  private static final ModelDescription LOGISTIC = model("logistic", 2);

  private static ModelDescription model(String name, int classes) {
    return ModelDescription.of(
        "test", name, DataSchema.ofNumbers("x", 1, Scale.NONE, Target.unnamed(classes)));
  }

  /** Returns the θ of a model that ignores its feature. */
  private static float[] constant(double output) {
    return new float[] {0, (float) output};
  }

  @Test
  void shouldFindADifferenceBetweenEqualModelsOnlyAsOftenAsItsConfidenceAllows() {
    RandomStream random = RandomStream.named(SEED, "visits", 0);
    int[] persons = IntStream.range(0, 1000).map(row -> row / 10).toArray();
    int trials = 300;
    int clear = 0;
    for (int trial = 0; trial < trials; trial++) {
      float[] targets = new float[persons.length];
      double ofPerson = 0;
      for (int row = 0; row < targets.length; row++) {
        ofPerson = row % 10 == 0 ? random.nextGaussian() : ofPerson;
        targets[row] = (float) (ofPerson + random.nextGaussian());
      }
      DataSet rows = new DataSet("visits", 1, 0, new float[targets.length], targets);
      Verdict verdict = Verdict.of(LINEAR, constant(1), constant(-1), rows, persons, true);
      clear += verdict.outcome() == Verdict.Outcome.NO_CLEAR_DIFFERENCE ? 0 : 1;
    }

    // 5 %, within three standard errors. Independent rows would give 40 %.
    assertThat((double) clear / trials).as("seed %d", SEED).isBetween(0.012, 0.088);
  }

  @Test
  void shouldHaveNoVerdictOnOnePerson() {
    DataSet rows = new DataSet("visits", 1, 0, new float[9], new float[9]);

    assertThat(Verdict.of(LINEAR, constant(0), constant(5), rows, new int[9], true).isPresent())
        .isFalse();
  }

  @Test
  void shouldPreferTheLocalOnlyModelOnlyIfItAlsoBeatsTheFineTunedOneClearly() {
    // The best constant is 0, with the loss 0.5. A constant c adds c²/2.
    float[] targets = new float[200];
    IntStream.range(0, targets.length).forEach(row -> targets[row] = row % 2 == 0 ? 1 : -1);
    DataSet rows = new DataSet("costs", 1, 0, new float[targets.length], targets);
    int[] persons = IntStream.range(0, targets.length).toArray();
    PersonalModel alone = new PersonalModel(PersonalModel.Kind.LOCAL_ONLY, constant(0));
    for (double output : List.of(0.1, 0.6)) {
      PersonalModel tuned = new PersonalModel(PersonalModel.Kind.FINE_TUNED, constant(output));

      assertThat(PersonalModel.choose(LINEAR, constant(1), List.of(tuned, alone), rows, persons))
          .isSameAs(output == 0.1 ? tuned : alone);
    }
  }

  @Test
  void shouldNotPreferAModelThatRulesOutAClassWhichFewRowsLackByChance() {
    // With 2 % of positives, 15 rows have none in three of four cases, and 1,000 rows hardly ever.
    float[] shared = constant(StrictMath.log(0.02 / 0.98));
    PersonalModel certain = new PersonalModel(PersonalModel.Kind.LOCAL_ONLY, constant(-12));
    for (int size : List.of(15, 1000)) {
      DataSet negatives = new DataSet("negatives", 1, 2, new float[size], new float[size]);
      int[] persons = IntStream.range(0, size).toArray();

      assertThat(
              PersonalModel.choose(LOGISTIC, shared, List.of(certain), negatives, persons).kind())
          .isEqualTo(size == 15 ? PersonalModel.Kind.SHARED : PersonalModel.Kind.LOCAL_ONLY);
      assertThat(Verdict.of(LOGISTIC, shared, certain.theta(), negatives, persons, true).outcome())
          .isEqualTo(size == 15 ? Verdict.Outcome.NO_CLEAR_DIFFERENCE : Verdict.Outcome.HARMED);
    }
  }
}
