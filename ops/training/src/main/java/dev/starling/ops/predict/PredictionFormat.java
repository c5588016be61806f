package dev.starling.ops.predict;

import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.OutputCodec;
import dev.starling.data.text.TextCell;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The format of the output.
 *
 * @param decimal applies to CSV
 * @param codec applies to text; Parquet compresses its own pages
 */
public record PredictionFormat(Kind kind, DecimalMark decimal, OutputCodec codec) {
  /** The values of {@code --format}. */
  public enum Kind {
    CSV,
    JSON,
    PARQUET
  }

  private static final Pattern JSON_NAME =
      Pattern.compile("(?i)\\.(jsonl?|ndjson)(\\.(gz|bz2|xz|zst))?$");
  private static final Pattern OTHER_NAME =
      Pattern.compile("(?i)\\.(zip|lz4|tsv|xlsx?|feather|arrow|orc|avro|npy|pkl)$");

  public PredictionFormat {
    if (kind != Kind.CSV && decimal == DecimalMark.COMMA) {
      throw new IllegalArgumentException(
          "--decimal comma applies only to CSV: "
              + (kind == Kind.JSON
                  ? "JSON numbers always use a decimal point"
                  : "Parquet stores numbers in binary"));
    }
  }

  /** Returns the stated format, or else Parquet or compressed CSV if the file's name says so. */
  public static PredictionFormat of(
      Optional<Kind> stated, Optional<Path> file, DecimalMark decimal) {
    if (stated.isPresent() || file.isEmpty()) {
      return new PredictionFormat(stated.orElse(Kind.CSV), decimal, OutputCodec.NONE);
    }
    return ParquetFile.hasExtension(file.get())
        ? new PredictionFormat(Kind.PARQUET, decimal, OutputCodec.NONE)
        : new PredictionFormat(Kind.CSV, decimal, OutputCodec.of(file.get()));
  }

  /** Returns a warning if the file's name promises another format. */
  public Optional<String> warningOn(Path file) {
    if (codec != OutputCodec.of(file) && kind != Kind.PARQUET) {
      return Optional.of(file + " is not compressed, because --format is stated");
    }
    boolean isMisnamed =
        OTHER_NAME.matcher(file.toString()).find()
            || (kind != Kind.JSON && JSON_NAME.matcher(file.toString()).find())
            || (kind != Kind.PARQUET && ParquetFile.hasExtension(file));
    return isMisnamed
        ? Optional.of(
            "%s is written as %s despite its name; --format selects csv, json or parquet"
                .formatted(file, kind.name().toLowerCase(Locale.ROOT)))
        : Optional.empty();
  }

  /**
   * Returns a warning if columns of the Parquet output differ only in case. They keep their names,
   * because programs look for them.
   */
  public Optional<String> warningOnNames(List<String> columns, List<String> classes) {
    Map<String, String> byLowerCase = new HashMap<>();
    for (String name : PredictionWriter.names(columns, classes)) {
      String twin = byLowerCase.put(name.toLowerCase(Locale.ROOT), name);
      if (twin != null && kind == Kind.PARQUET) {
        return Optional.of(
            "the columns '%s' and '%s' differ only in case, so Spark reads the output only with spark.sql.caseSensitive=true"
                .formatted(TextCell.plain(twin), TextCell.plain(name)));
      }
    }
    return Optional.empty();
  }

  PredictionWriter writer(PredictionInput input, List<String> classes, OutputStream out)
      throws IOException {
    List<String> columns = input.columns();
    return switch (kind) {
      case CSV ->
          new TextPredictions(
              new CsvSyntax(PredictionWriter.names(columns, classes), decimal), codec, out);
      case JSON -> new TextPredictions(new JsonSyntax(columns, classes), codec, out);
      case PARQUET -> new ParquetPredictions(input, classes, out);
    };
  }
}
