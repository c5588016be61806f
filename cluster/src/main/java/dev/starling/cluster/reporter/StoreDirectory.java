package dev.starling.cluster.reporter;

import dev.starling.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the store of a node that is named by its address, which may have changed. Several nodes can
 * share a home directory, so each locks its store until its process ends. Thread-safe.
 */
public final class StoreDirectory {
  /** A host and a port, and the suffixes of {@link #claim}. */
  private static final String ADDRESS = ".+_\\d{4,5}\\+*";

  /** Closing any channel of a lock file would release the lock, so none is opened twice. */
  private static final Map<Path, FileChannel> HELD = new HashMap<>();

  private StoreDirectory() {}

  /**
   * Returns {@code own} if it is free and holds runs. Otherwise prefers a free store of another
   * address that does. If {@code own} exists, the stores of other ports are those of other nodes.
   */
  public static synchronized Path claim(Path own) {
    try {
      Platform.current().createPrivateDirectory(own.getParent());
      String name = own.getFileName().toString();
      String pattern =
          Files.isDirectory(own)
              ? ".+" + Pattern.quote(name.substring(Math.max(0, name.lastIndexOf('_')))) + "\\+*"
              : ADDRESS;
      Stream<Path> others =
          children(own.getParent(), pattern).filter(other -> !Files.exists(markOf(other))).sorted();
      for (Path store : Stream.concat(Stream.of(own), others).toList()) {
        if (holdsRuns(store) && tryLock(store)) {
          return store;
        }
      }
      Path free = own;
      while (!tryLock(free)) {
        free = free.resolveSibling(free.getFileName() + "+");
      }
      return free;
    } catch (IOException noLocks) {
      // Another node's store may then be in use.
      return own;
    }
  }

  /**
   * Keeps other nodes from taking the store of a node with a name, which may look like an address.
   */
  public static Path claimNamed(Path own) {
    try {
      if (own.getFileName().toString().matches(ADDRESS)) {
        Platform.current().createPrivateDirectory(own.getParent());
        Files.write(markOf(own), new byte[0]);
      }
    } catch (IOException unwritable) {
      // The store reports this when it first writes.
    }
    return own;
  }

  private static Path markOf(Path store) {
    return store.resolveSibling(store.getFileName() + ".named");
  }

  private static boolean holdsRuns(Path store) {
    return Stream.concat(children(store, "run-.*"), children(store.resolve("checkpoints"), ".+"))
        .findAny()
        .isPresent();
  }

  private static boolean tryLock(Path store) throws IOException {
    if (HELD.containsKey(store)) {
      return false;
    }
    FileChannel channel =
        FileChannel.open(
            store.resolveSibling(store.getFileName() + ".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      return false;
    }
    HELD.put(store, channel);
    return true;
  }

  private static Stream<Path> children(Path folder, String pattern) {
    return Optional.ofNullable(folder.toFile().listFiles((_, name) -> name.matches(pattern)))
        .stream()
        .flatMap(Stream::of)
        .map(File::toPath);
  }
}
