package dev.starling.ops.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.source.PredictionInputs;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.OutputCodec;
import dev.starling.ops.predict.PredictionFormat.Kind;
import dev.starling.ops.process.Interruption;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PredictionsTest {
  private static final List<FeatureColumn> HEIGHT =
      List.of(FeatureColumn.ofNumbers("height", 0, Scale.NONE));

  /** Answers 70 + 12.5·height. */
  private static final SavedModel WEIGHT =
      model("linear", Target.ofNumber("weight", new Scale(70, 12.5)), 1, 0);

  /** Sure of its second class from a height of 1 on. */
  private static final SavedModel KIND =
      model("logistic", Target.ofClasses("kind", List.of("elm", "=HYPERLINK(1)")), 200, -100);

  private static final PredictionFormat CSV = stated(Kind.CSV);
  private static final PredictionFormat JSON = stated(Kind.JSON);

  @TempDir private Path folder;

  @Test
  void shouldWriteNumbersInTheUnitOfTheirColumnWithoutNoise() throws IOException {
    assertThat(told(WEIGHT, "id,height\n007,0.1\n-8,2\n", CSV))
        .isEqualTo("id,height,prediction\n007,0.1,71.25\n-8,2,95\n");
  }

  @Test
  void shouldWriteDecimalCommasForSpreadsheetsThatWantThem() throws IOException {
    String rows = "note;height\n1.5 m, or so;-0,1\n\"a;b\";0\n";
    assertThat(
            told(WEIGHT, rows, new PredictionFormat(Kind.CSV, DecimalMark.COMMA, OutputCodec.NONE)))
        .isEqualTo("note;height;prediction\n1.5 m, or so;-0,1;68,75\n\"a;b\";0;70\n");
  }

  @Test
  void shouldWriteTextThatASpreadsheetWouldRunAsText() throws IOException {
    assertThat(told(KIND, "@note,height\n=1+1,1\n-2,0\n+49 30,0\n\"-a, \"\"b\"\"\",0\n", CSV))
        .isEqualTo(
            """
            '@note,height,prediction,probability elm,probability =HYPERLINK(1)
            '=1+1,1,'=HYPERLINK(1),0.0,1.0
            -2,0,elm,1.0,0.0
            '+49 30,0,elm,1.0,0.0
            "'-a, ""b""\",0,elm,1.0,0.0
            """);
  }

  @Test
  void shouldWriteAnObjectForEachRow() throws IOException {
    assertThat(told(KIND, "id,height,prediction\n007,1,=1+1\n8,0,\n", JSON))
        .isEqualTo(
            """
            {"id":"007","height":1,"prediction":"=1+1","prediction_":"=HYPERLINK(1)","probabilities":{"elm":0.0,"=HYPERLINK(1)":1.0}}
            {"id":8,"height":0,"prediction":null,"prediction_":"elm","probabilities":{"elm":1.0,"=HYPERLINK(1)":0.0}}
            """);
  }

  @Test
  void shouldKeepTheOrderOfManyRows() throws IOException {
    StringBuilder rows = new StringBuilder("id,height\n");
    StringBuilder expected = new StringBuilder("id,height,prediction\n");
    for (int row = 0; row < 20_001; row++) {
      rows.append(row + "," + 2 * (row % 7) + "\n");
      expected.append(row + "," + 2 * (row % 7) + "," + (70 + 25 * (row % 7)) + "\n");
    }
    assertThat(told(WEIGHT, rows.toString(), CSV)).isEqualTo(expected.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.csv.gz", "A.CSV.BZ2", "a.xz", "a.csv.zst"})
  void shouldCompressAsTheNameSays(String name) throws IOException {
    String rows = "height\n" + "0.5\n".repeat(600);
    Path file = written(WEIGHT, rows, name);
    assertThat(Files.size(file)).isLessThan(600);
    try (InputStream in =
        name.endsWith("zst")
            ? new ZstdInputStream(Files.newInputStream(file))
            : DataFile.open(file)) {
      assertThat(in).hasContent(told(WEIGHT, rows, CSV));
    }
  }

  @Test
  void shouldWriteParquetWithoutApostrophes() throws IOException {
    Path file = written(KIND, "@id,height\n-x7,1\n007,0\n", "a.parquet");
    assertThat(ParquetFile.isParquet(file)).isTrue();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    on(1, WEIGHT)
        .write(
            PredictionInputs.open(SourceSpec.parse(file.toString()), WEIGHT.description().data()),
            JSON,
            out);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"@id":"-x7","height":1,"prediction":"=HYPERLINK(1)","probability elm":0.0,"probability =HYPERLINK(1)":1.0,"prediction_":82.5}
            {"@id":"007","height":0,"prediction":"elm","probability elm":1.0,"probability =HYPERLINK(1)":0.0,"prediction_":70}
            """);
  }

  @Test
  void shouldPreferAStatedFormatToTheNameAndWarn() {
    for (String name : List.of("a.parquet", "a.csv.gz", "a.jsonl", "a.xlsx")) {
      Path file = Path.of(name);
      assertThat(PredictionFormat.of(Optional.of(Kind.CSV), Optional.of(file), DecimalMark.POINT))
          .isEqualTo(CSV);
      assertThat(CSV.warningOn(file)).isPresent();
    }
    assertThat(CSV.warningOn(Path.of("a.csv"))).isEmpty();
    assertThat(JSON.warningOn(Path.of("a.jsonl"))).isEmpty();
  }

  @Test
  void shouldWarnOfParquetColumnsThatDifferOnlyInCase() {
    PredictionFormat parquet = stated(Kind.PARQUET);
    assertThat(parquet.warningOnNames(List.of("x"), List.of("a", "A")).orElseThrow())
        .contains("'probability a' and 'probability A'", "spark.sql.caseSensitive=true");
    assertThat(parquet.warningOnNames(List.of("Prediction"), List.of())).isPresent();
    assertThat(parquet.warningOnNames(List.of("prediction"), List.of("a", "b"))).isEmpty();
    assertThat(CSV.warningOnNames(List.of("x"), List.of("a", "A"))).isEmpty();
  }

  @Test
  void shouldFormWholeBatchesWhereverTheBlocksEnd() {
    List<Integer> sizes = new ArrayList<>();
    Chunker chunker = new Chunker(4, 10, chunk -> sizes.add(chunk.rows()));
    for (int rows : new int[] {1, 2, 19, 2, 3}) {
      chunker.add(
          new PredictionInput.Block(
              new DataSet("d", 1, 0, new float[rows], new float[rows]), List.of()));
    }
    chunker.flush();
    assertThat(sizes).containsExactly(8, 8, 4, 4, 3);
  }

  @Test
  void shouldRoundAsDecimalArithmeticDoes() {
    long seed = 7;
    Random random = new Random(seed);
    TargetDigits sixDecimals = new TargetDigits(12.5);
    for (int i = 0; i < 20_000; i++) {
      double nearTie = (random.nextInt() + 0.5) / 1e6;
      double number =
          i % 2 == 0 ? nearTie : Math.scalb(random.nextGaussian(), random.nextInt(100) - 30);
      assertThat(sixDecimals.format(number))
          .as("seed %d", seed)
          .isEqualTo(
              BigDecimal.valueOf(number)
                  .setScale(6, RoundingMode.HALF_EVEN)
                  .stripTrailingZeros()
                  .toPlainString());
    }
  }

  @Test
  void shouldEndWhenNobodyTakesTheRows() {
    PrintStream closed =
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int each) throws IOException {
                throw new IOException("Broken pipe");
              }
            },
            true,
            StandardCharsets.UTF_8);
    String rows = "height\n" + "0.5\n".repeat(10_000);
    ResultStream disk = new ResultStream(closed, () -> false);
    assertThatThrownBy(() -> predictTo(disk, rows))
        .isExactlyInstanceOf(IOException.class)
        .hasMessage("cannot write to standard output");
    ResultStream pipe = new ResultStream(closed, () -> true);
    assertThatThrownBy(() -> predictTo(pipe, rows))
        .isExactlyInstanceOf(ResultStream.ReaderLeftException.class);
  }

  private static void predictTo(ResultStream results, String rows) throws IOException {
    on(2, WEIGHT).write(input(WEIGHT, rows), CSV, results);
  }

  @Test
  void shouldLeaveAFileAsItIsWhenARowIsWrong() throws IOException {
    Path file = folder.resolve("told.csv");
    Files.writeString(file, "old,prediction");
    PredictionInput wrong = input(WEIGHT, "height\n1\n2\ntall\n");
    assertThatThrownBy(() ->
            OutputFile.write(
                file, Interruption.none(), out -> on(2, WEIGHT).write(wrong, CSV, out)))
        .isInstanceOf(DataException.class)
        .hasMessageContaining("row 4, height contains 'tall'");
    assertThat(file).hasContent("old,prediction");
    assertThat(folder).isDirectoryNotContaining(path -> !path.equals(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.csv", "a.csv.gz", "a.csv.zst", "a.parquet"})
  void shouldReplaceEarlierPredictionsAndKeepTheirMode(String name) throws IOException {
    Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rw-r-----");
    Path file = Files.setPosixFilePermissions(Files.createFile(folder.resolve(name)), mode);
    byte[] first = Files.readAllBytes(written(WEIGHT, "height\n1\n", name));

    written(WEIGHT, "height\n2\n", name);
    assertThat(Files.readAllBytes(file)).isNotEqualTo(first);
    written(WEIGHT, "height\n1\n", name);

    assertThat(file).hasBinaryContent(first);
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(mode);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.csv", "a.csv.gz", "a.parquet"})
  void shouldReplaceOnlyPredictionsForTheSameColumnsAndClasses(String name) throws IOException {
    written(classifier("a", "b,c"), "height,prediction\n1,x\n", name);
    Path file = written(classifier("a", "b,c"), "height,prediction\n2,y\n", name);
    byte[] earlier = Files.readAllBytes(file);

    assertThatThrownBy(() -> written(classifier("a", "d"), "height,prediction\n2,y\n", name))
        .hasMessageContaining("does not hold predictions for these columns and classes");
    assertThatThrownBy(() -> written(classifier("a", "b,c"), "height\n2\n", name))
        .hasMessageContaining("does not hold predictions");
    assertThat(file).hasBinaryContent(earlier);
  }

  @Test
  void shouldReplaceProbabilitiesInJsonButNoTableWithNotesAfterThem() throws IOException {
    SavedModel model = classifier("a", "b");
    Files.writeString(folder.resolve("a.csv"), told(model, "height\n1\n", stated(Kind.JSON)));
    Path file = written(model, "height\n2\n", "a.csv");
    Files.writeString(file, Files.readString(file).replace("\n", ",note\n"));

    assertThatThrownBy(() -> written(model, "height\n2\n", "a.csv"))
        .hasMessageContaining("does not hold predictions");
  }

  @Test
  void shouldNotTakeATargetNamedPredictionForItsOwnOutput() throws IOException {
    SavedModel model =
        model(
            "linear",
            Target.ofNumber("prediction", WEIGHT.description().data().target().scale()),
            1,
            0);
    Files.writeString(folder.resolve("a.csv"), "height,prediction\n1,2\n");

    assertThatThrownBy(() -> written(model, "height\n2\n", "a.csv"))
        .hasMessageContaining("does not hold predictions");
  }

  private static SavedModel classifier(String... classes) {
    return model("logistic", Target.ofClasses("kind", List.of(classes)), 1, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"height;prediction\n1;2,5\n", "{\"height\":1,\"prediction\":2.5}\n"})
  void shouldKnowPredictionsInTheOtherTextFormats(String earlier) throws IOException {
    Files.writeString(folder.resolve("a.csv"), earlier);
    assertThat(written(WEIGHT, "height\n1\n", "a.csv")).content().startsWith("height,prediction");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "height,weight\n1,2\n",
        "a,prediction,b\n",
        "match,prediction\n1,2\n",
        "height,note,prediction\n1,a,2\n",
        "PAR1\0",
        "\n",
        "prediction"
      })
  void shouldReplaceNoOtherFile(String precious) throws IOException {
    Path file = Files.writeString(folder.resolve("table.csv"), precious);
    assertThatThrownBy(() -> written(WEIGHT, "height\n1\n", "table.csv"))
        .hasMessageContaining("table.csv exists, and does not hold predictions");
    assertThat(Files.readString(file)).isEqualTo(precious);
  }

  @Test
  void shouldRefuseAFileThatAnotherCommandIsWriting() throws IOException {
    Path file = folder.resolve("a.csv");
    OutputFile.write(
        file,
        Interruption.none(),
        out -> {
          out.write('x');
          assertThatThrownBy(() -> written(WEIGHT, "height\n1\n", "a.csv"))
              .hasMessageContaining("a.csv is in use by another command");
        });
    assertThat(file).hasContent("x");
    assertThat(folder).isDirectoryNotContaining(path -> !path.equals(file));
  }

  @Test
  void shouldNameAFileThatCannotBeWritten() {
    Path file = folder.resolve("nowhere/told.csv");
    assertThatThrownBy(() -> OutputFile.write(file, Interruption.none(), out -> out.write('x')))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot write " + file + ": no such file or directory");
  }

  private static SavedModel model(String name, Target target, float weight, float bias) {
    ModelDescription description = ModelDescription.of("1.2", name, new DataSchema(HEIGHT, target));
    return new SavedModel(Path.of("model.npy"), description, new float[] {weight, bias});
  }

  private static PredictionInput input(SavedModel model, String text) {
    return PredictionInputs.open(
        SourceSpec.parse("-"),
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        model.description().data());
  }

  private static Predictions on(int cores, SavedModel model) {
    return new Predictions(model, Optional.empty(), cores);
  }

  private static PredictionFormat stated(Kind kind) {
    return PredictionFormat.of(Optional.of(kind), Optional.empty(), DecimalMark.POINT);
  }

  private Path written(SavedModel model, String text, String name) throws IOException {
    Path file = folder.resolve(name);
    PredictionFormat format =
        PredictionFormat.of(Optional.empty(), Optional.of(file), DecimalMark.POINT);
    PredictionInput input = input(model, text);
    OutputFile.write(
        file,
        input.columns(),
        on(1, model),
        Interruption.none(),
        out -> on(3, model).write(input, format, out));
    return file;
  }

  private static String told(SavedModel model, String text, PredictionFormat format)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    on(4, model).write(input(model, text), format, out);
    return out.toString(StandardCharsets.UTF_8);
  }
}
