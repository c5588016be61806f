package dev.starling.ops.runs;

import dev.starling.check.Check;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A folder of run directories, which are looked up by name or by a unique substring. */
public final class RunStore {
  /** The default folder for runs. */
  public static final Path DEFAULT = Path.of("runs");

  private static final int NAMES_SHOWN = 5;

  private final Path folder;

  public RunStore(Path folder) {
    this.folder = folder;
  }

  /**
   * Resolves a user's argument to a run directory. An existing directory, or anything other than a
   * bare name, is returned as is; a bare name is otherwise looked up in {@link #DEFAULT}.
   *
   * @throws IllegalArgumentException as for {@link #find}
   */
  public static Path locate(Path typed) {
    boolean isName = typed.getNameCount() == 1 && !typed.isAbsolute();
    return !isName || Files.isDirectory(typed)
        ? typed
        : new RunStore(DEFAULT).find(typed.toString());
  }

  /** Returns all runs, newest first; empty if the folder does not exist. */
  public List<StoredRun> all() {
    return directories().stream()
        .map(StoredRun::read)
        .sorted(
            Comparator.comparing(StoredRun::begun).reversed().thenComparing(StoredRun::directory))
        .toList();
  }

  /**
   * Returns the directory of one run.
   *
   * @param name the directory's name, or a substring unique to it
   * @throws IllegalArgumentException if no run or more than one matches
   */
  public Path find(String name) {
    return find(name, run -> run.contains(name), "starling runs lists them");
  }

  /**
   * Looks up a run like {@link #find}, but matches substrings only within the timestamp, so that
   * removing {@code plants} twice does not remove {@code plants-big}.
   */
  public Path findToRemove(String name) {
    return find(
        name,
        run -> RunId.timeText(run).contains(name),
        "to remove a run, give its full name or part of its timestamp");
  }

  private Path find(String name, Predicate<String> isMeant, String hint) {
    List<Path> runs = directories();
    Optional<Path> exact = runs.stream().filter(run -> name(run).equals(name)).findFirst();
    if (exact.isPresent()) {
      return exact.get();
    }
    List<Path> meant =
        runs.stream().filter(run -> !name.isEmpty() && isMeant.test(name(run))).toList();
    Check.argument(!meant.isEmpty(), "there is no run '%s' in %s (%s)", name, folder, hint);
    if (meant.size() > 1) {
      throw new IllegalArgumentException(
          "'%s' matches %d runs: %s".formatted(name, meant.size(), names(meant)));
    }
    return meant.get(0);
  }

  private static String name(Path run) {
    return run.getFileName().toString();
  }

  private static String names(List<Path> runs) {
    String first =
        runs.stream().limit(NAMES_SHOWN).map(RunStore::name).collect(Collectors.joining(", "));
    return runs.size() > NAMES_SHOWN ? first + ", …" : first;
  }

  private List<Path> directories() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(StoredRun::isIn).sorted().toList();
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot read " + folder + ": " + IoErrors.reason(fault), fault);
    }
  }
}
