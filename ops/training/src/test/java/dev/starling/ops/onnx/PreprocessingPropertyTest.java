package dev.starling.ops.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.PredictionInputs;
import dev.starling.data.table.encoding.SampleEncoder;
import dev.starling.model.EmbeddingFit;
import dev.starling.ops.predict.Predictor;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fits the preprocessing on a random table, and checks on other rows that training, {@code
 * predict}, the Java API, {@code model.json} and {@code model.onnx} agree.
 */
class PreprocessingPropertyTest {
  private static final int NEW_ROWS = 40;
  private static final List<String> MARKERS = List.of("", "NA", "n/A", "?", "NaN", " null", "<NA>");
  private static final List<String> COLOURS =
      List.of("red", " red", "blue ", "gr\u00FCn", "gru\u0308n", "none");

  @TempDir private Path folder;
  private RandomStream random;

  private enum Kind {
    NORMAL,
    HEAVY_TAIL,
    BOOLEAN,
    CONSTANT,
    TIME,
    COLOUR,
    CODE
  }

  /** A cell as a file has it, and the number that the caller of ONNX passes for it. */
  private record Cell(String text, double number) {}

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 16);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldPreprocessAlikeEverywhere(int seed) throws IOException, OrtException {
    check(seed, false);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldEmbedAlikeEverywhere(int seed) throws IOException, OrtException {
    check(seed, true);
  }

  private void check(int seed, boolean embeds) throws IOException, OrtException {
    random = RandomStream.named(seed, "table", 0);
    List<Kind> kinds =
        Arrays.stream(Kind.values())
            .filter(kind -> kind == Kind.NORMAL || seed == 1 || random.nextInt(2) == 0)
            .toList();
    String options = kinds.contains(Kind.CODE) ? "?categorical=CODE&max-categories=20" : "";
    Path train = write("train.csv", kinds, rows(kinds, 300, seed % 3 > 0, false));
    DataSplit split = DataSources.open(train + options, seed);
    DataSchema fitted = split.schema();
    String json =
        ModelJson.write(
            embeds
                ? ModelDescription.of(
                    "1", "tabular:8,5", fitted, EmbeddingFit.of(fitted, split.train(), true))
                : ModelDescription.of("1", "softmax", fitted));
    ModelDescription model = ModelJson.read(json);
    List<List<Cell>> rows = rows(kinds, NEW_ROWS, true, true);
    String others = write("others.csv", kinds, rows).toString();

    assertThat(model.data()).isEqualTo(fitted);
    boolean isNew =
        List.of(Kind.HEAVY_TAIL, Kind.TIME, Kind.CODE).stream().anyMatch(kinds::contains);
    assertThat(json).contains("\"format\" : " + (embeds ? 3 : isNew ? 2 : 1));
    DataSet asInTraining = DataSources.readAll(DataSource.parse(others), fitted, warning -> {});
    List<DataSet> asInPredict = new ArrayList<>();
    PredictionInputs.open(SourceSpec.parse(others), model.data())
        .forEachBlock(block -> {
          for (int row = 0; row < block.rows().size(); row++) {
            asInPredict.add(block.rows().subset(new int[] {row}));
          }
        });
    float[] theta = new float[model.parameters()];
    for (int i = 0; i < theta.length; i++) {
      theta[i] = (float) (0.3 * random.nextGaussian());
    }
    float[][] byOnnx = runOnnx(model, theta, rows);
    int width = fitted.features();
    try (Predictor predictor = new Predictor(model, theta)) {
      for (int row = 0; row < NEW_ROWS; row++) {
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < kinds.size(); i++) {
          cells.put(kinds.get(i).name(), rows.get(row).get(i).text());
        }
        assertThat(asInPredict.get(row).featureArray())
            .as("seed %d, %s", seed, cells)
            .containsExactly(new SampleEncoder(model.data()).row(cells).featureArray())
            .containsExactly(
                Arrays.copyOfRange(asInTraining.featureArray(), row * width, (row + 1) * width));
        predictor.take(asInPredict.get(row));
        assertThat(byOnnx[row][1])
            .as("seed %d, %s", seed, cells)
            .isCloseTo(predictor.probability(0, 1), within(1e-5f));
      }
    }
    assertThat(OnnxFile.instructions(model)).hasSize(kinds.contains(Kind.TIME) ? 1 : 0);
  }

  private List<List<Cell>> rows(List<Kind> kinds, int count, boolean hasMissing, boolean hasNew) {
    List<List<Cell>> rows = new ArrayList<>();
    for (int row = 0; row < count; row++) {
      List<Cell> cells = new ArrayList<>();
      for (Kind kind : kinds) {
        boolean isMissing = hasMissing && random.nextInt(8) == 0;
        cells.add(
            isMissing ? new Cell(pick(MARKERS), Double.NaN) : cell(kind, hasNew && row % 5 == 4));
      }
      rows.add(cells);
    }
    return rows;
  }

  /** Draws a cell; {@code isNew} asks for a value that training has not seen, if there is one. */
  private Cell cell(Kind kind, boolean isNew) {
    return switch (kind) {
      case NORMAL -> number(random.nextGaussian());
      case HEAVY_TAIL -> number(isNew ? -1e39 : StrictMath.exp(4 * random.nextGaussian()));
      case CONSTANT -> number(isNew ? 6 : 5);
      case BOOLEAN -> random.nextInt(2) == 0 ? new Cell("False", 0) : new Cell("TRUE", 1);
      case TIME -> {
        long seconds = 1_600_000_000L + random.nextInt(100_000_000);
        yield new Cell(Instant.ofEpochSecond(seconds).toString(), (double) seconds);
      }
      case COLOUR -> new Cell(isNew ? "mauve" : pick(COLOURS), 0);
      case CODE -> new Cell("%03d".formatted(isNew ? 999 : random.nextInt(30)), 0);
    };
  }

  private Cell number(double value) {
    return new Cell(Double.toString(value).replace("-", pick(List.of("-", "\u2212"))), value);
  }

  private String pick(List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }

  private Path write(String name, List<Kind> kinds, List<List<Cell>> rows) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append(kinds.stream().map(Kind::name).collect(Collectors.joining(","))).append(",y\n");
    for (List<Cell> row : rows) {
      text.append(row.stream().map(Cell::text).collect(Collectors.joining(",")));
      text.append(',').append(pick(List.of("no", "yes"))).append('\n');
    }
    return Files.writeString(folder.resolve(name), text);
  }

  private static float[][] runOnnx(ModelDescription model, float[] theta, List<List<Cell>> rows)
      throws OrtException {
    OrtEnvironment runtime = OrtEnvironment.getEnvironment();
    Map<String, OnnxTensor> inputs = new HashMap<>();
    try (OrtSession session = runtime.createSession(OnnxFile.of(model, theta))) {
      for (int i = 0; i < model.data().columns().size(); i++) {
        FeatureColumn column = model.data().columns().get(i);
        String[][] texts = new String[rows.size()][];
        double[][] numbers = new double[rows.size()][];
        for (int row = 0; row < rows.size(); row++) {
          texts[row] = new String[] {rows.get(row).get(i).text()};
          numbers[row] = new double[] {rows.get(row).get(i).number()};
        }
        Object values = column.isCategorical() ? texts : numbers;
        inputs.put(column.name(), OnnxTensor.createTensor(runtime, values));
      }
      try (OrtSession.Result result = session.run(inputs)) {
        return (float[][]) result.get("probabilities").orElseThrow().getValue();
      }
    } finally {
      inputs.values().forEach(OnnxTensor::close);
    }
  }
}
