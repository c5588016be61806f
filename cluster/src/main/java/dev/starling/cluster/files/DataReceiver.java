package dev.starling.cluster.files;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.SourceFiles;
import dev.starling.run.RunDescription;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a node the submitter's version of the data of a run with {@code --send-data}, and passes it
 * on to later nodes. Thread-safe.
 */
final class DataReceiver {
  private final FileServer server;
  private final Optional<Path> folder;
  private final DataCache cache;

  /** The cache entries that the latest run uses or a queued run will. */
  private final Map<FileSet, Path> inUse = new ConcurrentHashMap<>();

  private volatile boolean isReceiving;

  /**
   * @param folder the node's data directory
   */
  DataReceiver(FileServer server, Optional<Path> folder, DataCache cache) {
    this.server = server;
    this.folder = folder;
    this.cache = cache;
  }

  boolean isReceiving() {
    return isReceiving;
  }

  /**
   * Returns the run's data source with paths on this node; blocks. Uses the node's own files if
   * they have the same content.
   *
   * @param sources tried in order
   * @throws DataException with a shareable reason, if the node cannot get the files
   */
  synchronized SourceSpec locate(RunDescription run, List<RemoteFiles> sources) {
    inUse.keySet().retainAll(server.prefetched.keySet());
    SourceSpec spec = run.data().source();
    Map<FileSet, ListedFiles> served = new HashMap<>();
    for (String input : SourceFiles.inputsOf(spec)) {
      FileMessage.SentData set = new FileMessage.SentData(run.id(), input);
      Found found = find(set, ownFiles(spec, input), sources);
      served.put(set, found.files());
      if (found.copy().isPresent()) {
        spec = SourceFiles.moved(spec, input, found.copy().get());
      }
    }
    server.offerData(served);
    return spec;
  }

  /**
   * Copies files of a queued run to the cache, and serves them; blocks.
   *
   * @throws DataException as {@link #locate}
   */
  synchronized void prefetch(FileMessage.OfRun set, List<RemoteFiles> sources) {
    server.prefetched.put(set, find(set, Map.of(), sources).files());
  }

  /**
   * @param copy the folder in the cache; empty for the node's own files
   */
  private record Found(ListedFiles files, Optional<Path> copy) {}

  private Found find(FileSet set, Map<String, Path> own, List<RemoteFiles> sources) {
    String failure = "neither the submitter nor another node has the files";
    for (RemoteFiles source : sources) {
      try {
        List<FileEntry> listing = source.list(set);
        if (listing.isEmpty()) {
          continue;
        }
        ListedFiles same = new ListedFiles(listing, own);
        if (same.areIntact()) {
          return new Found(same, Optional.empty());
        }
        Path copy =
            cache.fetch(source, set, listing, Set.copyOf(inUse.values()), () -> isReceiving = true);
        inUse.put(set, copy);
        return new Found(ListedFiles.in(copy, listing), Optional.of(copy));
      } catch (NodeException broken) {
        failure = "the transfer failed (" + broken.getMessage() + "); submit the run again";
      } catch (IOException unfit) {
        throw refusal(IoErrors.reason(unfit));
      } finally {
        isReceiving = false;
      }
    }
    throw refusal(failure);
  }

  private Map<String, Path> ownFiles(SourceSpec spec, String input) {
    try {
      return SourceFiles.of(DataSource.in(folder.orElse(null), spec), input);
    } catch (DataException missing) {
      return Map.of();
    }
  }

  /** No file has been parsed, so the reason cannot quote one. */
  private static DataException refusal(String reason) {
    return ShareableText.attachInput(
        new DataException("--send-data: " + reason), "--send-data", reason);
  }
}
