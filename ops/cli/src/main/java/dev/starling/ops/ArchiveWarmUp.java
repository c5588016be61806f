package dev.starling.ops;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the classes that common commands need, by running tiny ones. The launcher runs this program
 * once, and keeps its classes in a class data sharing (CDS) archive.
 */
public final class ArchiveWarmUp {
  private static final int ROWS = 200;

  private ArchiveWarmUp() {}

  /** Takes the directory for its files. */
  public static void main(String[] args) throws IOException {
    try {
      for (String[] command : commands(Path.of(args[0]))) {
        Starling.run(command, System.out, System.err);
      }
      connectToOwnNode();
    } finally {
      // Loads the classes of the entry point, and exits.
      Starling.main(new String[] {"--version"});
    }
  }

  /** Writes a table into {@code folder}, and returns the commands, which write only there. */
  static List<String[]> commands(Path folder) throws IOException {
    Path table = Files.writeString(folder.resolve("table.csv"), table());
    Path run = folder.resolve("run");
    Path parquet = folder.resolve("table.parquet");
    String cache = "bounds.cache=" + ConfigUtil.quoteString(folder.toString());
    String train = "train --learners 2 --updates 2 ";
    return List.of(
        command(
            train + "--model tabular --split iid --algorithm primal-gossip",
            "--data",
            table,
            "--set",
            cache,
            "--out",
            run),
        command(train + "--data digits --no-baselines --out", folder.resolve("images")),
        command("predict", run, table, "--out", parquet),
        command(
            train + "--target size --no-baselines --set output.report=false",
            "--data",
            parquet,
            "--out",
            folder.resolve("regression")));
  }

  private static String[] command(String words, Object... more) {
    return Stream.concat(
            Arrays.stream(words.split(" ", -1)), Arrays.stream(more).map(String::valueOf))
        .toArray(String[]::new);
  }

  /** Returns numbers, missing values, categories and classes. */
  private static String table() {
    StringBuilder text = new StringBuilder("size,count,kind,label\n");
    for (int row = 0; row < ROWS; row++) {
      text.append(row * 37 % 101 / 8.0)
          .append(',')
          .append(row % 9 == 0 ? "" : String.valueOf(row % 23));
      text.append(",k").append(row % 5).append(row % 3 == 0 ? ",yes\n" : ",no\n");
    }
    return text.toString();
  }

  static void connectToOwnNode() {
    NodeSettings settings =
        NodeSettings.singleNode(NodeSettings.DEFAULT_CLUSTER, Keys.LOOPBACK_HOST).build();
    try (ClusterNode node = ClusterNode.start(settings, fault -> {})) {
      ClusterClient.connect(
              settings.cluster(),
              HostPort.parse(node.address(), 0),
              ClientAddress.ANY,
              settings.tls(),
              ConfigFactory.empty())
          .close();
    }
  }
}
