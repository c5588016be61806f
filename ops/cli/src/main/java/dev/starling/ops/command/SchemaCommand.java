package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.data.ColumnList;
import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.NearestName;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaDraft;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SchemaMerge;
import dev.starling.data.schema.SiteColumns;
import dev.starling.data.schema.SiteData;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.data.schema.SiteTables;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.text.TextCell;
import dev.starling.keys.Keys;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.SiteSelectionOptions;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.sites.SiteSelection;
import dev.starling.ops.sites.SitesOutput;
import dev.starling.ops.sites.SitesQueries;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.policy.SitePolicy;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling schema}: proposes a schema for a table, or checks a table against one. */
@Command(
    name = "schema",
    header = "Writes a schema for sites to agree on, or checks a table against one.",
    description = {
      "",
      "A schema names the columns, their categories and their ranges, so that sites encode their"
          + " tables alike without sharing rows. The proposed schema has no rare category and no"
          + " extreme value. Edit it, and pass it to 'starling train --schema'. Only with --sites"
          + " does this command use the network.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling schema train.csv --target disease --out schema.json",
      "  starling schema my-site --check schema.json",
      "  starling schema --cluster 10.0.0.1 --sites --target disease --tls alice"
    })
public final class SchemaCommand extends BaseCommand implements Runnable {

  @Parameters(
      paramLabel = "FILE|DIR",
      arity = "0..1",
      description =
          "A table with a header, or a site's directory, whose train.csv is read under its"
              + " site.conf.")
  private Path place;

  @Option(
      names = "--target",
      paramLabel = "COLUMN",
      description = "Name of the target column. Default: the last column.")
  private String target;

  @Option(
      names = "--without",
      paramLabel = "COLUMN",
      split = ",",
      description = "Names of columns to leave out.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--categorical",
      paramLabel = "COLUMN",
      split = ",",
      description = "Names of columns that are categorical although they hold numbers.")
  private List<String> categorical = new ArrayList<>();

  @Option(
      names = "--task",
      paramLabel = "TASK",
      description = "classification or regression. Default: inferred from the target.")
  private String task;

