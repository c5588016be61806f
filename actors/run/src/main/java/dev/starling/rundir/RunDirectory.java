package dev.starling.rundir;

import dev.starling.data.text.CsvText;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.platform.Platform;
import dev.starling.saved.IoErrors;
import dev.starling.saved.NpyFile;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.apache.commons.io.function.IOConsumer;

/**
 * The output directory of a run, and the names of its files. Every file but {@code metrics.csv},
 * which is appended to row by row, is written atomically (temporary file, then rename), so a reader
 * sees the whole file or none. All of these but the per-learner models are forced to disk before
 * the rename. Used by one thread.
 */
public final class RunDirectory {

  private final Path root;

  private RunDirectory(Path root) {
    this.root = root;
  }

  /**
   * Creates the directory, including missing parents, or accepts an existing empty one.
   *
   * @throws IllegalArgumentException if it is not empty: results are never overwritten
   * @throws UncheckedIOException if it cannot be created
   */
  public static RunDirectory create(Path directory) {
    requireFresh(directory);
    IoErrors.run(
        "cannot make the run directory " + directory, () -> Files.createDirectories(directory));
    return new RunDirectory(directory);
  }

  /**
   * Opens the directory of a finished run.
   *
   * @throws IllegalArgumentException if it has no summary
   */
  public static RunDirectory open(Path directory) {
    RunDirectory run = new RunDirectory(directory);
    if (!Files.isRegularFile(run.summary())) {
      throw new IllegalArgumentException(
          directory + " is not the directory of a finished run: it has no summary.json");
    }
    return run;
  }

