package dev.starling.stored;

import dev.starling.data.DataException;
import dev.starling.data.frozen.FormerCodePages;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.source.DataSource;
import dev.starling.data.text.TextFile;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelJson;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * Recovers the code page in which a release up to 0.7.0 read a run's table. Those releases also
 * chose among Latin code pages, and did not record their choice. Stateless.
 */
public final class FormerEncoding {
  private static final String OPTION = "encoding";

  private FormerEncoding() {}

  /**
   * Returns the run with the code page that gives the fingerprint of its data, or else the
   * spellings of its model. A run that has stored its split reads under its schema, and is returned
   * unchanged.
   */
  public static RunDescription restore(RunDirectory directory, RunDescription run) {
    if (run.data().source().has(OPTION) || Files.exists(directory.splitDescription())) {
      return run;
    }
    Optional<TextFile> text = inCodePage(run.data().here());
    if (text.isEmpty()) {
      return run;
    }
    if (run.data().fingerprint().isEmpty()) {
      return Files.exists(directory.modelDescription())
          ? withSpellingsOfModel(directory, run, text.get())
          : run;
    }
    return Stream.concat(
            Stream.of(run), FormerCodePages.NAMES.stream().map(name -> with(run, name)))
        .filter(FormerEncoding::hasItsData)
        .findFirst()
        .orElse(run);
  }

  private static RunDescription withSpellingsOfModel(
      RunDirectory directory, RunDescription run, TextFile text) {
    String json = Uncheck.get(() -> Files.readString(directory.modelDescription()));
    TextFile former = text.decodedFor(ModelJson.read(json).data());
    return former.charset().equals(text.charset()) ? run : with(run, former.charset().name());
  }

  private static RunDescription with(RunDescription run, String encoding) {
    return run.withData(run.data().withSource(run.data().source().with(OPTION, encoding)));
  }

  /** Returns the first file of a table whose encoding is an estimate. */
  private static Optional<TextFile> inCodePage(DataSource data) {
    try {
      return data.isTable() && data.pipes().isEmpty()
          ? data.files().stream()
              .filter(file -> !ParquetFile.isParquet(file))
              .map(TextFile::of)
              .filter(text -> !text.certain())
              .findFirst()
          : Optional.empty();
    } catch (DataException reportedAtTheStart) {
      return Optional.empty();
    }
  }

  private static boolean hasItsData(RunDescription run) {
    try {
      RunAssembly.open(run);
      return true;
    } catch (DataException otherData) {
      return false;
    }
  }
}
