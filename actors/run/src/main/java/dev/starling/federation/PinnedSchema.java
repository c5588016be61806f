package dev.starling.federation;

import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Holds a site with a privacy budget to one schema. Whether a table fits a schema is told without
 * noise, so a submitter who could vary the classes would learn the values of a column for free.
 * Thread-safe.
 */
public final class PinnedSchema {
  private static final String FILE = "schema.json";

  private PinnedSchema() {}

  /** Returns whether a site has a schema, which binds it with or without a budget. */
  public static boolean isIn(Path siteDirectory) {
    return Files.exists(siteDirectory.resolve(FILE));
  }

  /**
   * Requires {@code asked} to equal the schema in the site's directory, and writes it there if
   * there is none. Must precede any reading of the tables.
   *
   * @return the site's schema, whose ranges decide the warnings whatever ranges were asked for
   */
  public static synchronized AgreedSchema require(Path siteDirectory, AgreedSchema asked) {
    Path file = siteDirectory.resolve(FILE);
    if (Files.notExists(file)) {
      try {
        Files.writeString(
            file,
            SchemaJson.write(asked),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.SYNC,
            StandardOpenOption.WRITE);
      } catch (IOException fault) {
        throw new UncheckedIOException("cannot write " + file, fault);
      }
    }
    AgreedSchema pinned = SchemaJson.read(file);
    if (!pinned.data().equals(asked.data())) {
      throw new RefusedException(
          Rule.PRIVACY_SCHEMA,
          "this site accepts only the schema in its directory; to change the schema, the site replaces its "
              + FILE);
    }
    return pinned;
  }
}
