package dev.starling.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.checkpoint.CheckpointImage;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.config.RunConfig;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileServerTest {
  private static final long KEY = 7;

  @TempDir private Path disk;
  @TempDir private Path here;
  private final List<FileMessage> requests = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();

  @Test
  void shouldCopyAFolderOnceAndAgainAfterAChange() throws IOException {
    String large = "0123456".repeat(FileServer.CHUNK_BYTES / 3);
    Path part = write("table/day=1/part-0", large);
    write("table/_SUCCESS", "");

    Path copy = download("table");

    assertThat(copy.resolve("table/day=1/part-0")).hasContent(large);
    assertThat(copy.resolve("table/_SUCCESS")).isEmptyFile();
    requests.clear();
    assertThat(download("table")).isEqualTo(copy);
    assertThat(requests).hasOnlyElementsOfType(FileMessage.ListFiles.class);
    Files.writeString(part, "new");
    assertThat(download("table").resolve("table/day=1/part-0")).hasContent("new");
  }

  @Test
  void shouldServeNoDataUnlessTheOperatorSharesThem() {
    RemoteFiles node = node(Optional.empty());
    FileMessage.SharedData set = new FileMessage.SharedData("t.csv");

    assertThatThrownBy(() -> node.list(set)).hasMessage("node a: it runs without --share-data");
    assertThatThrownBy(() -> node.call(new FileMessage.ReadFile(set, "t.csv", 0)))
        .hasMessageContaining("--share-data");
  }

  @Test
  void shouldServeNothingOutsideTheSharedDirectory() throws IOException {
    Path outside = write("t.csv", "outside");
    RemoteFiles node = node(Optional.of(write("shared/t.csv", "inside").getParent()));

    for (String path : List.of("..", ".", outside.toString())) {
      assertThat(node.list(new FileMessage.SharedData(path))).as(path).isEmpty();
    }
    for (String name : List.of("../t.csv", outside.toString())) {
      assertThatThrownBy(() ->
              node.call(new FileMessage.ReadFile(new FileMessage.SharedData("t.csv"), name, 0)))
          .hasMessageContaining("does not serve");
    }
  }

  @Test
  void shouldLeaveNoFileAfterAFailedDownload() throws IOException {
    write("t.csv", "short");
    RemoteFiles node = node(Optional.of(disk));
    FileMessage.SharedData set = new FileMessage.SharedData("t.csv");

    assertThatThrownBy(() -> node.download(set, new FileMessage.FileEntry("t.csv", 9, 0, ""), here))
        .hasMessageContaining("changed while");
    assertThatThrownBy(() ->
            node.download(
                set, new FileMessage.FileEntry("../t.csv", 5, 0, ""), here.resolve("copy")))
        .hasMessageContaining("leads out");
    assertThat(here).isEmptyDirectory();
  }

  @Test
  void shouldSurveyTheCheckpointsOfManyLearnersInPages() throws IOException {
    save(disk, 0, 1);
    save(disk, 0, 2);
    save(disk, 1_000, 5);

    assertThat(node(Optional.empty()).survey(store(disk), 1_001).newest())
        .extracting(CheckpointSurvey.Header::sequence)
        .containsExactly(2L, 5L);
    assertThat(requests).hasSize(2);
  }

  @Test
  void shouldFetchOnlyANewerCheckpoint() throws IOException {
    save(here, 0, 1);
    save(disk, 0, 2);
    save(disk, 0, 3);

    assertThat(fetchCheckpoint()).isEqualTo(3);
    requests.clear();
    assertThat(fetchCheckpoint()).isEqualTo(3);
    assertThat(requests).hasSize(1);
    assertThat(notices).isEmpty();
  }

  @Test
  void shouldFetchThePreviousCheckpointIfTheNewestIsDamaged() throws IOException {
    save(disk, 0, 2);
    save(disk, 0, 3);
    Files.write(store(disk).open().bySequence(0).get(3L), new byte[1], StandardOpenOption.APPEND);

    assertThat(fetchCheckpoint()).isEqualTo(2);
    assertThat(notices).singleElement().asString().startsWith("node a: truncated or extended");
  }

  @Test
  void shouldPointARunToTheCopiesOfItsAttachments() throws IOException {
    write("earlier/model.npy", "theta");
    write("earlier/model.json", "{}");
    RunDescription plain =
        RunConfig.load(Optional.empty(), List.of("data.source=digits")).describe();
    RunDescription run =
        plain
            .withFrom(disk.resolve("earlier").toString())
            .withModel("dl4j:" + write("n.zip", "") + "?option")
            .withTopology("edges:" + write("$1.txt", ""));
    Map<String, Path> copies = new TreeMap<>();
    Attachments.of(run).keySet().forEach(name -> copies.put(name, here.resolve(name)));

    RunDescription moved = Attachments.relocated(run, copies);

    assertThat(Attachments.of(plain)).isEmpty();
    assertThat(copies).containsKey("from/model.json");
    assertThat(moved.from()).isEqualTo(here + "/from/model.npy");
    assertThat(moved.model()).isEqualTo("dl4j:" + here + "/network/n.zip?option");
    assertThat(moved.topology()).isEqualTo("edges:" + here + "/edges/$1.txt");
    List<FileMessage.FileEntry> listed = submitter(run).list(new FileMessage.Attached(run.id()));
    assertThat(Attachments.matching(run, listed)).isPresent();
    assertThat(Attachments.matching(moved, listed)).isEmpty();
    assertThat(Attachments.matching(run.withFrom(here.toString()), listed))
        .as("an empty run directory")
        .isEmpty();
  }

  @Test
  void shouldReplaceADamagedCheckpointByAnIntactOlderOne() throws IOException {
    save(here, 0, 3);
    Files.write(store(here).open().bySequence(0).get(3L), new byte[1], StandardOpenOption.APPEND);
    save(disk, 0, 2);

    assertThat(fetchCheckpoint()).isEqualTo(2);
  }

  @Test
  void shouldWaitForASilentPeerOnceAndReportEverySkippedPeer() {
    RemoteFiles silent =
        new RemoteFiles(
            "node a",
            request -> {
              requests.add(request);
              return RemoteFiles.NO_ANSWER;
            });
    List<RemoteFiles> peers =
        List.of(silent.unlessIn(new HashSet<>()), RemoteFiles.unreachable("node b"));

    NodeFiles.fetchCheckpoint(peers, store(here), store(here), 0, notices::add);
    NodeFiles.fetchCheckpoint(peers, store(here), store(here), 1, notices::add);

    assertThat(requests).hasSize(1);
    assertThat(notices).hasSize(4);
    assertThat(notices.get(2)).contains("node a: it did not answer");
    assertThat(notices.get(3)).contains("node b: it is unreachable");
  }

  @Test
  void shouldServeAnOwnFileOnlyIfTheSubmitterHasItAndTheRunHasOpened() throws IOException {
    RunDescription run = withEdges(write("edges.txt", "0 1"));
    FileServer server = new FileServer(Optional.empty(), () -> 0);
    NodeAttachments node = new NodeAttachments(server);
    Function<RunDescription, List<FileMessage.FileEntry>> served =
        local ->
            new RemoteFiles("node a", server::answer).list(new FileMessage.Attached(local.id()));

    node.open(run, List.of(), served);
    assertThat(served.apply(run)).as("only named").isEmpty();
    assertThat(node.open(run, List.of(submitter(run)), served)).as("while opening").isEmpty();
    assertThat(served.apply(run)).hasSize(1);
    assertThat(node.open(run, List.of(submitter(run)), RunDescription::topology))
        .isEqualTo(run.topology());
  }

  @Test
  void shouldPreferTheSubmittersFileToAStaleOrEmptyOne() throws IOException {
    RunDescription run = withEdges(write("edges.txt", "0 1"));
    NodeAttachments node = new NodeAttachments(new FileServer(Optional.empty(), () -> 0));

    for (String stale : List.of("0 2", "")) {
      Path own = write("node/edges.txt", stale);
      Map<String, Path> used =
          node.open(run.withTopology("edges:" + own), List.of(submitter(run)), Attachments::of);

      assertThat(used.get("edges/edges.txt")).hasContent("0 1");
      assertThat(own).hasContent(stale);
      node.deleteDownloads();
    }
  }

  @Test
  void shouldSendPythonFilesWithTheModulesThatTheyImportAndNothingElse() throws IOException {
    write("a/layers/__init__.py", "from . import dense");
    write("a/layers/dense.py", "import os, net\ndef late():\n  from ..layers.none import x");
    write("a/tools/sizes.py", "from .units import *");
    write("a/tools/units.py", "this is no Python");
    write("a/unused.py", "");
    write("a/secret.txt", "");
    write("b/layers.py", "");
    String net = "import layers\nfrom tools import sizes\n# import unused\nraise SystemExit";
    RunDescription plain = withEdges(write("edges.txt", "0 1"));
    RunDescription run =
        withCode(plain, write("a/net.py", net), write("b/rule.py", "import layers"))
            .withData(plain.data().withSplit("file:" + write("rows.json", "[[0]]")));
    NodeAttachments first = new NodeAttachments(new FileServer(Optional.empty(), () -> 0));
    RunDescription onAnotherDisk =
        withCode(run, here.resolve("a/net.py"), here.resolve("b/rule.py"));

    RunDescription local = first.open(onAnotherDisk, List.of(submitter(run)), same -> same);

    assertThat(Attachments.of(local))
        .containsOnlyKeys(
            "code/net.py",
            "code/layers/__init__.py",
            "code/layers/dense.py",
            "code/tools/sizes.py",
            "code/tools/units.py",
            "more-code/rule.py",
            "more-code/layers.py",
            "edges/edges.txt",
            "partitions/rows.json")
        .allSatisfy((name, copy) -> assertThat(copy.startsWith(disk)).as(name).isFalse());
    assertThat(local.model()).endsWith("/code/net.py:make?loss=hinge");
    first.deleteDownloads();
  }

  @Test
  void shouldNotRunItsOwnVersionOfCodeThatItCannotFetch() throws IOException {
    Path code = write("net.py", "first = 1");
    RunDescription run = withCode(withEdges(write("edges.txt", "0 1")), code, code);
    RemoteFiles submitter = submitter(run);
    write("net.py", "other = 2");
    NodeAttachments node = new NodeAttachments(new FileServer(Optional.empty(), () -> 0));

    assertThatThrownBy(() -> node.open(run, List.of(submitter), same -> same))
        .hasMessageContainingAll("cannot fetch the run's code", "net.py changed");
    node.deleteDownloads();
  }

  private static RunDescription withCode(RunDescription run, Path model, Path algorithm) {
    return run.withModel("python:" + model + ":make?loss=hinge")
        .withGossip(
            run.gossip()
                .withAlgorithm(run.gossip().algorithm().named("python:" + algorithm + ":Rule")));
  }

  private static RunDescription withEdges(Path file) {
    return RunConfig.load(Optional.empty(), List.of("data.source=digits"))
        .describe()
        .withTopology("edges:" + file);
  }

  private static RemoteFiles submitter(RunDescription run) {
    FileServer server = new FileServer(Optional.empty(), () -> 0);
    server.attach(run.id(), Attachments.of(run));
    return new RemoteFiles("the submitter", server::answer);
  }

  /** Fetches from a node on which the same directory is another disk. */
  private long fetchCheckpoint() throws IOException {
    RemoteFiles node = node(Optional.empty());
    RemoteFiles peer =
        new RemoteFiles(
            node.name(),
            request ->
                node.call(
                    request instanceof FileMessage.ReadFile read
                        ? new FileMessage.ReadFile(onDisk(read.set()), read.name(), read.offset())
                        : new FileMessage.ListFiles(
                            onDisk(((FileMessage.ListFiles) request).set()))));
    NodeFiles.fetchCheckpoint(List.of(peer), store(here), store(here), 0, notices::add);
    return store(here).open().newest(0).checkpoint().orElseThrow().sequence();
  }

  private FileMessage.FileSet onDisk(FileMessage.FileSet set) {
    return new FileMessage.NewerCheckpoint(
        store(disk), 0, ((FileMessage.NewerCheckpoint) set).sequence());
  }

  private static void save(Path directory, int learner, long sequence) throws IOException {
    CheckpointImage image = new CheckpointImage().begin(KEY, learner, sequence, 1, 1);
    // "SLRN" and the version of a learner's state.
    image.putLong(0x4E524C53_00000003L);
    store(directory).open().save(image.finish());
  }

  @Test
  void shouldServeItsOwnCheckpointsOnlyToTheNodesOfItsCluster() {
    FileServer server = new FileServer(Optional.empty(), () -> 0);
    FileMessage request =
        new FileMessage.ListFiles(
            new FileMessage.NewerCheckpoint(new FileMessage.Store("", "run", KEY), 0, -1));

    assertThat(server.answer(request, false)).isInstanceOf(FileMessage.Declined.class);
    assertThat(server.answer(request, true)).isInstanceOf(FileMessage.Listing.class);
  }

  private static FileMessage.Store store(Path directory) {
    return new FileMessage.Store(directory.toString(), "run", KEY);
  }

  private Path download(String path) throws IOException {
    return SubmitterFiles.downloadData(
        node(Optional.of(disk)), List.of(Path.of(path)), here, notices::add);
  }

  private RemoteFiles node(Optional<Path> shared) {
    FileServer server =
        new FileServer(shared.map(root -> new SharedFolder(root, root.resolve("cache"))), () -> 0);
    return new RemoteFiles(
        "node a",
        request -> {
          requests.add(request);
          return server.answer(request);
        });
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(disk.resolve(name).getParent());
    return Files.writeString(disk.resolve(name), text);
  }
}
