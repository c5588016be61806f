package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientOrderTest {
  private static final long SEED = 7;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "-1 2 10, -1 2 10",
    "2.0 9.5 10.0, 10.0 2.0 9.5",
    "10 9 a, 10 9 a",
  })
  void shouldOrderTheValuesOfAColumnByNumberExceptInAStoredRun(String today, String stored)
      throws IOException {
    StringBuilder text = new StringBuilder("client,x,y\n");
    for (String client : List.of(today.split(" ", -1)).reversed()) {
      text.append(rows(client + ","));
    }
    String source = Files.writeString(folder.resolve("t.csv"), text) + "?by=client";

    assertThat(clients(source)).isEqualTo(today);
    assertThat(clients(source + "&reading=8")).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource({
    "%d.csv, 2 10",
    "%d/train.csv, 2 10",
    "client=%d/part-00000.csv, client=2 client=10",
    "year=2024/month=%d/part-00000.csv, year=2024/month=2 year=2024/month=10"
  })
  void shouldOrderFilesAndFoldersByNumber(String layout, String names) throws IOException {
    for (int client : new int[] {10, 2}) {
      Path file = folder.resolve(layout.formatted(client));
      Files.createDirectories(file.getParent());
      Files.writeString(file, "x,y\n" + rows(""));
    }

    assertThat(clients(folder + "?parts=clients")).isEqualTo(names);
  }

  @Test
  void shouldOrderTheUsersOfLeafByNumber() throws IOException {
    String samples = "{\"x\": [[1], [2], [3], [4], [5], [6]], \"y\": [0, 1, 0, 1, 0, 1]}";
    Path file =
        Files.writeString(
            folder.resolve("leaf.json"),
            "{\"user_data\": {\"10\": %s, \"2\": %s}}".formatted(samples, samples));

    assertThat(clients(file.toString())).isEqualTo("2 10");
  }

  private static String rows(String start) {
    return IntStream.range(0, 20)
        .mapToObj(row -> start + row + "," + row % 2 + "\n")
        .collect(Collectors.joining());
  }

  private static String clients(String source) {
    return String.join(" ", DataSources.open(source, SEED).clients().names());
  }
}
