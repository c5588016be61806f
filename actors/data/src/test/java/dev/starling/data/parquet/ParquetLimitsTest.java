package dev.starling.data.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.HeapFullException;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the files in another JVM, since the limits follow the heap. */
class ParquetLimitsTest {
  private static final int HEAP_MEGABYTES = 24;

  @TempDir Path folder;

  /** Writes to the file of its second argument what reading the first gives. */
  static final class Reading {
    private Reading() {}

    public static void main(String[] files) throws IOException {
      String result;
      try {
        result = "read " + DataSources.open(files[0], 1).schema().columns().size() + " columns";
      } catch (HeapFullException full) {
        result = full.getMessage();
      }
      Files.writeString(Path.of(files[1]), result);
    }
  }

  @Test
  void shouldRefuseTooManyRowGroupsAndSuggestAHeapThatReadsThem() throws Exception {
    String fields =
        IntStream.range(0, 50)
            .mapToObj(i -> "required int32 c" + i + ";")
            .collect(Collectors.joining());
    List<String> rows =
        IntStream.range(0, 16 * 400).mapToObj(i -> (i % 7 + ",").repeat(49) + i % 2).toList();
    Path file = ParquetFiles.write(folder.resolve("t.parquet"), fields, "{}", rows);

    String refusal = read(file, HEAP_MEGABYTES);

    assertThat(refusal)
        .contains(
            "has 400 row groups of 50 columns", "more than the 17 MB that the Java heap allows")
        .endsWith("or write the file with fewer, larger row groups");
    assertThat(read(file, suggested(refusal))).isEqualTo("read 49 columns");
  }

  @Test
  void shouldNameTheRowAndColumnOfALongCellAndSuggestAHeapThatReadsIt() throws Exception {
    Path file = withCellOf(3_000_000);

    String refusal = read(file, HEAP_MEGABYTES);

    assertThat(refusal)
        .contains(
            "row 21, column 'note' has 3,000,000 bytes, and the Java heap limits a cell to 2,");
    assertThat(read(file, suggested(refusal))).isEqualTo("read 2 columns");
  }

  @Test
  void shouldNameARowGroupThatIsLargerThanTheHeap() throws Exception {
    assertThat(read(withCellOf(30 << 20), HEAP_MEGABYTES))
        .contains(
            "the row group from row 17 to row 32 has 30 MB, of which column 'note' has 30 MB");
  }

  private Path withCellOf(int bytes) throws IOException {
    List<String> rows =
        new ArrayList<>(IntStream.range(0, 60).mapToObj(i -> i % 7 + ",a," + i % 2).toList());
    rows.set(20, "1," + "z".repeat(bytes) + ",0");
    return ParquetFiles.write(
        folder.resolve("t.parquet"),
        "required int32 x; required binary note (STRING); required int32 y;",
        "{}",
        rows);
  }

  private static int suggested(String refusal) {
    return Integer.parseInt(refusal.replaceAll(".*-Xmx(\\d+)m.*", "$1"));
  }

  private String read(Path file, int heapMegabytes) throws IOException, InterruptedException {
    Path result = folder.resolve("result.txt");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMegabytes + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Reading.class.getName(),
                file.toString(),
                result.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(child.waitFor()).as(output).isZero();
    return Files.readString(result);
  }
}
