package dev.starling.ops.resume;

import dev.starling.data.DataException;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.FormerCodePages;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.source.DataSource;
import dev.starling.data.text.TextFile;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.stream.Stream;

/**
 * Recovers the code page in which an earlier release read a run's table. A killed run of such a
 * release has stored no spellings, but the fingerprint of its data depends on them.
 */
final class ResumedEncoding {
  private static final String OPTION = "encoding";

  private ResumedEncoding() {}

  /** Returns the run with the code page that gives its fingerprint; unchanged if none does. */
  static RunDescription restore(RunDescription run) {
    SourceSpec source = run.data().source();
    if (source.has(OPTION) || !hasCodePage(run.data().here())) {
      return run;
    }
    Stream<RunDescription> former =
        FormerCodePages.NAMES.stream()
            .map(name -> run.withData(run.data().withSource(source.with(OPTION, name))));
    return Stream.concat(Stream.of(run), former)
        .filter(ResumedEncoding::hasItsData)
        .findFirst()
        .orElse(run);
  }

  private static boolean hasCodePage(DataSource data) {
    try {
      return data.isTable()
          && data.pipes().isEmpty()
          && data.files().stream()
              .anyMatch(file -> !ParquetFile.isParquet(file) && !TextFile.of(file).certain());
    } catch (DataException reportedAtTheStart) {
      return false;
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
