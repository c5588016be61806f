package dev.starling.data.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.source.DataSources;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionersTest {
  private static final long SEED = 7;
  private static final DataSet CLASSES = labelled(1_000, 10);
  private static final DataSet VALUES =
      DataSources.open("synthetic:sine?samples=1000", SEED).train();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "iid",
        "dirichlet:0.1",
        "dirichlet:1e-6",
        "dirichlet:1e300",
        "equal-dirichlet:0.1",
        "equal-dirichlet:1e300",
        "shards:2",
        "sorted",
        "quantity:0.05",
        "quantity:100"
      })
  void shouldGiveEverySampleToExactlyOneLearnerAndEachLearnerOne(String spec) {
    for (DataSet train : new DataSet[] {CLASSES, VALUES}) {
      for (int learners : new int[] {1, 2, 16, 333}) {
        Partitions partitions = Partitioners.parse(spec).partition(train, learners, SEED);
        requireCover(spec, partitions, train.size());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"iid", "dirichlet:0.1", "shards:2", "sorted", "quantity:0.5"})
  void shouldFollowTheSeed(String spec) {
    Partitioner partitioner = Partitioners.parse(spec);
    long fingerprint = partitioner.partition(CLASSES, 8, SEED).fingerprint();

    assertThat(partitioner.partition(CLASSES, 8, SEED).fingerprint()).isEqualTo(fingerprint);
    assertThat(partitioner.partition(CLASSES, 8, SEED + 1).fingerprint()).isNotEqualTo(fingerprint);
  }

  // The mean share of a learner's largest class, over 50 seeds of a NumPy transcription of the
  // procedure of Aketi et al. 2023.
  @ParameterizedTest
  @CsvSource({"0.1, 0.55", "0.01, 0.74"})
  void shouldDealEqualSizesWithThePublishedSkew(double alpha, double largestShare) {
    DataSet train = labelled(6_000, 10);
    int largest = 0;
    for (int seed = 0; seed < 20; seed++) {
      Partitions partitions =
          Partitioners.parse("equal-dirichlet:" + alpha).partition(train, 16, seed);
      for (int learner = 0; learner < 16; learner++) {
        assertThat(partitions.size(learner)).isEqualTo(375);
        largest += Arrays.stream(partitions.classCounts(learner)).max().orElseThrow();
      }
    }
    assertThat(largest / (20 * 6_000.0)).isCloseTo(largestShare, within(0.04));
  }

  @Test
  void shouldDealEqualSizesWhereNoDrawFillsEveryLearner() {
    Partitions partitions =
        Partitioners.parse("equal-dirichlet:1e-9").partition(labelled(1_000, 2), 10, SEED);
    assertThat(IntStream.range(0, 10).map(partitions::size)).containsOnly(100);
  }

  // Recorded from this code: when it changes, published seeds no longer give the same experiments.
  @ParameterizedTest
  @CsvSource({
    "iid, a80f27faf7bbf3d5",
    "dirichlet:0.1, 2a77bff999b75fbf",
    "shards:2, 438c0885bcaafd9b",
    "quantity:0.5, 30035e0741c4931d",
  })
  void shouldAssignTheSameOnEveryMachineAndVersion(String spec, String fingerprint) {
    assertThat(Long.toHexString(Partitioners.parse(spec).partition(CLASSES, 8, SEED).fingerprint()))
        .isEqualTo(fingerprint);
  }

  @Test
  void shouldGiveEachPartToAsManyLearnersAsAsked() {
    Partitions once = Partitioners.parse("dirichlet:0.1").partition(CLASSES, 8, SEED);
    Partitions thrice = Partitioners.parse("copies:3:dirichlet:0.1").partition(CLASSES, 8, SEED);
    int[] holders = new int[CLASSES.size()];
    for (int learner = 0; learner < 8; learner++) {
      assertThat(thrice.rows(learner)).isSorted().contains(once.rows(learner));
      Arrays.stream(thrice.rows(learner)).forEach(row -> holders[row]++);
    }
    assertThat(holders).containsOnly(3);
    assertThat(thrice.meanSize()).isEqualTo(3 * CLASSES.size() / 8.0);

    assertThatThrownBy(() -> Partitioners.parse("copies:3:iid").partition(CLASSES, 2, SEED))
        .isInstanceOf(DataException.class)
        .hasMessage(
            "split 'copies:3:iid' replicates each partition on 3 learners, but there are 2");
    assertThatThrownBy(() -> Partitioners.parse("copies:iid"))
        .hasMessageContaining("such as copies:2:dirichlet:0.1");
  }

  @Test
  void shouldAssignEqualSharesWhenIid() {
    Partitions partitions = Partitioners.parse("iid").partition(CLASSES, 16, SEED);

    for (int learner = 0; learner < 16; learner++) {
      assertThat(partitions.size(learner)).isBetween(62, 63);
    }
    assertThat(partitions.meanSize()).isEqualTo(62.5);
  }

  // For p ~ Dir(α, …, α) over n learners, E Σp² = (α+1)/(nα+1): 0.423 at α = 0.1, n = 16.
  @Test
  void shouldConcentrateClassesAsTheDirichletSays() {
    double squares = 0;
    int draws = 0;
    for (long seed = 0; seed < 40; seed++) {
      Partitions partitions = Partitioners.parse("dirichlet:0.1").partition(CLASSES, 16, seed);
      for (int label = 0; label < 10; label++) {
        for (int learner = 0; learner < 16; learner++) {
          double share = partitions.classCounts(learner)[label] / 100.0;
          squares += share * share;
        }
        draws++;
      }
    }

    assertThat(squares / draws).as("seeds 0 to 39").isBetween(0.40, 0.45);
  }

  @Test
  void shouldKeepFewClassesPerLearnerInShards() {
    Partitions partitions = Partitioners.parse("shards:2").partition(CLASSES, 10, SEED);

    for (int learner = 0; learner < 10; learner++) {
      assertThat(partitions.size(learner)).isEqualTo(100);
      long held = Arrays.stream(partitions.classCounts(learner)).filter(count -> count > 0).count();
      assertThat(held).as("seed %d, learner %d", SEED, learner).isLessThanOrEqualTo(2);
    }
  }

  @Test
  void shouldSortRealTargetsAcrossLearners() {
    Partitions partitions = Partitioners.parse("sorted").partition(VALUES, 4, SEED);

    float previousMax = Float.NEGATIVE_INFINITY;
    for (int learner = 0; learner < 4; learner++) {
      float min = Float.POSITIVE_INFINITY;
      float max = Float.NEGATIVE_INFINITY;
      for (int row : partitions.rows(learner)) {
        min = Math.min(min, VALUES.target(row));
        max = Math.max(max, VALUES.target(row));
      }
      assertThat(min).isGreaterThanOrEqualTo(previousMax);
      previousMax = max;
    }
  }

  @Test
  void shouldGiveTheTwoMeansToTwoGroupsOfLearners() {
    DataSet train = DataSources.open("synthetic:two-means?samples=100", SEED).train();
    Partitions partitions = Partitioners.parse("sorted").partition(train, 10, SEED);

    for (int learner = 0; learner < 10; learner++) {
      for (int row : partitions.rows(learner)) {
        assertThat(train.target(row)).isEqualTo(learner < 5 ? -1 : 1);
      }
    }
  }

  @Test
  void shouldRefuseMoreLearnersThanSamples() {
    assertThatThrownBy(() -> Partitioners.parse("iid").partition(labelled(5, 2), 6, SEED))
        .isInstanceOf(DataException.class)
        .hasMessage("6 learners exceed the 5 samples of labels; each learner needs at least one");
    assertThatThrownBy(() -> Partitioners.parse("shards:3").partition(labelled(5, 2), 2, SEED))
        .isInstanceOf(DataException.class)
        .hasMessage("2 learners with 3 shards each need 6 samples; labels has 5");
    assertThatThrownBy(() -> Partitioners.parse("iid").partition(CLASSES, 0, SEED))
        .hasMessage("learners must be at least 1, was 0");
  }

  @ParameterizedTest
  @CsvSource({
    "dirichelt:0.1, unknown split 'dirichelt:0.1' (did you mean dirichlet?); known: iid",
    "random, unknown split 'random'; known: iid",
    "iid:2, split 'iid:2' takes no argument",
    "dirichlet, split 'dirichlet' needs a finite number above 0 after the colon",
    "dirichlet:-1, split 'dirichlet:-1' needs a finite number above 0 after the colon",
    "quantity:NaN, split 'quantity:NaN' needs a finite number above 0 after the colon",
    "shards:1.5, split 'shards:1.5' needs an integer of at least 1 after the colon",
    "shards:0, split 'shards:0' needs an integer of at least 1 after the colon",
  })
  void shouldSayWhatIsWrongWithAName(String spec, String message) {
    assertThatThrownBy(() -> Partitioners.parse(spec))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  private static void requireCover(String spec, Partitions partitions, int size) {
    int[] all = new int[size];
    int next = 0;
    for (int learner = 0; learner < partitions.learners(); learner++) {
      int[] rows = partitions.rows(learner);
      assertThat(rows).as("%s, learner %d", spec, learner).isNotEmpty().isSorted();
      System.arraycopy(rows, 0, all, next, rows.length);
      next += rows.length;
    }
    Arrays.sort(all);
    assertThat(next).isEqualTo(size);
    for (int row = 0; row < size; row++) {
      assertThat(all[row]).as("%s, seed %d", spec, SEED).isEqualTo(row);
    }
  }

  private static DataSet labelled(int size, int classes) {
    float[] targets = new float[size];
    for (int i = 0; i < size; i++) {
      targets[i] = i % classes;
    }
    return new DataSet("labels", 1, classes, new float[size], targets);
  }

  @Test
  void shouldGiveEveryLearnerOneStretchOfTheFirstFeature() {
    DataSet train = DataSources.open("synthetic:sine?samples=100", SEED).train();
    Partitions parts = Partitioners.parse("ranges").partition(train, 4, SEED);
    float end = Float.NEGATIVE_INFINITY;
    for (int learner = 0; learner < 4; learner++) {
      assertThat(parts.size(learner)).isEqualTo(25);
      float before = end;
      for (int row : parts.rows(learner)) {
        float x = train.featureArray()[row];
        assertThat(x).as("learner %d, seed %d", learner, SEED).isGreaterThanOrEqualTo(before);
        end = Math.max(end, x);
      }
    }
  }

  @Test
  void shouldKeepTheOrderOfRowsWhoseFirstFeatureIsEqual() {
    DataSet train = DataSources.open("synthetic:two-means?samples=8&noise=3", SEED).train();
    Partitions parts = Partitioners.parse("ranges").partition(train, 2, SEED);
    assertThat(parts.rows(0)).containsExactly(0, 1, 2, 3);
    assertThat(parts.rows(1)).containsExactly(4, 5, 6, 7);
  }
}
