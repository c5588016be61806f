package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.libsvm.LibsvmRows;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.table.TableRows;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.StreamStart;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;

/**
 * Opens inference input from a table or a LIBSVM file, detected from the content. Columns are
 * matched by name, in any order; extra columns, including the target, are ignored.
 */
public final class PredictionInputs {
  private static final String STANDARD_INPUT = "standard input";
  private static final Set<String> OPTIONS =
      new TreeSet<>(Set.of("target", "without", "header", "decimal", "encoding"));

  private PredictionInputs() {}

  /**
   * Opens a file.
   *
   * @param spec the path, with options in the syntax of {@link DataSources}
   * @throws DataException if the file is missing or lacks a column that the model needs
   */
  public static PredictionInput open(SourceSpec spec, DataSchema schema) {
    DataSource data = new DataSource(spec);
    SourceSpec source;
    try {
      source = data.spec();
    } catch (UnknownDataException unknown) {
      // The original message lists the built-in data sets, which are no use as inference input.
      throw new DataException(data.path() + ": there is no such file", unknown);
    }
    if (source.kind() == SourceKind.DATASET) {
      return DatasetFile.input(source, schema);
    }
    if (!source.kind().hasRows()) {
      throw new DataException(
          "'%s' cannot be used as prediction input: specify a table or a LIBSVM file"
              .formatted(spec));
    }
    source.requireOptionsAmong(OPTIONS);
    if (source.kind() == SourceKind.TABLE) {
      return new TableRows(
          FileSamples.input(data.path(), source, schema), TableOptions.of(source), schema);
    }
    return new LibsvmRows(
        data.hasParts()
            ? FileSamples.parts(source, schema).lines(new ArrayList<>(), ReadingVersion.LATEST)
            : FileSamples.text(data.path(), source, schema),
        schema);
  }

  /**
   * Opens piped input, inferring its format from the start of the stream.
   *
   * @param source {@code -}, with the same options as {@link #open}
   * @param in read to its end by {@link PredictionInput#forEachBlock}
   */
  public static PredictionInput open(SourceSpec source, InputStream in, DataSchema schema) {
    source.requireOptionsAmong(OPTIONS);
    try {
      StreamStart start = StreamStart.of(STANDARD_INPUT, in);
      if (ParquetFile.isParquet(start.head())) {
        return new TableRows(
            TableInput.of(ParquetFile.of(STANDARD_INPUT, start.all())),
            TableOptions.of(source),
            schema);
      }
      OtherFormats.refuse(STANDARD_INPUT, start.head().readNBytes(OtherFormats.START_BYTES));
      TextFile head =
          TextFile.of(STANDARD_INPUT, start::head, source.option("encoding")).decodedFor(schema);
      boolean isLibsvm = KindGuess.of(head) == SourceKind.LIBSVM;
      TextFile all = head.from(head.name(), start::all);
      return isLibsvm
          ? new LibsvmRows(all, schema)
          : new TableRows(TableInput.of(head, all), TableOptions.of(source), schema);
    } catch (IOException error) {
      throw DataFile.unreadable(STANDARD_INPUT, error);
    }
  }
}
