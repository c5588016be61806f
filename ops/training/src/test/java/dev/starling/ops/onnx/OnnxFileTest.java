package dev.starling.ops.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DateOrder;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.TimeFeatures;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.PredictionInputs;
import dev.starling.data.table.encoding.SampleEncoder;
import dev.starling.model.ColumnEmbedding;
import dev.starling.ops.predict.Predictor;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import onnx.Onnx;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares ONNX Runtime's predictions from the exported file with Starling's. */
class OnnxFileTest {
  private static final long SEED = 7;
  private static final double TOLERANCE = 1e-5;

  /** A gap, a word that training did not know, and what was constant and is no more. */
  private static final List<Plant> PLANTS =
      List.of(
          new Plant(3.25, "red", 3),
          new Plant(2.75, "blue", 3),
          new Plant(Double.NaN, "", 3),
          new Plant(4, "purple", 3),
          new Plant(3, "red", 1e300),
          new Plant(2, "blue", Double.NaN));

  private record Plant(double height, String colour, double planet) {}

  @ParameterizedTest
  @CsvSource({"logistic, 2", "softmax, 3", "mlp:8, 3", "'mlp:8,5:tanh', 2"})
  void shouldTellClassesAsWeDo(String name, int classes) throws OrtException {
    ModelDescription model =
        described(name, Schemas.kinds(List.of("oak", "=1+1", "ü").subList(0, classes)));
    float[] theta = theta(model);
    try (Predictor ours = predictorOfPlants(model, theta);
        OrtSession.Result theirs = run(model, theta, plants())) {
      String[] labels = (String[]) theirs.get("label").orElseThrow().getValue();
      float[][] probabilities = (float[][]) theirs.get("probabilities").orElseThrow().getValue();
      for (int row = 0; row < PLANTS.size(); row++) {
        assertThat(labels[row]).isEqualTo(ours.label(row));
        for (int each = 0; each < classes; each++) {
          assertNear(probabilities[row][each], ours.probability(row, each));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"linear", "mlp:8", "mlp:8:tanh"})
  void shouldTellNumbersInTheUnitOfTheTarget(String name) throws OrtException {
    ModelDescription model = described(name, Schemas.weight());
    float[] theta = theta(model);
    try (Predictor ours = predictorOfPlants(model, theta);
        OrtSession.Result theirs = run(model, theta, plants())) {
      double[][] numbers = (double[][]) theirs.get("prediction").orElseThrow().getValue();
      for (int row = 0; row < PLANTS.size(); row++) {
        assertNear(numbers[row][0], ours.number(row));
      }
      assertThat(numbers[0][0]).isBetween(20.0, 120.0);
    }
  }

  @Test
  void shouldExportTheConvolutionsOfLeNet5() throws OrtException {
    int pixels = 2 * 13 * 18;
    DataSchema images =
        new DataSchema(
            List.copyOf(NumberedColumns.of(0, pixels)), Schemas.kinds(List.of("a", "b", "c")));
    ModelDescription model = ModelDescription.of("1.2", "lenet5:2x13x18", images);
    float[] theta = theta(model);
    for (int i = 0; i < theta.length; i++) {
      theta[i] /= 8;
    }
    float[] image = new float[pixels];
    double[][] input = new double[1][pixels];
    RandomStream random = RandomStream.named(SEED, "image", 0);
    for (int i = 0; i < pixels; i++) {
      image[i] = (float) random.nextGaussian();
      input[0][i] = image[i];
    }

    try (Predictor ours = new Predictor(model, theta);
        OrtSession.Result theirs = run(model, theta, Map.of("features", input))) {
      ours.take(new DataSet("image", pixels, 0, image, new float[1]));
      float[][] probabilities = (float[][]) theirs.get("probabilities").orElseThrow().getValue();
      for (int each = 0; each < 3; each++) {
        assertNear(probabilities[0][each], ours.probability(0, each));
      }
    }
    assertThat(OnnxFile.obstacle(model)).isEmpty();
  }

  @Test
  void shouldReproduceACosineEvenWhereItIsOnlyRoundingNoise() throws OrtException {
    TimeFeatures daily = new TimeFeatures(DateOrder.values()[0], List.of(86_400.0));
    FeatureColumn time =
        new FeatureColumn(
            "time", List.of(), 0, List.of(Scale.NONE, Scale.NONE, Scale.NONE), false, daily);
    ModelDescription model =
        ModelDescription.of("1.2", "linear", new DataSchema(List.of(time), Schemas.weight()));
    // The weight magnifies the cosine at 6:00 and 18:00, which is about 1e-11, as close knots do.
    float[] theta = {0, 0, 1e14f, 0};
    double[][] seconds = new double[1000][];
    // The start of 1970, where the sine is 0, then the hours of 2024.
    Arrays.setAll(seconds, hour -> new double[] {hour == 0 ? 0 : 1_704_067_200.0 + 3600 * hour});

    try (Predictor ours = new Predictor(model, theta);
        OrtSession.Result theirs = run(model, theta, Map.of("time", seconds))) {
      double[][] numbers = (double[][]) theirs.get("prediction").orElseThrow().getValue();
      for (int row = 0; row < seconds.length; row++) {
        float[] features = {0, 0, (float) daily.feature(seconds[row][0], 2)};
        ours.take(new DataSet("hour", features.length, 0, features, new float[1]));
        assertNear(numbers[row][0], ours.number(0));
      }
    }
  }

  @Test
  void shouldTakeASitesOwnTableAsTheAgreedModelTakesItsTranslation(@TempDir Path folder)
      throws IOException, OrtException {
    DataSchema agreed =
        new DataSchema(
            List.of(
                FeatureColumn.ofNumbers("age", 50, new Scale(50, 10)),
                FeatureColumn.ofNumbers("dose", 1, Scale.NONE),
                new FeatureColumn(
                    "pain", List.of("dull", "sharp", ""), 0, Collections.nCopies(3, Scale.NONE)),
                new FeatureColumn(
                    "stage", List.of("1", "2"), 0, Collections.nCopies(2, Scale.NONE))),
            Target.ofClasses("ill", List.of("no", "yes")));
    SiteMapping mapping =
        SiteMapping.of(
            Map.of(
                "age", Map.of("from", "Monate", "divide", 12, "missing", List.of(0)),
                "dose", Map.of("values", Map.of("low", 0.5, "9", 3), "multiply", 2),
                "pain",
                    Map.of("lowercase", true, "missing", "x", "values", Map.of("dumpf", "dull")),
                "stage", Map.of("add", 1),
                "ill", Map.of("from", "krank", "values", Map.of("ja", "yes", "nein", "no")),
                "unused", Map.of("from", "absent")));
    ModelDescription plain = ModelDescription.of("1.2", "logistic", agreed);
    ModelDescription own =
        ModelJson.read(ModelJson.write(plain.withData(agreed.withMapping(mapping.columns()))));
    Path ownTable =
        Files.writeString(
            folder.resolve("own.csv"),
            """
            Monate,dose,pain,stage,krank
            480,low,Dumpf,0,ja
            0,1.25,SHARP,1,nein
            726,9,x,0,ja
            600,NA,other,2,nein
            """);
    Path agreedTable =
        Files.writeString(
            folder.resolve("agreed.csv"),
            """
            age,dose,pain,stage,ill
            40,1,dull,1,yes
            ,2.5,sharp,2,no
            60.5,6,,1,yes
            50,,other,3,no
            """);
    Map<String, Object> columns =
        Map.of(
            "Monate", new double[][] {{480}, {0}, {726}, {600}},
            "dose", new String[][] {{"low"}, {"1.25"}, {"9"}, {"NA"}},
            "pain", new String[][] {{"Dumpf"}, {"SHARP"}, {"x"}, {"other"}},
            "stage", new String[][] {{"0"}, {"1"}, {"0"}, {"2"}});

    DataSet expected =
        DataSources.readAll(DataSource.parse(agreedTable.toString()), agreed, any -> {});
    DataSource source = DataSource.parse(ownTable.toString());
    DataSet evaluated = DataSources.readAll(source, own.data(), any -> {});
    List<PredictionInput.Block> predicted = new ArrayList<>();
    PredictionInputs.open(source.withOptions(Map.of()), own.data()).forEachBlock(predicted::add);
    DataSet sample =
        new SampleEncoder(own.data())
            .row(Map.of("Monate", 480, "dose", "low", "pain", "Dumpf", "stage", 0));

    assertThat(evaluated.storedRows()).isEqualTo(expected.storedRows());
    assertThat(List.of(evaluated.target(0), evaluated.target(1))).containsExactly(1f, 0f);
    assertThat(predicted.get(0).rows().storedRows()).isEqualTo(expected.storedRows());
    assertThat(predicted.get(0).columns().get(2).values())
        .extracting(PredictionInput.Cell::original)
        .contains("Dumpf");
    assertThat(expected.storedRows()).startsWith(sample.storedRows());
    float[] theta = theta(plain);
    try (Predictor ours = new Predictor(plain, theta);
        OrtSession.Result theirs = run(own, theta, columns)) {
      ours.take(expected);
      float[][] probabilities = (float[][]) theirs.get("probabilities").orElseThrow().getValue();
      for (int row = 0; row < expected.size(); row++) {
        assertNear(probabilities[row][1], ours.probability(row, 1));
      }
    }
  }

  @Test
  void shouldLetTheSecondOfTwoClassesWinATieAsWeDo() throws OrtException {
    ModelDescription model = described("logistic", Schemas.kinds(List.of("a", "b")));
    float[] zeros = new float[model.parameters()];
    try (Predictor ours = predictorOfPlants(model, zeros);
        OrtSession.Result theirs = run(model, zeros, plants())) {
      String[] labels = (String[]) theirs.get("label").orElseThrow().getValue();
      assertThat(labels[0]).isEqualTo("b").isEqualTo(ours.label(0));
    }
  }

  @Test
  void shouldTakeNumbersWithoutNamesAsOneInput() throws OrtException {
    List<FeatureColumn> pixels =
        IntStream.rangeClosed(1, 9)
            .mapToObj(i -> FeatureColumn.ofNumbers("pixel " + i, 0, new Scale(0.5, 0.25)))
            .toList();
    ModelDescription model =
        ModelDescription.of(
            "1.2", "mlp:4", new DataSchema(pixels, Schemas.kinds(List.of("0", "1", "2"))));
    float[] theta = theta(model);
    double[][] image = {{0, 1, 0.5, 0, 0.25, 0, 0, 1, 1}};
    float[] scaled = new float[9];
    for (int i = 0; i < scaled.length; i++) {
      scaled[i] = (float) ((image[0][i] - 0.5) / 0.25);
    }
    try (Predictor ours = new Predictor(model, theta);
        OrtSession.Result theirs = run(model, theta, Map.of("features", image))) {
      ours.take(new DataSet("image", scaled.length, 0, scaled, new float[1]));
      float[][] probabilities = (float[][]) theirs.get("probabilities").orElseThrow().getValue();
      assertNear(probabilities[0][2], ours.probability(0, 2));
    }
  }

  @Test
  void shouldKeepTheNamesOfColumnsWhereOutputsHaveTheSame() throws OrtException {
    DataSchema data =
        new DataSchema(
            List.of(
                FeatureColumn.ofNumbers("label", 0, Scale.NONE),
                FeatureColumn.ofNumbers("filled", 0, Scale.NONE)),
            Schemas.kinds(List.of("a", "b")));
    ModelDescription model = ModelDescription.of("1.2", "softmax", data);
    double[][] one = {{1}};
    try (OrtSession.Result theirs =
        run(model, new float[model.parameters()], Map.of("label", one, "filled", one))) {
      assertThat((String[]) theirs.get("label_").orElseThrow().getValue()).containsExactly("a");
    }
  }

  @Test
  void shouldSayWhyAModelOfTheUsersHasNone() {
    ModelDescription own =
        new ModelDescription(
            "1.2",
            "class:com.example.Mine",
            3,
            List.of(),
            List.of(),
            "",
            Schemas.plants(Schemas.weight()),
            List.of());
    assertThat(OnnxFile.obstacle(own))
        .get()
        .asString()
        .contains("class:com.example.Mine is a custom model");
    assertThat(OnnxFile.obstacle(described("linear", Schemas.weight()))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "6", "512"})
  void shouldDeclineAGraphThatTheHeapCannotHold(int bins) throws IOException {
    int columns = 50;
    float[] knots = new float[bins + 1];
    IntStream.rangeClosed(0, bins).forEach(i -> knots[i] = i);
    List<ColumnEmbedding> embeddings =
        IntStream.range(0, columns)
            .<ColumnEmbedding>mapToObj(i -> new ColumnEmbedding.Numeric(i, 1, knots, 0, 1))
            .toList();
    DataSchema data =
        new DataSchema(
            IntStream.range(0, columns)
                .mapToObj(i -> FeatureColumn.ofNumbers("c" + i, 0, Scale.NONE))
                .toList(),
            Schemas.weight());
    ModelDescription model = ModelDescription.of("1.2", "tabular:2", data, embeddings);

    Onnx.GraphProto graph = Onnx.ModelProto.parseFrom(OnnxFile.of(model, theta(model))).getGraph();

    // The entries that all columns share are fewer than the columns.
    assertThat((graph.getNodeCount() + graph.getInitializerCount()) / columns)
        .isEqualTo(EmbeddingNodes.entries(embeddings.get(0)));
    assertThat(OnnxFile.obstacle(model, 4_000_000)).isEmpty();
    assertThat(OnnxFile.obstacle(model, 500_000)).get().asString().contains("-Xmx");
  }

  private static ModelDescription described(String name, Target target) {
    return ModelDescription.of("1.2", name, Schemas.plants(target));
  }

  private static float[] theta(ModelDescription model) {
    RandomStream random = RandomStream.named(SEED, "theta", 0);
    float[] theta = new float[model.parameters()];
    for (int i = 0; i < theta.length; i++) {
      theta[i] = (float) random.nextGaussian();
    }
    return theta;
  }

  /** Ours has looked at all plants, by the rules of the schema. */
  private static Predictor predictorOfPlants(ModelDescription model, float[] theta) {
    float[] features = new float[PLANTS.size() * model.data().features()];
    int at = 0;
    for (Plant plant : PLANTS) {
      for (FeatureColumn column : model.data().columns()) {
        for (int i = 0; i < column.features(); i++) {
          features[at++] = column.scales().get(i).apply(value(plant, column, i));
        }
      }
    }
    Predictor ours = new Predictor(model, theta);
    ours.take(
        new DataSet("plants", model.data().features(), 0, features, new float[PLANTS.size()]));
    return ours;
  }

  private static double value(Plant plant, FeatureColumn column, int feature) {
    if (column.isCategorical()) {
      return column.categories().get(feature).equals(plant.colour()) ? 1 : 0;
    }
    double number = column.name().equals("height") ? plant.height() : plant.planet();
    return Double.isNaN(number) ? column.imputedValue() : number;
  }

  private static Map<String, Object> plants() {
    return Map.of(
        "height",
            PLANTS.stream().map(each -> new double[] {each.height()}).toArray(double[][]::new),
        "colour",
            PLANTS.stream().map(each -> new String[] {each.colour()}).toArray(String[][]::new),
        "planet",
            PLANTS.stream().map(each -> new double[] {each.planet()}).toArray(double[][]::new));
  }

  private static OrtSession.Result run(
      ModelDescription model, float[] theta, Map<String, Object> columns) throws OrtException {
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();
    Map<String, OnnxTensor> inputs = new HashMap<>();
    try (OrtSession session = runtime.createSession(OnnxFile.of(model, theta))) {
      assertThat(session.getInputNames()).containsExactlyInAnyOrderElementsOf(columns.keySet());
      for (Map.Entry<String, Object> column : columns.entrySet()) {
        inputs.put(column.getKey(), OnnxTensor.createTensor(runtime, column.getValue()));
      }
      return session.run(inputs);
    } finally {
      inputs.values().forEach(OnnxTensor::close);
    }
  }

  private static void assertNear(double theirs, double ours) {
    assertThat(theirs).as("seed %d", SEED).isCloseTo(ours, within(TOLERANCE * Math.abs(ours)));
  }
}
