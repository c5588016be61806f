package dev.starling.ops.runs;

import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The results of a run among sites, as any release has written them: the submitter's {@code
 * sites.json}, or a site's {@code report.json}.
 *
 * @param json the file's content
 */
public record SitesSummary(JsonNode json) {
  private static final String OF_SUBMITTER = "sites.json";
  private static final String OF_SITE = "report.json";

  /** Returns whether a directory is of a run among sites, finished or not. */
  static boolean isIn(Path directory) {
    return Files.isRegularFile(directory.resolve(OF_SUBMITTER)) || isAtASite(directory);
  }

  public static boolean isAtASite(Path directory) {
    return Files.isRegularFile(directory.resolve("data.sha256"))
        && (Files.isRegularFile(directory.resolve(OF_SITE))
            || Files.isRegularFile(directory.resolve("request.json")));
  }

  /**
   * Returns empty if the directory has neither file.
   *
   * @throws IllegalArgumentException if the file is corrupt
   */
  public static Optional<SitesSummary> read(Path directory) {
    Path file = directory.resolve(isAtASite(directory) ? OF_SITE : OF_SUBMITTER);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = new JsonMapper().readTree(Files.readAllBytes(file));
      if (!json.path("run").isString()) {
        throw corrupt(file, "it names no run", null);
      }
      return Optional.of(new SitesSummary(json));
    } catch (JacksonException fault) {
      throw corrupt(file, "it is not valid JSON", fault);
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + file + ": " + IoErrors.reason(fault), fault);
    }
  }

  private static IllegalArgumentException corrupt(Path file, String why, Exception cause) {
    return new IllegalArgumentException(file + " is corrupt: " + why, cause);
  }

  String runId() {
    return json.path("run").asString("");
  }

  /** Names the owner of the scored rows. */
  String scope() {
    return json.has("site") ? "site " + json.path("site").asString("") : "all sites";
  }

  /** Returns the number of sites that took part. Early releases list only those of the mean. */
  int sites() {
    return Math.max(json.path("sites").size(), json.path("mixed").size());
  }

  boolean hasModel() {
    return !json.has("withheld") && !json.path("mixed").isEmpty();
  }

  /** Returns the object that has the scores {@code together} and {@code alone}. */
  JsonNode scores() {
    return json.has("site") ? json : json.path("all");
  }
}
