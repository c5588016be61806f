package dev.starling.ops.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.source.PredictionInputs;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PredictionsTest {
  private static final List<FeatureColumn> HEIGHT =
      List.of(FeatureColumn.ofNumbers("height", 0, Scale.NONE));

  /** Answers 70 + 12.5·height. */
  private static final SavedModel WEIGHT =
      model("linear", Target.ofNumber("weight", new Scale(70, 12.5)), 1, 0);

  /** Sure of its second class from a height of 1 on. */
  private static final SavedModel KIND =
      model("logistic", Target.ofClasses("kind", List.of("elm", "=HYPERLINK(1)")), 200, -100);

  @TempDir private Path folder;

  @Test
  void shouldWriteNumbersInTheUnitOfTheirColumnWithoutNoise() throws IOException {
    assertThat(told(WEIGHT, "id,height\n007,0.1\n-8,2\n", Predictions.Format.CSV))
        .isEqualTo("id,height,prediction\n007,0.1,71.25\n-8,2,95\n");
  }

  @Test
  void shouldWriteDecimalCommasForSpreadsheetsThatWantThem() throws IOException {
    StringWriter out = new StringWriter();
    PredictionInput rows =
        input(WEIGHT, "note;height\n1.5 m, or so;-0,1\na;b;0\n".replace("a;b", "\"a;b\""));
    Predictions.write(
        WEIGHT, rows, Predictions.Format.CSV, DecimalMark.COMMA, Optional.empty(), out);
    assertThat(out).hasToString("note;height;prediction\n1.5 m, or so;-0,1;68,75\n\"a;b\";0;70\n");
  }

  @Test
  void shouldWriteTextThatASpreadsheetWouldRunAsText() throws IOException {
    assertThat(
            told(
                KIND,
                "@note,height\n=1+1,1\n-2,0\n+49 30,0\n\"-a, \"\"b\"\"\",0\n",
                Predictions.Format.CSV))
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
    assertThat(told(KIND, "id,height,prediction\n007,1,=1+1\n8,0,\n", Predictions.Format.JSON))
        .isEqualTo(
            """
            {"id":"007","height":1,"prediction":"=1+1","prediction_":"=HYPERLINK(1)","probabilities":{"elm":0.0,"=HYPERLINK(1)":1.0}}
            {"id":8,"height":0,"prediction":null,"prediction_":"elm","probabilities":{"elm":1.0,"=HYPERLINK(1)":0.0}}
            """);
  }

  @Test
  void shouldTellMoreRowsThanItHolds() throws IOException {
    String rows = "0.5\n".repeat(2 * Predictor.MAX_ROWS + 1);
    assertThat(told(WEIGHT, "height\n" + rows, Predictions.Format.CSV).lines())
        .hasSize(2 * Predictor.MAX_ROWS + 2)
        .endsWith("0.5,76.25");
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
    Writer out = new OutputStreamWriter(results, StandardCharsets.UTF_8);
    Predictions.write(
        WEIGHT,
        input(WEIGHT, rows),
        Predictions.Format.CSV,
        DecimalMark.POINT,
        Optional.empty(),
        out);
  }

  @Test
  void shouldLeaveAFileAsItIsWhenARowIsWrong() throws IOException {
    Path file = folder.resolve("told.csv");
    Files.writeString(file, "old");
    PredictionInput wrong = input(WEIGHT, "height\n1\n2\ntall\n");
    assertThatThrownBy(
            () ->
                OutputFile.write(
                    file,
                    out ->
                        Predictions.write(
                            WEIGHT,
                            wrong,
                            Predictions.Format.CSV,
                            DecimalMark.POINT,
                            Optional.empty(),
                            out)))
        .isInstanceOf(DataException.class)
        .hasMessageContaining("row 4, height contains 'tall'");
    assertThat(file).hasContent("old");
    assertThat(folder).isDirectoryNotContaining(path -> !path.equals(file));
  }

  @Test
  void shouldNameAFileThatCannotBeWritten() {
    Path file = folder.resolve("nowhere/told.csv");
    assertThatThrownBy(() -> OutputFile.write(file, out -> out.write("x")))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot write " + file + ": no such file or directory");
  }

  private static SavedModel model(String name, Target target, float weight, float bias) {
    ModelDescription description = ModelDescription.of("1.2", name, new DataSchema(HEIGHT, target));
    return new SavedModel(Path.of("model.npy"), description, new float[] {weight, bias});
  }

  private static PredictionInput input(SavedModel model, String text) {
    return PredictionInputs.open(
        "-",
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        model.description().data());
  }

  private static String told(SavedModel model, String text, Predictions.Format format)
      throws IOException {
    StringWriter out = new StringWriter();
    Predictions.write(model, input(model, text), format, DecimalMark.POINT, Optional.empty(), out);
    return out.toString();
  }
}
