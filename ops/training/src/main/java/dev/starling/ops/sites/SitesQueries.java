package dev.starling.ops.sites;

import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.PooledColumn;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Keys;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.text.FactTable;
import dev.starling.ops.text.SiteScores;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.SavedModel;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks sites for scores or statistics, without a run. A site that refuses is left out with a
 * warning, unless the user has named it. Blocks. Not thread-safe.
 *
 * <p>A site with a privacy budget refuses statistics, and evaluates only if {@code privacy.public}
 * lists {@code scores}.
 */
public record SitesQueries(KnownSites known, SiteSelection selection, SitesOutput output) {
  private static final int MAX_SHOWN_CATEGORIES = 6;

  /**
   * Prints a saved model's scores on each site's test rows.
   *
   * @throws RunFailedException if too few sites answer
   */
  public void evaluate(SavedModel model) {
    SiteGroup sites =
        new SiteGroup(known, selection, false, "the model cannot be evaluated", output);
    ModelDescription description = model.description();
    SiteRequest request =
        SiteRequest.of(
                RunId.next("evaluate"),
                Map.of(Keys.MODEL.name(), description.model()),
                sites.participants())
            .declaring(SchemaJson.write(AgreedSchema.of(description.data())))
            .withEmbeddings(ModelJson.writeEmbeddings(description.embeddings()))
            .startingFrom(model.theta());
    // Model and schema stem from other sites' rows, so each goes only to sites that allow what they
    // have seen.
    sites.askAll(new Question.Evaluate(request.outline().withSchema("")), Answer.Done.class);
    sites.askAll(new Question.Evaluate(request.outline()), Answer.Done.class);
    SortedMap<String, SiteReportJson.Entry> entries = new TreeMap<>();
    sites
        .askAll(new Question.Evaluate(request), Answer.Scores.class)
        .forEach((site, scores) -> {
          scores.warnings().forEach(warning -> output.warn("site " + site + ": " + warning));
          entries.put(
              site, new SiteReportJson.Entry(site, Optional.of(scores.report()), SiteFault.NONE));
        });
    List<SiteReport> reports =
        entries.values().stream().flatMap(entry -> entry.report().stream()).toList();
    sites
        .leftOut()
        .forEach((site, fault) ->
            entries.put(site, new SiteReportJson.Entry(site, Optional.empty(), fault)));
    output
        .console()
        .print(
            output.isJson()
                ? SiteReportJson.ofRun(
                    request.runId(),
                    List.of(),
                    SiteReportJson.Provenance.NONE,
                    List.copyOf(entries.values()),
                    "",
                    output.warnings())
                : SiteScores.ofEvaluation(reports, description.data().target()));
  }

  /**
   * Prints the statistics of the sites' training tables, merged over the sites.
   *
   * @param settings the keys of the section {@code data} that select the columns
   * @return each site's statistics, by name
   * @throws RunFailedException if too few sites answer
   */
  public SortedMap<String, SiteStatistics> statistics(Map<String, String> settings) {
    SiteGroup sites = new SiteGroup(known, selection, false, "there are no statistics", output);
    SiteRequest request = SiteRequest.of(RunId.next("statistics"), settings, sites.participants());
    SortedMap<String, SiteStatistics> bySite = new TreeMap<>();
    sites
        .askAll(new Question.GetStatistics(request), Answer.Holdings.class)
        .forEach((site, held) -> bySite.put(site, SiteStatistics.fromJson(held.statistics())));
    bySite.forEach(
        (site, own) -> own.warnings().forEach(line -> output.warn("site " + site + ": " + line)));
    List<PooledColumn> columns = PooledColumn.of(bySite.values());
    output.console().print(output.isJson() ? json(bySite, columns) : table(bySite, columns));
    return bySite;
  }

  private static String table(Map<String, SiteStatistics> bySite, List<PooledColumn> columns) {
    String rows =
        bySite.entrySet().stream()
            .map(site -> site.getKey() + " " + site.getValue().rows())
            .collect(Collectors.joining(", "));
    return new FactTable<>(columns)
        .words("column", PooledColumn::name)
        .words("type", column -> type(column) + (column.isTarget() ? " target" : ""))
        .counts("sites", PooledColumn::sites)
        .counts("values", PooledColumn::count)
        .counts("missing", PooledColumn::missing)
        .figures("mean", column -> number(column.mean()))
        .figures("deviation", column -> number(column.deviation()))
        .words("categories", SitesQueries::categories)
        .note("training rows: " + rows)
        .text();
  }

  private static String categories(PooledColumn column) {
    String more = column.categories().size() > MAX_SHOWN_CATEGORIES ? ", …" : "";
    return column.categories().entrySet().stream()
        .limit(MAX_SHOWN_CATEGORIES)
        .map(category -> category.getKey() + " " + category.getValue())
        .collect(Collectors.joining(", ", "", more));
  }

  private static String type(PooledColumn column) {
    return column.type().name().toLowerCase(Locale.ROOT);
  }

  private static String number(double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%.4g", value) : null;
  }

  private String json(Map<String, SiteStatistics> bySite, List<PooledColumn> columns) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ObjectNode rows = json.putObject("rows");
    bySite.forEach((site, statistics) -> rows.put(site, statistics.rows()));
    ArrayNode array = json.putArray("columns");
    for (PooledColumn column : columns) {
      ObjectNode entry = array.addObject().put("name", column.name()).put("type", type(column));
      entry.put("target", column.isTarget()).put("sites", column.sites());
      entry.put("count", column.count()).put("missing", column.missing());
      if (Double.isFinite(column.mean())) {
        entry.put("mean", column.mean()).put("deviation", column.deviation());
      }
      ObjectNode categories = entry.putObject("categories");
      column.categories().forEach(categories::put);
    }
    output.warnings().forEach(json.putArray("warnings")::add);
    return json.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
  }
}
