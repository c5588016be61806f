package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import dev.starling.data.libsvm.LibsvmSamples;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.table.TableFile;
import dev.starling.data.table.encoding.SampleEncoder;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.TextFile;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Every sample of a text, as a test reads it: unscaled, in its order. */
public record ReadSamples(
    DataSchema schema, List<double[]> features, List<Double> targets, List<String> notes) {

  public static ReadSamples ofTable(String text, String options) {
    return ofTable(text.getBytes(StandardCharsets.UTF_8), options);
  }

  public static ReadSamples ofTable(byte[] bytes, String options) {
    List<String> notes = new ArrayList<>();
    SourceSpec spec = SourceSpec.parse("csv:f" + options);
    return of(new TableFile(TableInput.of(file(bytes, spec))).open(spec, notes), notes);
  }

  public static ReadSamples ofLibsvm(String text, String options) {
    SourceSpec spec = SourceSpec.parse("libsvm:f" + options);
    return of(LibsvmSamples.of(file(text.getBytes(StandardCharsets.UTF_8), spec), spec), List.of());
  }

  static TextFile file(byte[] bytes, SourceSpec spec) {
    return TextFile.of(
        "f", () -> DataFile.unzipped(new ByteArrayInputStream(bytes)), spec.option("encoding"));
  }

  static ReadSamples of(SampleFile file, List<String> notes) {
    List<double[]> features = new ArrayList<>();
    List<Double> targets = new ArrayList<>();
    file.forEachBlock(
        any -> true,
        block -> {
          double[][] rows = new double[block.rows()][file.schema().features()];
          for (int index = 0, at = 0; index < file.schema().columns().size(); index++) {
            FeatureColumn column = file.schema().columns().get(index);
            SampleBlock.Values values = block.column(index);
            for (int feature = 0; feature < column.features(); feature++, at++) {
              for (int row = 0; row < rows.length; row++) {
                rows[row][at] = CompactRows.unscaled(column, values.get(row), feature);
              }
            }
          }
          features.addAll(List.of(rows));
          Arrays.stream(block.targets()).forEach(targets::add);
        });
    assertThat(file.size()).isEqualTo(targets.size());
    return new ReadSamples(file.schema(), features, targets, notes);
  }

  /** Names of the columns that are features. */
  public List<String> names() {
    return schema.columns().stream().map(FeatureColumn::name).toList();
  }

  public List<String> classes() {
    return schema.target().classes();
  }

  /** Returns each row's class label or regression target. */
  public List<Object> decodedTargets() {
    return targets.stream()
        .map(target -> classes().isEmpty() ? (Object) target : classes().get(target.intValue()))
        .toList();
  }

  /** Passes on the cells and the expanded features of each row of a block. */
  public static Consumer<PredictionInput.Block> byRow(
      BiConsumer<List<PredictionInput.Cell>, float[]> sink) {
    return block ->
        IntStream.range(0, block.rows().size())
            .forEach(row ->
                sink.accept(
                    block.columns().stream()
                        .map(cells -> cells.values().get(cells.codes()[row]))
                        .toList(),
                    block.rows().subset(new int[] {row}).featureArray()));
  }

  /** Returns the expanded features of one sample. */
  public static float[] encode(DataSchema schema, Map<String, ?> cells) {
    return new SampleEncoder(schema).row(cells).featureArray();
  }
}
