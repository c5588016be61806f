package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.params.LayerRange;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ModelsTest {

  @ParameterizedTest(name = "{0}: {2} classes of {1} features give {3} parameters")
  @CsvSource(
      delimiter = '|',
      value = {
        "linear|10|0|11|1|false",
        "logistic|10|2|11|1|true",
        "softmax|784|10|7850|10|true",
        "mlp:100|784|10|79510|10|true",
        "mlp:100,50:tanh|784|10|84060|10|true",
        "mlp:8|3|0|41|1|false",
        "lenet5|784|10|61706|10|true",
        "lenet5|3072|10|83126|10|true",
        "lenet|784|10|431080|10|true",
        "lenet|196|10|431080|10|true"
      })
  void shouldHaveTheShapeThatItsNameSays(
      String spec, int features, int classes, int parameters, int outputs, boolean classifies) {
    try (Model model = Models.parse(spec).create(features, classes, 4)) {
      assertThat(model.parameters()).isEqualTo(parameters);
      assertThat(model.outputs()).isEqualTo(outputs);
      assertThat(model.classifies()).isEqualTo(classifies);
    }
  }

  /** LeNet has 20 and 50 filters of 5 × 5, and 500 units on 50 maps of 4 × 4; each has a bias. */
  @ParameterizedTest
  @CsvSource({
    "softmax, 7850",
    "mlp:100, 78500 1010",
    "lenet5, 156 2416 48120 10164 850",
    "lenet, 520 25050 400500 5010",
    "lenet:dl4j, 520 25050 400500 5010"
  })
  void shouldGiveTheRangesOfItsLayers(String spec, String lengths) {
    try (Model model = Models.parse(spec).create(784, 10, 1)) {
      assertThat(model.layerRanges())
          .isEqualTo(
              LayerRange.consecutive(
                  Stream.of(lengths.split(" ")).mapToLong(Long::parseLong).toArray()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "svm|unknown model 'svm'; known: linear, logistic, softmax,",
        "linear:3|unknown model 'linear:3'",
        "mlp|'' is not a valid hidden layer width; use, for example, mlp:100 or mlp:100,50",
        "mlp:10,,5|'' is not a valid hidden layer width",
        "mlp:0|'0' is not a valid hidden layer width",
        "mlp:ten|'ten' is not a valid hidden layer width",
        "mlp:10:gelu|unknown activation 'gelu'; known: relu, tanh",
        "lenet:3|lenet takes no option but dl4j, got '3'",
        "lenet5:28x28|lenet5 takes the shape of the images as CHANNELSxHEIGHTxWIDTH",
        "lenet5:0x28x28|such as lenet5:3x32x48; got 'lenet5:0x28x28'",
        "dl4j:|dl4j: needs a network file",
        "dl4j:no-such.zip|no-such.zip: there is no such network file",
        "class:no.such.Model|the model class 'no.such.Model' is not on the class path",
        "class:java.lang.String|java.lang.String does not implement dev.starling.model.Model",
        "class:dev.starling.model.FakeModel|dev.starling.model.FakeModel needs a public constructor"
      })
  void shouldSayWhatIsWrongWithAName(String spec, String message) {
    assertThatThrownBy(() -> Models.parse(spec))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "linear|10|the model linear is for regression, but the data have 10 classes; use softmax or"
            + " mlp",
        "logistic|3|the model logistic is a binary classifier, but the number of classes is"
            + " 3; use softmax",
        "softmax|0|the model softmax is a classifier",
        "mlp:2000000000|10|parameters; at most 2147483647 fit",
        "lenet5|0|the model lenet5 is a classifier",
        "lenet5|10|needs images of at least 12 × 12 pixels, not 2 × 2",
        "lenet5:1x28x28|10|the model lenet5:1x28x28 does not fit the data's 4 features",
        "lenet|10|the model lenet expects square greyscale or RGB images; the data have 4",
        "class:dev.starling.model.PickyModel|3|PickyModel rejects the data: two classes only"
      })
  void shouldSayWhyAModelDoesNotFitTheData(String spec, int classes, String message) {
    ModelSpec parsed = Models.parse(spec);
    assertThatThrownBy(() -> parsed.create(4, classes, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void shouldNotInitialiseAClassThatIsNoModel() {
    assertThatThrownBy(() -> Models.parse("class:" + FailsWhenInitialised.class.getName()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("does not implement");
  }

  static final class FailsWhenInitialised {
    static final int VALUE = Integer.parseInt("this class was initialised");

    private FailsWhenInitialised() {}
  }

  @Test
  void shouldMakeAModelOfTheUsersOwn() {
    try (Model model = Models.parse("class:dev.starling.model.PickyModel").create(4, 2, 1)) {
      assertThat(model).isInstanceOf(PickyModel.class);
    }
  }
}
