package dev.starling.ops.runs;

import dev.starling.saved.FileFault;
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

/** A folder with the directories of runs, which are called by their names or parts of them. */
public final class RunStore {
  /** Where runs go that are not told where. */
  public static final Path DEFAULT = Path.of("runs");

  private static final int NAMES_SHOWN = 5;

  private final Path folder;

  public RunStore(Path folder) {
    this.folder = folder;
  }

  /**
   * The directory that somebody means: the one that was typed, when it is there or can only be a
   * path, and else that of the run of this name in {@link #DEFAULT}.
   *
   * @throws IllegalArgumentException as {@link #find}
   */
  public static Path locate(Path typed) {
    boolean isName = typed.getNameCount() == 1 && !typed.isAbsolute();
    return !isName || Files.isDirectory(typed)
        ? typed
        : new RunStore(DEFAULT).find(typed.toString());
  }

  /** All runs, the newest first; empty when there is no such folder. */
  public List<StoredRun> all() {
    return directories().stream()
        .map(StoredRun::read)
        .sorted(
            Comparator.comparing(StoredRun::begun).reversed().thenComparing(StoredRun::directory))
        .toList();
  }

  /** As {@link #find}, with what is told of the run. */
  public StoredRun get(String name) {
    return StoredRun.read(find(name));
  }

  /**
   * The directory of one run.
   *
   * @param name of its directory, or a part of it that no other run has
   * @throws IllegalArgumentException when there is none, or more than one
   */
  public Path find(String name) {
    return find(name, run -> run.contains(name), "starling runs lists them");
  }

  /**
   * As {@link #find}, but a part has to be one of the time in the name: who removes {@code plants}
   * twice does not mean {@code plants-big}.
   */
  public Path findToRemove(String name) {
    return find(
        name,
        run -> RunId.timeText(run).contains(name),
        "a run is removed by its whole name, or by a part of the time in it");
  }

  private Path find(String name, Predicate<String> isMeant, String hint) {
    List<Path> runs = directories();
    Optional<Path> exact = runs.stream().filter(run -> name(run).equals(name)).findFirst();
    if (exact.isPresent()) {
      return exact.get();
    }
    List<Path> meant =
        runs.stream().filter(run -> !name.isEmpty() && isMeant.test(name(run))).toList();
    if (meant.isEmpty()) {
      throw new IllegalArgumentException(
          "there is no run '%s' in %s (%s)".formatted(name, folder, hint));
    }
    if (meant.size() > 1) {
      throw new IllegalArgumentException(
          "'%s' may mean %d runs: %s".formatted(name, meant.size(), names(meant)));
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
          "cannot read " + folder + ": " + FileFault.words(fault), fault);
    }
  }
}
