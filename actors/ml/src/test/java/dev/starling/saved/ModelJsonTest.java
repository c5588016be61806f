package dev.starling.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.Target;
import dev.starling.data.drift.ColumnProfile;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void shouldReadBackATextBeyondJacksonsDefaultLimit() {
    ModelDescription model =
        described("logistic", Schemas.kinds(List.of("a", "b".repeat(20_000_001))));

    assertThat(ModelJson.read(ModelJson.write(model)).equals(model)).isTrue();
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
  void shouldDescribeAModelAsWideAsNews20InAFewLines(@TempDir Path folder) throws IOException {
    List<String> rows =
        IntStream.range(0, 60)
            .mapToObj(row -> row % 2 + " " + (1 + row % 9) + ":" + (1 + row % 5) + " 1355191:4")
            .toList();
    DataSplit data = DataSources.open(Files.write(folder.resolve("t.libsvm"), rows).toString(), 5);

    String json = ModelJson.write(ModelDescription.of("test", "logistic", data.schema()));

    assertThat(data.train().sparseRows().entries()).isEqualTo(2 * data.train().size());
    assertThat(json).hasSizeLessThan(2_000).contains("\"format\" : 2");
    assertThat(ModelJson.read(json).data().equals(data.schema())).isTrue();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModelJson.read(json.replace("\"1355191\"", "\"1355192\"")))
        .withMessageContaining("'divisors' has 4.0 for feature 1355192");
  }

  @Test
  void shouldServeAsTheSchemaOfSites(@TempDir Path folder) throws IOException {
    List<String> pains = List.of("none", "dull", "sharp");
    List<String> rows =
        IntStream.rangeClosed(0, 200)
            .mapToObj(row ->
                row == 0
                    ? "age,pain,disease"
                    : (30 + row % 41) + "," + pains.get(row % 3) + (row % 2 == 0 ? ",no" : ",yes"))
            .toList();
    DataSchema fitted =
        DataSources.open(Files.write(folder.resolve("t.csv"), rows).toString(), 38).schema();

    assertThat(SchemaJson.read(ModelJson.write(ModelDescription.of("1", "softmax", fitted))).data())
        .usingRecursiveComparison()
        .ignoringFields("columns.ignoresCase")
        .isEqualTo(fitted);
    assertThat(SchemaJson.write(AgreedSchema.of(fitted))).doesNotContain("ignoresCase");
  }

  @Test
  void shouldKeepTheProfileInAFormatThatEarlierVersionsRead() {
    List<Double> deciles = List.of(1.0, 1.0, 1.5, 2.0, 2.5, 3.0, 3.0, 4.0, 7.0);
    ColumnProfile height = new ColumnProfile(90, 4, 0, 2, List.of(0.5, 8.0), deciles, 0.5);
    ColumnProfile colour = new ColumnProfile(90, 1, 3, 0, List.of(), List.of(), 0);
    ModelDescription profiled =
        MODEL.withProfile(
            Stream.concat(
                    Stream.of(height),
                    Stream.generate(() -> colour).limit(MODEL.data().columns().size() - 1L))
                .toList());

    String json = ModelJson.write(profiled);

    assertThat(json).contains("\"format\" : 1");
    assertThat(ModelJson.read(json)).isEqualTo(profiled);
    assertThat(SchemaJson.read(json).data()).isEqualTo(MODEL.data());
    assertThatIllegalArgumentException().isThrownBy(() -> MODEL.withProfile(List.of(height)));
  }

  @Test
  void shouldNameAFormatThatItDoesNotKnow() {
    String later = ModelJson.write(MODEL).replace("\"format\" : 1", "\"format\" : 5");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModelJson.read(later))
        .withMessage("format 5, written by Starling 1.2; this version reads formats 1 to 4");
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
