package dev.starling.site;

import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteTables;
import dev.starling.federation.SiteResults;
import dev.starling.policy.AuditLog;
import dev.starling.privacy.LedgerStore;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.saved.ModelDescription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.EpochClock;
import org.apache.commons.math3.distribution.NormalDistribution;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A site's disk in memory. It outlives the site's process, and can be full. */
final class MemoryDisk implements SiteDisk {
  static final String SCHEMA =
      """
      {"format": 2,
       "features": [{"name": "age", "range": [30, 70]}, {"name": "dose", "range": [0, 6]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;
  static final int ROWS = 40;

  private static final JsonMapper JSON = new JsonMapper();

  final List<JsonNode> auditEntries = new ArrayList<>();
  final Map<String, float[]> models = new HashMap<>();

  /** The number of causes for which writes fail now. */
  int blockers;

  boolean areModelsUnreadable;
  boolean cannotDraw;

  /** The content of the latest {@code report.html}; null before the first. */
  SiteResults page;

  /** The steps of DP-SGD in the ledger's lines, summed without the ledger's own code. */
  long chargedSteps;

  private final Path tables;
  private final EpochClock clock;
  private final Map<String, byte[]> files = new HashMap<>();
  private final List<String> ledgerLines = new ArrayList<>();
  private AuditLog audit;

  /**
   * @param tables a directory that {@link #writeTables} has filled
   */
  MemoryDisk(Path tables, EpochClock clock) {
    this.tables = tables;
    this.clock = clock;
    reopen();
  }

  static void writeTables(Path directory) throws IOException {
    StringBuilder table = new StringBuilder("age,dose,ill\n");
    for (int row = 0; row < ROWS; row++) {
      table.append(30 + row).append(',').append(row % 7).append(row < 20 ? ",no\n" : ",yes\n");
    }
    Files.writeString(directory.resolve("train.csv"), table);
    Files.writeString(directory.resolve("test.csv"), table);
  }

  /**
   * Writes tables of {@link #SCHEMA} with so many rows each, in which the risk rises with the age.
   *
   * @param isReversed whether the risk falls instead
   */
  static Path writeNoisyTables(Path directory, int rows, boolean isReversed, Random random) {
    try {
      Files.createDirectories(directory);
      for (String file : List.of("train.csv", "test.csv")) {
        StringBuilder table = new StringBuilder("age,dose,ill\n");
        for (int row = 0; row < rows; row++) {
          double age = random.nextDouble(30, 70);
          boolean isIll = (age + 8 * random.nextGaussian() > 50) != isReversed;
          table
              .append(age)
              .append(',')
              .append(random.nextInt(7))
              .append(isIll ? ",yes\n" : ",no\n");
        }
        Files.writeString(directory.resolve(file), table);
      }
      return directory;
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Returns the probability of being ill in the noisy tables that are not reversed. */
  static double riskAt(double age) {
    return new NormalDistribution(50, 8).cumulativeProbability(age);
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException malformed) {
      throw new AssertionError(json, malformed);
    }
  }

  /** Reads the audit log back, as a new process does. */
  void reopen() {
    audit =
        new AuditLog(
            auditEntries.stream().map(JsonNode::toString).toList(),
            line -> {
              requireSpace();
              auditEntries.add(parse(line));
            },
            clock);
  }

  /** Returns the audit entries in which a key has that value. */
  List<JsonNode> audited(String key, String value) {
    return auditEntries.stream().filter(entry -> entry.path(key).asString().equals(value)).toList();
  }

  private void requireSpace() {
    if (blockers > 0) {
      throw new UncheckedIOException("cannot write", new IOException("No space left on device"));
    }
  }

  @Override
  public AuditLog audit() {
    return audit;
  }

  @Override
  public PrivacyLedger ledger() {
    return new PrivacyLedger(
        new LedgerStore() {
          @Override
          public List<String> lines() {
            return List.copyOf(ledgerLines);
          }

          @Override
          public void append(Function<List<String>, Optional<String>> next) {
            next.apply(lines()).ifPresent(MemoryDisk.this::charge);
          }
        },
        clock);
  }

  private void charge(String line) {
    requireSpace();
    ledgerLines.add(line);
    JsonNode entry = parse(line);
    chargedSteps += entry.has("rows") ? 0 : entry.path("steps").asLong();
  }

  @Override
  public SiteTables tables() {
    return SiteTables.in(tables, SiteMapping.NONE);
  }

  @Override
  public Optional<AgreedSchema> schema() {
    return text(SiteRules.SCHEMA_FILE).map(SchemaJson::read);
  }

  Optional<String> text(String file) {
    return read(file).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  @Override
  public Optional<byte[]> read(String file) {
    return Optional.ofNullable(files.get(file));
  }

  @Override
  public void write(String file, byte[] content) {
    requireSpace();
    files.put(file, content);
  }

  @Override
  public void writeModel(String file, float[] theta) {
    requireSpace();
    models.put(file, theta.clone());
  }

  @Override
  public void writeModelDirectory(String directory, ModelDescription model, float[] theta) {
    requireSpace();
    models.put(directory, theta.clone());
    models.put(directory + "/model.npy", theta.clone());
  }

  @Override
  public void exportModel(String directory, ModelDescription model) {
    // The formats for other programs belong to higher modules.
  }

  @Override
  public void writePage(String file, SiteResults results) {
    if (cannotDraw) {
      throw new InternalError("no fonts");
    }
    write(file, new byte[0]);
    page = results;
  }

  @Override
  public Optional<float[]> readModel(String file) {
    if (areModelsUnreadable) {
      throw new UncheckedIOException("cannot read " + file, new IOException("Input/output error"));
    }
    return Optional.ofNullable(models.get(file));
  }

  /** Changes a file behind the site's back, even if the disk is full. */
  void edit(String file, UnaryOperator<String> change) {
    text(file)
        .ifPresent(text -> files.put(file, change.apply(text).getBytes(StandardCharsets.UTF_8)));
  }
}
