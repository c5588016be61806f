package dev.starling.ops.bench.lan;

import dev.starling.config.RunConfig;
import dev.starling.data.DataSet;
import dev.starling.ops.bench.process.TemporaryFiles;
import dev.starling.run.RunAssembly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.commons.io.function.Uncheck;

/**
 * Exports the partitions and the held-out samples of Starling's run for {@code lan_torch.py}, so
 * that both sides see the same data. Used by one thread.
 */
final class LanData implements AutoCloseable {
  private final IntFunction<List<String>> keysBySeed;
  private final int ranks;
  private final Function<RunAssembly, DataSet> heldOut;
  private final Map<Integer, Path> folders = new HashMap<>();

  LanData(IntFunction<List<String>> keysBySeed, int ranks, Function<RunAssembly, DataSet> heldOut) {
    this.keysBySeed = keysBySeed;
    this.ranks = ranks;
    this.heldOut = heldOut;
  }

  /** Returns the folder with the data of {@code seed}. */
  Path folder(int seed) {
    return folders.computeIfAbsent(seed, key -> Uncheck.get(() -> export(key)));
  }

  private Path export(int seed) throws IOException {
    RunAssembly run =
        RunAssembly.open(RunConfig.load(Optional.empty(), keysBySeed.apply(seed)).describe());
    Path folder = TemporaryFiles.folder("starling-bench-data");
    for (int rank = 0; rank < ranks; rank++) {
      write(
          folder.resolve("train-" + rank + ".f32"),
          run.data().train(),
          run.partitions().rows(rank));
    }
    DataSet samples = heldOut.apply(run);
    write(folder.resolve("held-out.f32"), samples, IntStream.range(0, samples.size()).toArray());
    return folder;
  }

  /** Writes little-endian floats: the width of a row, then each row's features and label. */
  private static void write(Path file, DataSet data, int[] rows) throws IOException {
    int features = data.features();
    ByteBuffer bytes =
        ByteBuffer.allocate(Float.BYTES * (1 + rows.length * (features + 1)))
            .order(ByteOrder.LITTLE_ENDIAN);
    FloatBuffer floats = bytes.asFloatBuffer().put(features + 1f);
    for (int row : rows) {
      floats.put(data.featureArray(), row * features, features).put(data.target(row));
    }
    Files.write(file, bytes.array());
  }

  @Override
  public void close() {
    folders.values().forEach(TemporaryFiles::remove);
    folders.clear();
  }
}
