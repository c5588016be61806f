package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.random.RandomStream;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

class ScreeningTest {
  private static final long SEED = 1;

  private final RandomStream random = RandomStream.named(SEED, "rows", 0);

  /** Returns a set whose first targets are the given ones. */
  private DataSet set(int size, DoubleSupplier target, float... first) {
    float[] features = new float[size];
    float[] targets = new float[size];
    for (int row = 0; row < size; row++) {
      features[row] = (float) random.nextGaussian();
      targets[row] = row < first.length ? first[row] : (float) target.getAsDouble();
    }
    return new DataSet("rows", 1, 0, features, targets);
  }

  private DataSet normal(int size, float... first) {
    return set(size, random::nextGaussian, first);
  }

  private static Screening screened(DataSet train, DataSet validation, DataSet test) {
    return Screening.of(new DataSplit(train, validation, test), false, false);
  }

  @Test
  void shouldLeaveOutAndNameMistypedValidationTargets() {
    Screening found = screened(normal(3000), normal(500, 99, -40), normal(500));
    assertThat(found.validation().size()).isEqualTo(498);
    assertThat(found.warnings())
        .singleElement()
        .asString()
        .contains("validation set has 2 outliers in the target", "(such as 99)");
  }

  @Test
  void shouldNameTheSameTypoInEachSet() {
    Screening found = screened(normal(3000, 999), normal(500, 999), normal(500, 999));
    assertThat(found.warnings()).hasSize(3).allMatch(line -> line.contains("an outlier"));
  }

  @Test
  void shouldLeaveOutAMistypedFeature() {
    DataSet validation = normal(500);
    validation.storedRows()[7] = 5000;
    Screening found = screened(normal(3000), validation, normal(500));
    assertThat(found.validation().storedRows()).hasSize(499).doesNotContain(5000);
    assertThat(found.warnings()).singleElement().asString().contains("column '", "(5000)");
  }

  @Test
  void shouldLeaveOutAMistypedWeight() {
    Screening found = screened(weighted(3000, 1), weighted(500, 400), normal(500));
    assertThat(found.validation().weights()).hasSize(499).doesNotContain(400);
  }

  private DataSet weighted(int size, float first) {
    float[] weights = new float[size];
    for (int row = 0; row < size; row++) {
      weights[row] = row == 0 ? first : (float) (2 * random.nextDouble());
    }
    return normal(size).withWeights(weights);
  }

  @Test
  void shouldKeepRareEventsThatTrainingHasToo() {
    DoubleSupplier claim = () -> random.nextInt(200) == 0 ? 10 + 10 * random.nextDouble() : 0;
    assertThat(screened(set(7000, claim), set(1000, claim, 20), set(2000, claim)).warnings())
        .as("seed %d", SEED)
        .isEmpty();
  }

  @Test
  void shouldNotTakeShiftedDataForOutliers() {
    DataSet later = set(500, () -> 50 + random.nextGaussian());
    assertThat(screened(normal(3000), later, later).warnings()).isEmpty();
  }

  @Test
  void shouldKeepTheOnlyRow() {
    assertThat(screened(normal(3000), normal(1, 999), normal(2)).validation().size()).isOne();
  }

  @Test
  void shouldScreenHeldOutDataWithoutATrainingSet() {
    DataSet validation = normal(500, 99);
    Screening found = Screening.ofHeldOut(new DataSplit(validation, validation, normal(1000)));
    assertThat(found.validation().size()).isEqualTo(499);
  }
}
