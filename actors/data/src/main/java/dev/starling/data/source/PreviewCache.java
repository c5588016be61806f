package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSplit;
import dev.starling.data.Digests;
import dev.starling.data.SourceSpec;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Hands the data that were read to resolve a run's defaults on to that run. The cache has one
 * entry, which holds only while the files have the same checksums. The garbage collector may free
 * the data whenever memory is short, and as soon as the run that took them has ended. Thread-safe.
 */
final class PreviewCache {
  private record Key(SourceSpec source, long seed, List<FileVersion> files) {}

  /** A modification time would miss a change within one tick of the file system's clock. */
  private record FileVersion(Path path, long bytes, long checksum) {}

  /** Holds either the data or the reason why they were refused. */
  private record Entry(Key key, Reference<DataSplit> data, DataException refusal) {}

  private final AtomicReference<Entry> latest = new AtomicReference<>();

  /** Returns the cached data, or else reads and caches them. */
  DataSplit preview(DataSource source, long seed, Supplier<DataSplit> reader) {
    Key key = key(source, seed);
    DataSplit data = key == null ? reader.get() : find(latest.get(), key);
    if (data == null) {
      try {
        data = reader.get();
        latest.set(new Entry(key, new SoftReference<>(data), null));
      } catch (DataException refusal) {
        latest.set(new Entry(key, null, refusal));
        throw refusal;
      }
    }
    return data;
  }

  /** Returns the cached data, and stops keeping them alive; or else reads them. */
  DataSplit take(DataSource source, long seed, Supplier<DataSplit> reader) {
    Entry entry = latest.getAndSet(null);
    DataSplit data = entry == null ? null : find(entry, key(source, seed));
    if (data == null) {
      return reader.get();
    }
    latest.compareAndSet(null, new Entry(entry.key(), new WeakReference<>(data), null));
    return data;
  }

  private static DataSplit find(Entry entry, Key key) {
    if (entry == null || !entry.key().equals(key)) {
      return null;
    }
    if (entry.refusal() != null) {
      throw entry.refusal();
    }
    return entry.data().get();
  }

  /** Returns null unless the source consists of readable, regular files. */
  private static Key key(DataSource source, long seed) {
    if (!source.kind().hasRows()) {
      return null;
    }
    List<Path> paths = source.files();
    if (!paths.stream().allMatch(Files::isRegularFile)) {
      return null;
    }
    List<FileVersion> files = new ArrayList<>();
    for (Path path : paths) {
      CRC32C checksum = new CRC32C();
      try {
        long bytes = Digests.update(checksum, path);
        files.add(new FileVersion(path, bytes, checksum.getValue()));
      } catch (IOException reportedByTheReader) {
        return null;
      }
    }
    return new Key(source.spec(), seed, files);
  }
}
