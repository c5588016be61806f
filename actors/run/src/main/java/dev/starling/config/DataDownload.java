package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.keys.Keys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Points {@code data.source} to a copy of the nodes' data if this machine lacks them. The nodes
 * lack the path of that copy, and so read the file of the same name in their data directory.
 */
public final class DataDownload {
  /** Copies nothing. */
  public static final DataDownload NONE = new DataDownload(null);

  private final Function<List<Path>, Optional<Path>> fetch;

  /**
   * @param fetch returns a folder that has the given files under their names; empty if no node
   *     shares them
   */
  public DataDownload(Function<List<Path>, Optional<Path>> fetch) {
    this.fetch = fetch;
  }

  /** Returns the overrides of a new run, with one for the copy if that was needed. */
  public List<String> complete(Optional<Path> file, List<String> overrides) {
    return Stream.concat(
            overrides.stream(),
            sourceOfCopy(SettingLayers.read(file, overrides))
                .map(source -> Keys.SOURCE.name() + "=" + ConfigUtil.quoteString(source))
                .stream())
        .toList();
  }

  Optional<String> sourceOfCopy(List<Config> layers) {
    if (fetch == null) {
      return Optional.empty();
    }
    Settings given = new Settings(SettingLayers.merge(layers));
    SourceSpec typed = SourceSpec.parse(given.get(Keys.SOURCE));
    return Optional.of(new DataSource(TableKeys.source(given)).missingFiles())
        .filter(missing -> !missing.isEmpty())
        .flatMap(fetch)
        .map(folder -> typed.movedTo(folder.resolve(typed.path().getFileName())).text());
  }
}
