package dev.starling.ops.resume;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.starling.config.RunConfig;
import dev.starling.ops.process.Versions;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import dev.starling.summary.ResumeSummary;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Resume metadata, stored next to the configuration in the run directory. Written before each part
 * of the run starts, so that part numbers are never reused.
 *
 * @param id the run id
 * @param version the Starling version that started the last part; only shown in errors
 * @param part the number of the last part started, from 0
 * @param data the fingerprint of the training data; "" if the note has none
 * @param resumed how that part was restored; empty for the first part
 * @param sendsData whether the run has {@code --send-data}
 */
public record ResumeNote(
    String id,
    String version,
    int part,
    String data,
    Optional<ResumeSummary> resumed,
    boolean sendsData) {
  /** Version of the file's format; raise it only together with a migration. */
  private static final int FORMAT = 1;

  private static final String COMPLETE = "complete";
  private static final String SEND_DATA = "send-data";

  /** Creates the note of a part that is about to start. */
  public static ResumeNote of(RunDescription run, Optional<ResumeSummary> resumed) {
    return new ResumeNote(
        run.id(),
        Versions.starling(),
        run.checkpoints().part(),
        run.data().fingerprint(),
        resumed,
        run.data().isSent());
  }

  /**
   * Reads the note of a stopped run.
   *
   * @throws IllegalArgumentException when the file is not a note, or has an unknown format
   */
  public static ResumeNote read(RunDirectory directory) {
    try {
      Config note = ConfigFactory.parseFile(directory.resume().toFile());
      requireKnownFormat(note, directory);
      int part = note.getInt("part");
      return new ResumeNote(
          note.getString("id"),
          note.getString("version"),
          part,
          note.hasPath("data") ? note.getString("data") : "",
          part == 0
              ? Optional.empty()
              : Optional.of(
                  new ResumeSummary(
                      part,
                      note.getDouble("at-seconds"),
                      note.getInt("from-checkpoint"),
                      note.getInt("from-push"),
                      note.getLong("updates-lost"))),
          note.hasPath(SEND_DATA) && note.getBoolean(SEND_DATA));
    } catch (ConfigException fault) {
      throw new IllegalArgumentException(
          directory.resume() + " cannot be read: " + fault.getMessage(), fault);
    }
  }

  /**
   * Returns the run as it was first submitted, with the schema, knots and split of that time.
   *
   * @throws IllegalArgumentException if those are missing or damaged
   */
  RunDescription describe(RunConfig config, RunDirectory directory) {
    return StoredSplit.restoreForNodes(directory, config.describe(id).withDataFingerprint(data));
  }

  public void write(RunDirectory directory) {
    directory.write(directory.resume(), text());
  }

  private String text() {
    StringBuilder text = new StringBuilder("# For starling train --resume.\n");
    line(text, "format", FORMAT);
    line(text, "id", ConfigUtil.quoteString(id));
    line(text, "version", ConfigUtil.quoteString(version));
    line(text, "part", part);
    if (!data.isEmpty()) {
      line(text, "data", ConfigUtil.quoteString(data));
    }
    if (sendsData) {
      line(text, SEND_DATA, true);
    }
    resumed.ifPresent(how -> {
      line(text, "at-seconds", how.atSeconds());
      line(text, "from-checkpoint", how.fromCheckpoint());
      line(text, "from-push", how.fromPush());
      line(text, "updates-lost", how.updatesLost());
    });
    return text.toString();
  }

  /** Records that all results of the last part are written. The next part's note drops the mark. */
  public static void markComplete(RunDirectory directory) {
    if (Files.isRegularFile(directory.resume())) {
      directory.write(directory.resume(), read(directory).text() + COMPLETE + " = true\n");
    }
  }

  /** Returns whether a readable note has the mark of {@link #markComplete}. */
  static boolean isComplete(RunDirectory directory) {
    return ConfigFactory.parseFile(directory.resume().toFile()).hasPath(COMPLETE);
  }

  private static void line(StringBuilder text, String key, Object value) {
    text.append(key).append(" = ").append(value).append('\n');
  }

  private static void requireKnownFormat(Config note, RunDirectory directory) {
    // Notes of format 1 did not always state their format.
    int format = note.hasPath("format") ? note.getInt("format") : 1;
    if (format != FORMAT) {
      throw new IllegalArgumentException(
          "%s has format %d, and this Starling reads format %d: resume the run with Starling %s, which wrote it"
              .formatted(directory.resume(), format, FORMAT, note.getString("version")));
    }
  }
}
