package dev.starling.platform;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Reads system information from small files and from the output of commands. Stateless. */
public final class SystemFiles {
  private static final long TIMEOUT_SECONDS = 2;
  private static final int MAX_FILE_BYTES = 1 << 14;
  private static final int MAX_ANSWER_BYTES = 4096;

  private SystemFiles() {}

  /**
   * Returns the contents of a small file, or an empty string if it is unreadable. Uses a single
   * read, because files in /proc/sys return nothing on a second one.
   */
  public static String text(Path file) {
    byte[] buffer = new byte[MAX_FILE_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      return new String(buffer, 0, Math.max(0, in.read(buffer)), StandardCharsets.ISO_8859_1);
    } catch (IOException absent) {
      return "";
    }
  }

  /** Parses the file as one non-negative integer; empty if that fails. */
  public static OptionalLong number(Path file) {
    String text = text(file).strip();
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  /** Returns the value of the first line {@code key: value}, as in {@code /proc/self/status}. */
  public static Optional<String> field(Path file, String key) {
    return text(file)
        .lines()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2 && parts[0].strip().equals(key))
        .map(parts -> parts[1].strip())
        .findFirst();
  }

  /** Returns a {@link #field} whose unit is KiB, converted to bytes. */
  public static Optional<Long> bytes(Path file, String key) {
    return field(file, key).map(value -> 1024 * Long.parseLong(value.replaceAll("\\D", "")));
  }

  /**
   * Runs a command and returns its output; empty if the command is missing, fails or exceeds the
   * two-second timeout.
   */
  public static Optional<String> answer(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return Optional.empty();
      }
      byte[] said = process.getInputStream().readNBytes(MAX_ANSWER_BYTES);
      return process.exitValue() == 0
          ? Optional.of(new String(said, StandardCharsets.UTF_8).strip())
          : Optional.empty();
    } catch (IOException absent) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