  /**
   * Opens the directory of a stopped run that can be resumed.
   *
   * @throws IllegalArgumentException if the files needed to resume are missing
   */
  public static RunDirectory ofStopped(Path directory) {
    RunDirectory run = new RunDirectory(directory);
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException("there is no run directory " + directory);
    }
    if (!Files.isRegularFile(run.resume()) || !Files.isRegularFile(run.config())) {
      throw new IllegalArgumentException(
          "%s cannot be resumed: it has no %s, since it has finished, or its learners were not saved (checkpoint.dir)"
              .formatted(directory, run.resume().getFileName()));
    }
    return run;
  }

  /** Wraps a path without checking it: the run may be unstarted, running or finished. */
  public static RunDirectory at(Path directory) {
    return new RunDirectory(directory);
  }

  public Path root() {
    return root;
  }

  /** Returns the path of the run's resolved configuration. */
  public Path config() {
    return root.resolve("config.conf");
  }

  /** Returns the path of the configuration with which a stopped run resumes. */
  public Path resume() {
    return root.resolve("resume.conf");
  }

  /** Returns the path of the lock file; see {@link RunLock}. */
  public Path lock() {
    return root.resolve("run.lock");
  }

  /** Returns true if the run has ended, for any reason, and its results are written. */
  public boolean hasSummary() {
    return Files.isRegularFile(summary());
  }

  /** Returns the path of the file with the seed and the Starling, Java and library versions. */
  public Path versions() {
    return root.resolve("versions.txt");
  }

  /** Returns the path of the hashes of the model's training rows. */
  public Path trainedRows() {
    return root.resolve("trained-rows.bin");
  }

  /** Returns the path of the metrics time series. */
  public Path metrics() {
    return root.resolve("metrics.csv");
  }

  /** Returns the path of the data dictionary for {@link #metrics}. */
  public Path metricsColumns() {
    return root.resolve("metrics-columns.csv");
  }

  /** Returns the path of the per-link traffic table. */
  public Path links() {
    return root.resolve("links.csv");
  }

  /** Returns the path of the data dictionary for {@link #links}. */
  public Path linksColumns() {
    return root.resolve("links-columns.csv");
  }

  /** Returns the path of the histograms of staleness and age of information over learner pairs. */
  public Path shares() {
    return root.resolve("staleness.csv");
  }

  /** Returns the path of the run summary, whose JSON keys are documented. */
  public Path summary() {
    return root.resolve("summary.json");
  }

  /** Returns the path of the HTML report. */
  public Path report() {
    return root.resolve("report.html");
  }

  /** Returns the path of the table that shows how the data is partitioned among learners. */
  public Path split() {
    return root.resolve("split.txt");
  }

  /** Returns the path of the description of the {@link StoredSplit}. */
  public Path splitDescription() {
    return root.resolve("split.json");
  }

  /** Returns the path of the file that says which rows are for training, validation and test. */
  public Path splitRows() {
    return root.resolve("split.bin");
  }

  /** Returns the path of the model with the median validation accuracy. */
  public Path model() {
    return root.resolve("model.npy");
  }

  /**
   * Returns the path of the metadata that describes {@link #model()} and the per-learner models.
   */
  public Path modelDescription() {
    return root.resolve("model.json");
  }

  /** Returns the path of the ONNX export of {@link #model()}. */
  public Path onnx() {
    return root.resolve("model.onnx");
  }

  /** Returns the path of the {@code state_dict} of {@link #model()}, written for PyTorch models. */
  public Path stateDict() {
    return root.resolve("model.pt");
  }

  /** Returns the path of the DL4J export of {@link #model()}, written for DL4J networks. */
  public Path dl4j() {
    return root.resolve("model.dl4j.zip");
  }

  /** Returns the path of one learner's model. */
  public Path model(int learner) {
    return root.resolve("models").resolve(learner + ".npy");
  }

  /** Returns the path of the recording of a learner's inputs, if they were recorded. */
  public Path inputs(int learner) {
    return recordings().resolve(learner + ".log");
  }

  /** Returns the directory that holds the {@link #inputs} files. */
  public Path recordings() {
    return root.resolve("inputs");
  }

  /** Returns the path of a plot, such as {@code ("loss", "svg")}. */
  public Path plot(String name, String extension) {
    return root.resolve("plots").resolve(name + "." + extension);
  }

  /** Returns the files that a run writes before its first step, each after those that it needs. */
  public List<Path> filesOfStart() {
    return List.of(
        config(),
        modelDescription(),
        splitRows(),
        splitDescription(),
        metrics(),
        metricsColumns(),
        resume());
  }

  /** Creates {@link #metrics} and writes its data dictionary. */
  public MetricsCsv openMetrics() {
    write(metricsColumns(), MetricsCsv.dictionary(List.of()));
    return MetricsCsv.create(metrics());
  }

  /** Reopens {@link #metrics} for appending, and drops the rows from {@code seconds} on. */
  public MetricsCsv resumeMetrics(double seconds) {
    return Files.isRegularFile(metrics()) ? MetricsCsv.resume(metrics(), seconds) : openMetrics();
  }

  /** Writes {@code sites.csv}, which gives the learner and the model file of each client. */
  public void writeClients(List<String> clients) {
    StringBuilder csv = new StringBuilder("site,learner,model\n");
    for (int learner = 0; learner < clients.size(); learner++) {
      csv.append(CsvText.of(clients.get(learner), ',')).append(',').append(learner);
      csv.append(",models/").append(model(learner).getFileName()).append('\n');
    }
    write(root.resolve("sites.csv"), csv.toString());
  }

  /**
   * Writes {@link #links}, {@link #linksColumns} and {@link #shares}.
   *
   * @param clients each learner's client; empty if the data have no clients
   */
  public void writeStaleness(StalenessDetail detail, List<String> clients) {
    write(links(), LinkFiles.links(detail.links(), clients));
    write(linksColumns(), LinkFiles.linksDictionary(detail.links(), clients));
    write(shares(), LinkFiles.shares(detail));
  }

  /** Reads the metrics rows written so far. */
  public List<MetricsRow> readMetrics() {
    return MetricsCsv.read(metrics());
  }

  /** Writes {@link #summary}. */
  public void writeSummary(RunSummary summary) {
    write(summary(), SummaryJson.write(summary));
  }

  /**
   * Reads {@link #summary}.
   *
   * @throws IllegalArgumentException if it is not a valid summary; the message names the file
   */
  public RunSummary readSummary() {
    try {
      return SummaryJson.read(Files.readString(summary()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(summary() + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + summary() + ": " + IoErrors.reason(e), e);
    }
  }

  /**
   * Writes a model as {@link NpyFile}.
   *
   * @param file such as {@link #model()}
   */
  public void writeModel(Path file, FloatBuffer parameters) {
    inPlace(
        file,
        unfinished -> {
          NpyFile.write(unfinished, parameters);
          // The contents must be on disk before the rename makes the file visible.
          try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            channel.force(true);
          }
        });
  }

  /**
   * Writes {@link #model(int)} atomically, but does not force it to disk: that takes about 10 ms
   * per file, and a run may have 100,000 learners.
   */
  public void writeLearner(int learner, float[] parameters) {
    FloatBuffer values = FloatBuffer.wrap(parameters);
    inPlace(model(learner), unfinished -> NpyFile.write(unfinished, values));
  }

  /**
   * Concatenates the pipeline stages saved by {@code stages} consecutive learners into one model.
   * The result replaces the file of learner {@code first}, and the other files are deleted.
   */
  public void joinStages(int first, int stages) {
    List<Path> parts = IntStream.range(first, first + stages).mapToObj(this::model).toList();
    inPlace(model(first), unfinished -> NpyFile.join(unfinished, parts));
    for (Path part : parts.subList(1, stages)) {
      IoErrors.run("cannot delete " + part, () -> Files.delete(part));
    }
  }

  /** Writes a model from an array; see {@link #writeModel(Path, FloatBuffer)}. */
  public void writeModel(Path file, float[] parameters) {
    writeModel(file, FloatBuffer.wrap(parameters));
  }

  /** Writes text atomically, as UTF-8. */
  public void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes bytes atomically. */
  public void write(Path file, byte[] bytes) {
    inPlace(file, unfinished -> Platform.writeDurably(unfinished, ByteBuffer.wrap(bytes)));
  }

  /** Writes a plot atomically. Unlike the numbers that it shows, it does not wait for the disk. */
  public void writePlot(String name, String extension, byte[] bytes) {
    inPlace(plot(name, extension), unfinished -> Files.write(unfinished, bytes));
  }

  private void inPlace(Path file, IOConsumer<Path> contents) {
    if (!file.startsWith(root)) {
      throw new IllegalArgumentException(file + " is outside the run directory " + root);
    }
    Path name = Objects.requireNonNull(file.getFileName(), "file name");
    Path unfinished = file.resolveSibling("." + name + ".tmp");
    try {
      Files.createDirectories(unfinished.toAbsolutePath().getParent());
      contents.accept(unfinished);
      Platform.current().replace(unfinished, file);
    } catch (IOException e) {
      // On a full disk, the fragment takes room that the next file needs.
      IoUtil.delete(unfinished.toFile(), true);
      throw new UncheckedIOException("cannot write " + file + ": " + IoErrors.reason(e), e);
    }
  }

  /**
   * Checks that a new run could take the directory.
   *
   * @throws IllegalArgumentException if it is a file, or is not empty
   */
  public static void requireFresh(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    if (!Files.isDirectory(directory)) {
      throw new IllegalArgumentException(
          directory + " is a file, the run needs a directory of its own");
    }
    try (Stream<Path> entries = Files.list(directory)) {
      Path leftBehind = new RunDirectory(directory).lock();
      Path first =
          entries.filter(entry -> !entry.equals(leftBehind)).sorted().findFirst().orElse(null);
      if (first != null) {
        throw new IllegalArgumentException(
            "run directory %s is not empty (it holds %s): name a new one"
                .formatted(directory, first.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + directory + ": " + IoErrors.reason(e), e);
    }
  }
}