  @Option(
      names = "--min-rows",
      paramLabel = "K",
      description =
          "Least number of rows behind a listed category and each end of a range. Default: 5, or"
              + " the site's min-count.")
  private Integer minRows;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "A new file for the schema. Default: standard output.")
  private Path out;

  @Option(
      names = "--check",
      paramLabel = "SCHEMA",
      description =
          "Reads the table, and a site's test.csv, under this schema or model.json, and prints the"
              + " warnings that a run would get.")
  private Path check;

  @Option(
      names = "--sites",
      description =
          "Prints the merged statistics of the training tables of the sites at --cluster. With --out,"
              + " also writes the schema that a run would merge from them. Needs --target.")
  private boolean isAtSites;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "With --sites: json prints the statistics as one JSON object.",
      defaultValue = "text")
  private OutputFormat format;

  @Mixin private ClusterOption cluster;
  @Mixin private SiteSelectionOptions selection;

  @Override
  public void run() {
    requireValidOptions();
    if (isAtSites) {
      mergeAtSites();
      return;
    }
    SiteSelectionOptions.refuse(spec, "needs --sites", ClusterOption.NAMES);
    SiteSelectionOptions.refuse(spec, "needs --sites", List.of("--format"));
    selection.requireUnused();
    Check.argument(
        place != null, "name a table or a site's directory, or use --cluster HOST --sites");
    boolean isSite =
        Files.isDirectory(place)
            && (Files.exists(SiteTables.in(place, SiteMapping.of(Map.of())).trainFile())
                || !PartFolder.of(place).isTable());
    SitePolicy policy = isSite ? SitePolicy.read(place) : SitePolicy.DEFAULT;
    SiteMapping mapping = SiteMapping.of(policy.mapping().root().unwrapped());
    SiteTables tables =
        isSite ? SiteTables.in(place, mapping) : new SiteTables(place, Optional.empty(), mapping);
    if (check == null) {
      propose(tables, policy, isSite ? policy::lists : name -> true);
    } else {
      check(tables, SchemaJson.read(check));
    }
  }

  private void mergeAtSites() {
    SiteSelectionOptions.refuse(
        spec,
        "cannot be combined with --sites: each site applies its own policy",
        List.of("--check", "--min-rows"));
    Check.argument(
        place == null && target != null, "--sites needs --target COLUMN, and no file or directory");
    SiteSelection selected = selection.selection();
    Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                Keys.TARGET.name(), target,
                Keys.WITHOUT.name(), String.join(",", without),
                Keys.CATEGORICAL.name(), String.join(",", categorical)));
    settings.values().removeIf(String::isEmpty);
    try (KnownSites sites = cluster.sites()) {
      SitesOutput output = new SitesOutput(console, format == OutputFormat.JSON, false);
      Map<String, SiteStatistics> bySite =
          new SitesQueries(sites, selected, output).statistics(settings);
      if (out != null) {
        SchemaMerge.Result merged = SchemaMerge.merge(bySite, task == null ? "" : task);
        merged
            .warnings()
            .forEach((site, texts) ->
                texts.forEach(text -> note("warning: site " + site + ": " + text)));
        write(SchemaJson.write(merged.schema()));
      }
    }
  }

  private void requireValidOptions() {
    if (out != null && Files.exists(out)) {
      throw new IllegalArgumentException(
          "--out " + out + " exists, and may hold edits: remove it or name another file");
    }
    if (out != null && !Files.isWritable(out.toAbsolutePath().getParent())) {
      throw new IllegalArgumentException(
          "--out " + out + " cannot be written: its directory is missing or read-only");
    }
    boolean proposes =
        Stream.of(target, task, minRows, out).anyMatch(option -> option != null)
            || !without.isEmpty()
            || !categorical.isEmpty();
    if (check != null && proposes) {
      throw new IllegalArgumentException(
          "--check takes the columns and the target from the schema: remove the other options");
    }
    if (minRows != null && minRows < 1) {
      throw new IllegalArgumentException("--min-rows must be at least 1, was " + minRows);
    }
    if (task != null && !Set.of("classification", "regression").contains(task)) {
      throw new IllegalArgumentException(
          "--task must be classification or regression, was '" + task + "'");
    }
  }

  private void propose(SiteTables tables, SitePolicy policy, Predicate<String> isListed) {
    List<String> names = tables.columns();
    without = ColumnList.resolve(ColumnList.parse(String.join(",", without)), names);
    categorical = ColumnList.resolve(ColumnList.parse(String.join(",", categorical)), names);
    for (String name : Stream.concat(without.stream(), categorical.stream()).toList()) {
      if (!names.contains(name)) {
        throw new DataException(
            "%s has no column '%s'%s; the nearest names are %s"
                .formatted(
                    tables.trainFile(),
                    name,
                    NearestName.question(name, names),
                    NearestName.listed(name, names)));
      }
    }
    SchemaDraft draft =
        SchemaDraft.of(
            tables.trainFile(),
            tables.mapping(),
            target != null ? target : defaultTarget(names),
            new SiteColumns(
                name -> !without.contains(name) && policy.allowsColumn(name),
                isListed,
                "",
                minRows == null ? policy.minCount() : minRows),
            Set.copyOf(categorical),
            task == null ? "" : task);
    draft.notes().forEach(this::note);
    write(SchemaJson.write(draft.schema()));
  }

  private String defaultTarget(List<String> names) {
    String last =
        names.stream().filter(name -> !without.contains(name)).reduce("", (one, next) -> next);
    note("column '%s' is the target (choose another with --target)".formatted(last));
    return last;
  }

  private void write(String json) {
    if (out == null) {
      console.print(json);
      return;
    }
    try {
      Files.writeString(out, json, StandardOpenOption.CREATE_NEW);
    } catch (IOException error) {
      throw new IllegalArgumentException(
          "--out " + out + " cannot be written: " + IoErrors.reason(error), error);
    }
    note("wrote %s; check its ranges and categories before you share it".formatted(out));
  }

  private void check(SiteTables tables, AgreedSchema schema) {
    SiteData data = tables.read(schema);
    data.notes().forEach(this::note);
    data.warnings().forEach(line -> console.println("warning: " + TextCell.plain(line)));
    console.println(
        "%s can be read under %s: %,d training rows, %,d test rows, %s"
            .formatted(
                place,
                check,
                data.train().size(),
                data.test().map(DataSet::size).orElse(0),
                switch (data.warnings().size()) {
                  case 0 -> "no warning";
                  case 1 -> "1 warning";
                  default -> data.warnings().size() + " warnings";
                }));
  }

  private void note(String line) {
    console.note(TextCell.plain(line));
  }
}
