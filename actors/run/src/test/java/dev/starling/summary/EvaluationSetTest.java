package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.model.Evaluation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EvaluationSetTest {
  private static final Target PRICE = Target.ofNumber("price", new Scale(100, 20));
  private static final Target PETS = Target.ofClasses("pet", List.of("cat", "dog", "<b>eel</b>"));

  @Test
  void shouldTellErrorsInTheUnitOfTheTarget() {
    // Prices of 80, 100 and 120; the model says 90, 100 and 120.
    ModelScore score = evaluate(PRICE, new float[] {-1, 0, 1}, new float[] {-0.5f, 0, 1});

    assertThat(score.rmse()).as("√(10²/3)").isCloseTo(5.7735, within(1e-4));
    assertThat(score.r2()).as("1 − 100/800").isCloseTo(0.875, within(1e-9));
    assertThat(score.accuracy()).isNull();
    assertThat(score.classes()).isNull();
  }

  @Test
  void shouldGiveNothingForAlwaysAnsweringTheMean() {
    assertThat(evaluate(PRICE, new float[] {-1, 1}, new float[] {0, 0}).r2()).isZero();
    assertThat(evaluate(PRICE, new float[] {-1, 1}, new float[] {1, -1}).r2()).isEqualTo(-3);
  }

  @Test
  void shouldHaveNoShareOfAVarianceThatIsNotThere() {
    float tenth = 0.1f;
    ModelScore constant =
        evaluate(PRICE, new float[] {tenth, tenth, tenth}, new float[] {tenth, tenth, 1});
    assertThat(constant.r2()).isNull();
    assertThat(constant.rmse()).isPositive();
    assertThat(evaluate(PRICE, new float[] {1}, new float[] {0}).rmse()).isEqualTo(20);

    Target untold = Target.ofNumber("price", new Scale(100, 0));
    assertThat(evaluate(untold, new float[] {0, 0}, new float[] {1, 1}).rmse())
        .as("training saw one price")
        .isNull();
  }

  @Test
  void shouldTellHowEachClassWasTold() {
    ModelScore score =
        evaluate(PETS, new float[] {0, 0, 0, 1}, new float[] {1, 0, 0, 1, 0, 0, 0, 1, 0, 0, 1, 0});

    assertThat(score.accuracy()).isEqualTo(0.75);
    ClassesSummary classes = score.classes();
    assertThat(classes.largest()).isEqualTo("cat");
    assertThat(classes.largestShare()).isEqualTo(0.75);
    assertThat(classes.balancedAccuracy())
        .as("of the two that are there")
        .isCloseTo((2.0 / 3 + 1) / 2, within(1e-12));
    assertThat(classes.rows())
        .containsExactly(
            new ClassScore("cat", 3, 2.0 / 3, 1.0),
            new ClassScore("dog", 1, 1.0, 0.5),
            new ClassScore("<b>eel</b>", 0, null, null));
    assertThat(SummaryJson.write(score, Map.of()))
        .startsWith("{\"samples\":4,\"loss\":")
        .contains("\"accuracy\":0.75,\"classes\":{\"largest\":\"cat\",\"largestShare\":0.75,")
        .contains("{\"name\":\"<b>eel</b>\",\"samples\":0}]},\"metrics\":{");
    // The mean of cat (4/5) and dog (2/3); the class without samples does not count.
    assertThat(score.metrics().f1()).isCloseTo(11.0 / 15, within(1e-12));
    assertThat(score.metrics().logLossOfShares()).isCloseTo(0.5623, within(1e-4));
  }

  @Test
  void shouldNameTheClassesOfNumbersThatAModelTakesForSome() {
    Target flag = Target.ofNumber("flag", Scale.NONE);
    float[] probabilities = {0.9f, 0.2f, 0.8f};

    ModelScore score = evaluate(flag, new float[] {1, 0, 0}, probabilities, true);
    assertThat(score.rmse()).isNull();
    assertThat(score.classes().rows())
        .containsExactly(new ClassScore("0", 2, 0.5, 1.0), new ClassScore("1", 1, 1.0, 0.5));
    assertThat(evaluate(flag, new float[] {1, 0, 7}, probabilities, true).classes()).isNull();
  }

  private static ModelScore evaluate(Target target, float[] targets, float[] answers) {
    return evaluate(target, targets, answers, !target.isNumber());
  }

  private static ModelScore evaluate(
      Target target, float[] targets, float[] answers, boolean classifies) {
    int width = answers.length / targets.length;
    DataSet data = new DataSet("d", width, target.classes().size(), answers, targets);
    Evaluation total = new Evaluation(0, classifies ? 0 : Double.NaN, targets.length);
    return new EvaluationSet(data, target).evaluate(total, targets, answers);
  }
}
