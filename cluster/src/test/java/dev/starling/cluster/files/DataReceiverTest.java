package dev.starling.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.cluster.node.TestRun;
import dev.starling.data.DataException;
import dev.starling.data.DataFingerprint;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.SourceFiles;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataReceiverTest {
  private static final RunDescription RUN = TestRun.describe("run", 1, 1);
  private static final FileSet DATA = new FileMessage.SentData("run", "data");
  private static final String ROWS = "a,b,label\n" + "1,2,yes\n3,5,no\n".repeat(20);

  @TempDir private Path submitter;
  @TempDir private Path node;
  @TempDir private Path cache;

  private final FileServer server = new FileServer(Optional.empty(), () -> 0);
  private long maxBytes = 1 << 20;
  private int reads;
  private UnaryOperator<FileMessage> network = answer -> answer;

  @ParameterizedTest
  @CsvSource({
    "@/t.csv, t.csv",
    "csv:@/t.csv?target=label, t.csv",
    "@/t.csv?validation=@/v/t.csv&test=@/w/t.csv, t.csv v/t.csv w/t.csv",
    "@/parts/, parts/day=1/part-00000.csv parts/day=2/part-00000.csv",
    "@/parts, parts/a.csv parts/b.csv parts/_SUCCESS",
    "@/sites/*/t.csv, sites/x/t.csv sites/y/t.csv"
  })
  void shouldReadTheSameRowsFromItsCopyAndDownloadItOnce(String spec, String files)
      throws IOException {
    String rows = ROWS;
    for (String name : files.split(" ", -1)) {
      rows += "4,4,no\n";
      write(submitter, name, rows);
    }
    write(submitter, "parts/README.md", "not sent");

    DataSource copy = new DataSource(locate(spec));

    assertThat(copy.files()).allMatch(file -> file.startsWith(cache));
    assertThat(DataFingerprint.of(DataSources.open(copy, 1, null), true))
        .isEqualTo(
            DataFingerprint.of(
                DataSources.open(run(spec, submitter).data().here(), 1, null), true));
    assertThat(locate(spec)).isEqualTo(copy.name());
    assertThat(cached()).hasSize(reads).hasSameSizeAs(files.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"., ''", "../.., ''", "./t.csv, t.csv", "../a/t.csv, t.csv", "a/*/t.csv, */t.csv"})
  void shouldFindTheCopyOfARelativePathInAnyWorkingDirectory(String path, String copy) {
    assertThat(SourceFiles.moved(SourceSpec.parse(path), "data", cache).text())
        .isEqualTo(cache.resolve(copy).toString());
  }

  @Test
  void shouldUseAnOwnFileOnlyIfItHasTheSameContent() throws IOException {
    write(submitter, "t.csv", ROWS);
    Path own = write(node, "t.csv", ROWS);
    assertThat(receive("@/t.csv")).isEqualTo(own.toString());

    write(node, "t.csv", ROWS.replace('1', '9'));
    assertThat(Path.of(receive("@/t.csv"))).startsWith(cache).hasContent(ROWS);
  }

  @Test
  void shouldReplaceADamagedCopy() throws IOException {
    write(submitter, "t.csv", ROWS);
    Files.writeString(Path.of(receive("@/t.csv")), ROWS.replace('1', '9'));

    assertThat(Path.of(receive("@/t.csv"))).hasContent(ROWS);
  }

  @Test
  void shouldEvictTheLeastRecentlyUsedButNothingOfTheSameRun() throws IOException {
    maxBytes = 2L * ROWS.length();
    for (String name : List.of("a.csv", "b.csv", "c.csv")) {
      write(submitter, name, ROWS);
    }
    Files.setLastModifiedTime(Path.of(receive("@/a.csv")).getParent(), FileTime.fromMillis(1_000));
    Files.setLastModifiedTime(Path.of(receive("@/b.csv")).getParent(), FileTime.fromMillis(2_000));
    receive("@/a.csv");
    receive("@/c.csv");

    assertThat(cached()).containsExactlyInAnyOrder("a.csv", "c.csv");
    assertRefused("@/a.csv?validation=@/b.csv&test=@/c.csv", "raise node --data-cache-size");
  }

  @Test
  void shouldStoreNothingIfItsOwnerForbidsIt() throws IOException {
    maxBytes = 0;
    write(submitter, "t.csv", ROWS);
    assertRefused("@/t.csv", "forbids sent data");

    Path own = write(node, "t.csv", ROWS);
    assertThat(receive("@/t.csv")).isEqualTo(own.toString());
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void shouldLeaveNothingOfAnInterruptedOrCorruptedTransfer() throws IOException {
    write(submitter, "parts/part-00000.csv", ROWS);
    write(submitter, "parts/part-00001.csv", ROWS);
    network = answer -> reads == 2 ? RemoteFiles.NO_ANSWER : answer;
    assertRefused("@/parts", "the transfer failed (the submitter: it did not answer");
    assertThat(cached()).isEmpty();

    network =
        answer ->
            answer instanceof FileMessage.FileChunk
                ? new FileMessage.FileChunk(new byte[ROWS.length()])
                : answer;
    assertRefused("@/parts", "changed while it was being copied");
    assertThat(cached()).isEmpty();
  }

  @Test
  void shouldSurviveANodeOfTheSameNameThatDownloadsMeanwhile() throws IOException {
    write(submitter, "t.csv", ROWS);
    network =
        answer -> {
          if (answer instanceof FileMessage.FileChunk && reads == 1) {
            assertThat(Path.of(receive("@/t.csv"))).hasContent(ROWS);
          }
          return answer;
        };

    assertThat(Path.of(receive("@/t.csv"))).hasContent(ROWS);
    assertThat(cached()).containsExactly("t.csv");
  }

  @Test
  void shouldDeleteIncompleteCopiesExceptThoseOfAnotherLiveProcess() throws IOException {
    ProcessHandle self = ProcessHandle.current();
    write(cache, "node-a/.partial-" + self.pid() + "-1/own.csv", ROWS);
    write(cache, "node-a/.partial-" + Integer.MAX_VALUE + "-1/dead.csv", ROWS);
    write(cache, "node-a/.partial-" + self.parent().orElseThrow().pid() + "-1/live.csv", ROWS);

    new DataCache(cache, "a", maxBytes).deletePartial();

    assertThat(cached()).containsExactly("live.csv");
  }

  @Test
  void shouldNameTheOptionIfTheCacheCannotBeWritten() throws IOException {
    write(submitter, "t.csv", ROWS);
    write(cache, "node-a", "a file in place of the directory");

    assertRefused("@/t.csv", "choose another node --data-cache");
  }

  @Test
  void shouldRefuseANameThatLeadsOutOfTheCache() throws IOException {
    write(submitter, "t.csv", ROWS);
    for (String name : List.of("../t.csv", "a/../../t.csv", node + "/t.csv", ".", "")) {
      network = answer -> new FileMessage.Listing(List.of(new FileEntry(name, 0, 0, "")));
      assertRefused("@/t.csv", "leads out of its folder");
    }
    assertThat(List.of(cache, node)).allSatisfy(folder -> assertThat(folder).isEmptyDirectory());
  }

  @Test
  void shouldPassItsCopyToOtherNodesOnly() throws IOException {
    write(submitter, "t.csv", ROWS);
    Path copy = Path.of(receive("@/t.csv"));
    DataReceiver later =
        new DataReceiver(
            new FileServer(Optional.empty(), () -> 0),
            Optional.empty(),
            new DataCache(cache, "b", maxBytes));
    List<RemoteFiles> peers =
        List.of(
            RemoteFiles.unreachable("node c"),
            new RemoteFiles("node a", request -> server.answer(request, true)));

    assertThat(later.locate(run("@/t.csv", node), peers).path())
        .isNotEqualTo(copy)
        .hasContent(ROWS);
    assertThat(server.answer(new FileMessage.ReadFile(DATA, "t.csv", 0), false))
        .isInstanceOf(FileMessage.Declined.class);
    Files.createSymbolicLink(node.resolve("link"), cache);
    SharedFolder shared = new SharedFolder(node, cache);
    assertThat(shared.list("link")).isEmpty();
    assertThat(shared.find("link/" + cache.relativize(copy))).isEmpty();
  }

  private void assertRefused(String spec, String reason) {
    assertThatThrownBy(() -> receive(spec))
        .isInstanceOf(DataException.class)
        .satisfies(error -> assertThat(ShareableText.of(error).orElseThrow()).contains(reason));
  }

  /** Sends data whose directory @ is another one on the node. */
  private String receive(String spec) {
    return locate(spec).text();
  }

  private SourceSpec locate(String spec) {
    FileServer sender = new FileServer(Optional.empty(), () -> 0);
    sender.offerData(SubmitterFiles.dataOf(run(spec, submitter)));
    RemoteFiles source =
        new RemoteFiles(
            "the submitter",
            request -> {
              reads += request instanceof FileMessage.ReadFile ? 1 : 0;
              return network.apply(sender.answer(request));
            });
    return new DataReceiver(server, Optional.empty(), new DataCache(cache, "a", maxBytes))
        .locate(run(spec, node), List.of(source));
  }

  private static RunDescription run(String spec, Path directory) {
    return RUN.withData(
        RUN.data().withSource(SourceSpec.parse(spec.replace("@", directory.toString()))));
  }

  private List<String> cached() throws IOException {
    try (Stream<Path> files = Files.walk(cache)) {
      return files.filter(Files::isRegularFile).map(file -> file.getFileName().toString()).toList();
    }
  }

  private static Path write(Path folder, String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }
}
