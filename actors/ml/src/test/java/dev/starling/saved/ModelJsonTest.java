package dev.starling.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.data.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModelJsonTest {
  private static final ModelDescription MODEL =
      described("mlp:4:tanh", Schemas.kinds(List.of("a", "b")));

  @Test
  void shouldReadBackWhatItWrote() {
    for (ModelDescription model :
        List.of(
            MODEL,
            described("logistic", Schemas.kinds(List.of("=1+1", "ü\"\n"))),
            described("linear", Schemas.weight()))) {
      assertThat(ModelJson.read(ModelJson.write(model))).isEqualTo(model);
    }
  }

  @Test
  void shouldGiveEachLayerAndColumnALine() {
    assertThat(ModelJson.write(MODEL))
        .isEqualTo(
            """
            {
              "format" : 1,
              "starling" : "1.2",
              "model" : "mlp:4:tanh",
              "parameters" : 34,
              "layers" : [
                { "inputs" : 5, "outputs" : 4, "activation" : "tanh", "weights" : 0, "biases" : 20 },
                { "inputs" : 4, "outputs" : 2, "activation" : "softmax", "weights" : 24, "biases" : 32 }
              ],
              "features" : [
                { "name" : "height", "filling" : 2.5, "scales" : [ { "mean" : 3.0, "deviation" : 0.5 } ] },
                { "name" : "colour", "words" : [ "red", "blue", "" ], "scales" : [ { "mean" : 0.5, "deviation" : 2.0 }, { "mean" : 0.25, "deviation" : 1.0 }, { "mean" : 0.0, "deviation" : 1.0 } ] },
                { "name" : "planet", "filling" : 3.0, "scales" : [ { "mean" : 3.0, "deviation" : 0.0 } ] }
              ],
              "target" : {
                "name" : "kind",
                "classes" : [ "a", "b" ]
              }
            }
            """);
  }

  @Test
  void shouldNameAFormatThatItDoesNotKnow() {
    String later = ModelJson.write(MODEL).replace("\"format\" : 1", "\"format\" : 4");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModelJson.read(later))
        .withMessage("format 4, written by Starling 1.2; this version reads formats 1 to 3");
  }

  @Test
  void shouldPassOverKeysOfALaterVersion() {
    String later = ModelJson.write(MODEL).replace("\"format\" : 1", "\"format\" : 1, \"new\" : 3");
    assertThat(ModelJson.read(later)).isEqualTo(MODEL);
  }

  @Test
  void shouldRefuseInOneLineWhatIsDamaged() {
    String whole = ModelJson.write(MODEL);
    for (String damaged :
        List.of(
            "",
            "[]",
            "null",
            "{}",
            whole.substring(0, whole.length() / 2),
            whole.replace("tanh\",", "cosh\","),
            whole.replace("\"parameters\" : 34,", ""),
            whole.replace("\"features\"", "\"columns\""),
            whole.replace("\"filling\" : 2.5,", ""),
            whole.replace("\"deviation\" : 0.5", "\"deviation\" : -1"),
            whole.replace("\"name\" : \"height\"", "\"name\" : null"),
            whole.replace("[ \"a\", \"b\" ]", "[ \"a\", null ]"))) {
      assertThatIllegalArgumentException()
          .as(damaged)
          .isThrownBy(() -> ModelJson.read(damaged))
          .satisfies(error -> assertThat(error.getMessage()).isNotBlank().doesNotContain("\n"));
    }
  }

  private static ModelDescription described(String model, Target target) {
    return ModelDescription.of("1.2", model, Schemas.plants(target));
  }
}
