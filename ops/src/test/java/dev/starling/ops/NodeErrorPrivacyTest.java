package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.RunConfig;
import dev.starling.data.DataSchema;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableTask;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/**
 * Plants a marker in the files of a node and looks for it everywhere else. All cases share two
 * nodes: {@code a} coordinates the runs, and {@code b} has the table with the marker.
 */
class NodeErrorPrivacyTest {
  private static final String MODEL_MARKER = "Zq7model";
  private static final String TABLE = table();
  private static final List<String> LOG = new CopyOnWriteArrayList<>();
  private static final AppenderBase<ILoggingEvent> APPENDER =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          LOG.add(event.getFormattedMessage());
        }
      };

  @TempDir private static Path shared;
  private static NodesHere nodes;
  private static ClusterNode coordinator;
  private static ClusterNode site;
  private static Path siteTable;
  private static int runs;
  private static int cases;

  @TempDir private Path folder;
  private Path heldOut;

  /** Differs for each case: a node may log its error after the case has ended. */
  private final String marker = "Zq7marker" + ++cases + "x";

  @BeforeAll
  static void startCluster() throws IOException {
    APPENDER.start();
    rootLogger().addAppender(APPENDER);
    nodes = new NodesHere("privacy", shared);
    coordinator = start("a", List.of());
    site = start("b", List.of(NodesHere.addressOf(coordinator)));
    siteTable = shared.resolve("b/own.csv");
    nodes.await(coordinator, "a", "b");
  }

  @AfterAll
  static void stopCluster() {
    rootLogger().detachAppender(APPENDER);
    site.close();
    coordinator.close();
  }

  @BeforeEach
  void writeValidFiles() throws IOException {
    heldOut = Files.writeString(folder.resolve("held-out.csv"), TABLE);
    Files.writeString(siteTable, TABLE);
    LOG.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "cat, the label in row 2 is not one of the 2 classes of the run",
    "103, 'row 5, column 2 is not a finite number'",
    "weight, the table lacks 1 of the run's 2 feature columns"
  })
  void shouldKeepALabelANumberOrAColumnNameOfANodeInItsLog(String replaced, String problem)
      throws IOException {
    Files.writeString(siteTable, TABLE.replaceFirst(replaced, marker));

    Capture run = trainOnOwnData();

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.DATA);
    assertThat(run.err()).contains("node b: its own data", problem, "in the log of node b");
    assertNoMarkerAtTheSubmitter(run);
    assertMarkerOnlyUnderAReference();
    String reference = run.err().replaceFirst("(?s).*details: (error \\S+) .*", "$1");
    assertThat(LOG).anyMatch(line -> line.startsWith(reference) && line.contains(marker));
  }

  @Test
  void shouldNotMentionAnUnusedColumnOfANodeInARunThatSucceeds() throws IOException {
    Files.writeString(siteTable, TABLE.replaceAll("(?m)^(?=.)", marker + ","));

    Capture run = trainOnOwnData();

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertNoMarkerAtTheSubmitter(run);
    assertThat(LOG).noneMatch(line -> line.contains(marker));
  }

  @Test
  void shouldNotQuoteTheClassesOfATableThatDiffersOnTheNodes() throws Exception {
    RunDescription run = submitted();
    Files.writeString(heldOut, TABLE.replace("cat", marker));

    assertRedacted(run, "the data are not those of the run");
  }

  @Test
  void shouldNotQuoteTheColumnsOfHeldOutDataThatDifferOnTheNodes() throws Exception {
    RunDescription run = submitted("data.placement=local");
    Files.writeString(heldOut, TABLE.replace("weight", marker));

    assertRedacted(run, "the table lacks 1 of the run's 2 feature columns");
  }

  @Test
  void shouldNotQuoteALineOfAnEdgeFile() throws Exception {
    Path edges = Files.writeString(folder.resolve("edges.txt"), "0 1\n");
    RunDescription run = submitted("run.topology=\"edges:" + edges + "\"");
    Files.writeString(edges, "0 1\n1 " + marker + "\n");

    assertRedacted(run, "run.topology = edges:" + edges + ": the graph cannot be built");
  }

  @Test
  void shouldNotQuoteTheDescriptionOfASavedModel() throws Exception {
    Path out = folder.resolve("first");
    Capture first =
        Capture.of(
            "simulate",
            "--data",
            heldOut.toString(),
            "--learners",
            "2",
            "--updates",
            "2",
            "--model",
            "softmax",
            "--set",
            "bounds.enabled=false",
            "--set",
            "output.report=false",
            "--out",
            out.toString());
    assertThat(first.exit()).as(first.err()).isEqualTo(ExitCode.OK);
    Path json = out.resolve("model.json");
    RunDescription fromModel = submitted("run.from=\"" + out + "\"");
    Files.writeString(json, marker + " ");

    assertRedacted(fromModel, "the saved model cannot be used");
  }

  @Test
  void shouldNotQuoteTheZipOfANetwork() throws Exception {
    Path zip = folder.resolve("network.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      out.putNextEntry(new ZipEntry("model.json"));
      out.write((marker + " ").getBytes(StandardCharsets.UTF_8));
    }
    // RunConfig would open the zip here already.
    RunDescription valid = describe();
    RunDescription run = valid.with().model("dl4j:" + zip).build();

    assertRedacted(run, "run.model = dl4j:" + zip + ": the model cannot be built");
  }

  @Test
  void shouldSendOnlyAReferenceForAnExceptionOfALearner() throws Exception {
    String cause = causeOf(submitted("run.model=\"class:" + FailingModel.class.getName() + "\""));

    assertThat(cause)
        .matches(
            "node [ab]: learner \\d failed: an error occurred \\(details: error \\S+ in the log of node [ab]\\)");
    assertThat(LOG).anyMatch(line -> line.startsWith("error ") && line.contains(MODEL_MARKER));
  }

  @Test
  void shouldShowTheWholeMessageToAUserWhoTrainsOnOneMachine() {
    Capture run =
        Capture.of(
            "train",
            "--data",
            heldOut.toString(),
            "--learners",
            "2",
            "--model",
            "class:" + FailingModel.class.getName(),
            "--out",
            folder.resolve("out").toString());

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("failed: java.lang.IllegalStateException: " + MODEL_MARKER);
  }

  private Capture trainOnOwnData() {
    return Capture.of(
        "train",
        "--cluster",
        coordinator.address(),
        "--cluster-name",
        nodes.cluster(),
        "--seed",
        Integer.toString(++runs),
        "--placement",
        "local",
        "--data",
        heldOut.toString(),
        "--learners",
        "2",
        "--updates",
        "5",
        "--model",
        "softmax",
        "--out",
        folder.resolve("out").toString());
  }

  @Test
  void shouldRunNoPythonFileThatARunAModelOrATaskNamesOnANodeWithData() throws Exception {
    Path ran = folder.resolve("ran");
    String code =
        "python:%s:x"
            .formatted(Files.writeString(folder.resolve("own.py"), "open(r'" + ran + "', 'w')"));
    RunDescription run = submitted();
    RunDescription.Gossip gossip = run.gossip();

    for (RunDescription withCode :
        List.of(
            submitted().withModel(code),
            submitted().withGossip(gossip.withAlgorithm(gossip.algorithm().named(code))))) {
      assertThat(causeOf(withCode))
          .matches(
              "node [ab]: the run has Python code, which this node refuses.*--submitted-code accept.*");
    }

    Path saved = Files.createDirectory(folder.resolve("saved"));
    DataSchema schema = RunAssembly.open(run).data().schema();
    ModelDescription model = ModelDescription.of("", "softmax", schema, List.of());
    NpyFile.write(saved.resolve("model.npy"), new float[model.parameters()]);
    Files.writeString(
        saved.resolve("model.json"), ModelJson.write(model).replaceFirst("softmax", code));
    assertThat(causeOf(submitted().withFrom(saved.toString()))).contains("run.from");

    RunDescription sharded = submitted("data.sharded=on", "data.target=animal");
    TableTask task =
        new TableTask(
            sharded.data().source(),
            sharded.dataSeed(),
            sharded.data().plan(),
            new TableTask.Predict("softmax", List.of(), new float[model.parameters()]));
    try (ClusterClient client =
        ClusterClient.connect(
            nodes.cluster(), NodesHere.addressOf(site), Optional.empty(), ConfigFactory.empty())) {
      TableWorkers.Node reader = client.tableReaders().get("b");
      assertThat(reader.execute(task, 0)).isPresent();
      TableTask.Work python = new TableTask.Predict(code, List.of(), new float[0]);
      assertThat(reader.execute(new TableTask(task.source(), task.seed(), task.plan(), python), 0))
          .isEmpty();
    }
    assertThat(LOG)
        .anyMatch(line -> line.contains("names Python code"))
        .noneMatch(line -> line.contains("cannot read a table"));
    assertThat(ran).doesNotExist();
  }

  private void assertNoMarkerAtTheSubmitter(Capture run) throws IOException {
    assertThat(run.out() + run.err() + coordinator.status()).doesNotContain(marker);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .as("%s", file)
            .doesNotContain(marker);
      }
    }
  }

  /** The nodes share this JVM's log; only the node that met an error logs it under a reference. */
  private void assertMarkerOnlyUnderAReference() {
    assertThat(LOG)
        .filteredOn(line -> line.contains(marker))
        .isNotEmpty()
        .allMatch(line -> line.matches("(?s)error \\S+#\\d+: .*"));
  }

  private void assertRedacted(RunDescription run, String problem) throws Exception {
    assertThat(causeOf(run)).contains(problem, "in the log of node").doesNotContain(marker);
    assertMarkerOnlyUnderAReference();
  }

  private static String causeOf(RunDescription run) throws Exception {
    CompletableFuture<String> cause = new CompletableFuture<>();
    coordinator.submit(
        run,
        event -> {
          if (event instanceof RunEvent.Refused refused) {
            cause.complete(refused.cause());
          } else if (event instanceof RunEvent.Failed failed) {
            cause.complete(failed.cause());
          } else if (event instanceof RunEvent.Finished) {
            cause.complete("the run succeeded");
          }
        });
    return cause.get(60, TimeUnit.SECONDS);
  }

  /** Reads the run's files as a submitter does; changing one afterwards changes the nodes' copy. */
  private RunDescription submitted(String... keys) {
    return RunAssembly.open(describe(keys)).description();
  }

  private RunDescription describe(String... keys) {
    List<String> all =
        new ArrayList<>(
            List.of("run.learners=2", "run.model=softmax", "data.source=\"csv:" + heldOut + "\""));
    all.addAll(List.of(keys));
    return RunConfig.load(Optional.empty(), all).describe("run-" + ++runs);
  }

  private static ClusterNode start(String name, List<HostPort> joins) throws IOException {
    Path data = Files.createDirectory(shared.resolve(name));
    Files.writeString(data.resolve("own.csv"), TABLE);
    return ClusterNode.start(
        NodeSettings.builder(nodes.cluster(), name, "127.0.0.1")
            .data(Optional.of(data))
            .aeronDirectory(shared)
            .joins(joins)
            .build(),
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  private static Logger rootLogger() {
    return (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  }

  private static String table() {
    StringBuilder text = new StringBuilder("height,weight,animal\n");
    for (int row = 0; row < 40; row++) {
      text.append(row % 7).append(',').append(100 + row).append(row % 2 == 0 ? ",cat\n" : ",dog\n");
    }
    return text.toString();
  }

  /** A user's model whose exception quotes the marker, as one that prints its batch would. */
  public static final class FailingModel implements Model {
    private final int classes;

    public FailingModel(int features, int classes, int maxBatch) {
      this.classes = classes;
    }

    @Override
    public int parameters() {
      return 1;
    }

    @Override
    public void initialise(ParameterVector theta, RandomStream random) {
      theta.fill(0);
    }

    @Override
    public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
      throw new IllegalStateException(MODEL_MARKER);
    }

    @Override
    public void predict(ParameterVector theta, Batch batch, float[] outputs) {
      Arrays.fill(outputs, 1f / classes);
    }

    @Override
    public int outputs() {
      return classes;
    }

    @Override
    public boolean classifies() {
      return true;
    }
  }
}
