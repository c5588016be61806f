package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DateOrder;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.TimeFeatures;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.schema.ColumnStatistics.ColumnType;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a schema from the statistics of sites. A column is a feature if two sites have it, or the
 * only site, and no site withholds it. Its type is that of most sites. Numbers are standardized by
 * the pooled moments, and imputed by the pooled mean. The result does not depend on the order in
 * which sites report.
 */
public final class SchemaMerge {
  /** Means this many deviations apart suggest different units. Kilograms and pounds give 4. */
  private static final double FAR_DEVIATIONS = 3;

  /** Deviations this many times apart suggest different units. */
  private static final double FAR_RATIO = 10;

  private static final Set<String> TASKS = Set.of("", "auto", "classification", "regression");

  private final Map<String, SiteStatistics> sites;
  private final Map<String, List<String>> warnings = new TreeMap<>();
  private final List<String> heavyTailed = new ArrayList<>();

  /**
   * @param warnings by site, for those that have any; they name only classes of the schema, and
   *     columns that several sites released
   * @param heavyTailed the features that seem to have a heavy tail
   */
  public record Result(
      AgreedSchema schema, Map<String, List<String>> warnings, List<String> heavyTailed) {}

  private SchemaMerge(Map<String, SiteStatistics> sites) {
    this.sites = new TreeMap<>(sites);
  }

  /**
   * @param bySite at least one site
   * @param task "classification", "regression", or "auto" or "" to infer it
   * @throws DataException if the sites have no usable feature or target in common
   */
  public static Result merge(Map<String, SiteStatistics> bySite, String task) {
    if (!TASKS.contains(task)) {
      throw new DataException("task must be classification or regression, was '" + task + "'");
    }
    if (bySite.values().stream().map(site -> site.target().name()).distinct().count() != 1) {
      throw refusal("a schema needs the statistics of one site or more, all for one target");
    }
    SchemaMerge merge = new SchemaMerge(bySite);
    Target target = merge.target(task);
    List<FeatureColumn> columns = merge.columns();
    if (columns.isEmpty()) {
      throw refusal(
          "no feature column is usable: sites must use the same names, or map theirs; a category needs enough persons, and a column that may identify them must be listed by name in site.conf");
    }
    return new Result(
        AgreedSchema.of(new DataSchema(columns, target)), merge.warnings, merge.heavyTailed);
  }

  private List<FeatureColumn> columns() {
    Map<String, Map<String, ColumnStatistics>> byColumn = new LinkedHashMap<>();
    sites.forEach((site, statistics) -> {
      for (ColumnStatistics column : statistics.features()) {
        byColumn.computeIfAbsent(column.name(), name -> new TreeMap<>()).put(site, column);
      }
    });
    sites.values().forEach(site -> site.withheld().forEach(byColumn::remove));
    List<FeatureColumn> columns = new ArrayList<>();
    byColumn.forEach((name, bySite) -> {
      if (bySite.size() >= Math.min(2, sites.size())) {
        column(name, ofCommonType(bySite)).ifPresent(columns::add);
      } else {
        warn(
            bySite.keySet().iterator().next(),
            "columns that no other site has are left out; map other names in site.conf");
      }
    });
    return columns;
  }

  /** Returns the sites with the most common type, and warns the others. */
  private Map<String, ColumnStatistics> ofCommonType(Map<String, ColumnStatistics> bySite) {
    ColumnType common =
        Stream.of(ColumnType.values())
            .max(
                Comparator.comparingLong(
                    type -> bySite.values().stream().filter(each -> each.type() == type).count()))
            .orElseThrow();
    Map<String, ColumnStatistics> alike = new TreeMap<>();
    bySite.forEach((site, column) -> {
      if (column.type() == common) {
        alike.put(site, column);
      } else {
        warn(
            site,
            "column '%s' is %s here, but %s at other sites; map its values in site.conf"
                .formatted(column.name(), describe(column.type()), describe(common)));
      }
    });
    return alike;
  }

  private static String describe(ColumnType type) {
    return type == ColumnType.TIME ? "a date" : type.name().toLowerCase(Locale.ROOT);
  }

  private Optional<FeatureColumn> column(String name, Map<String, ColumnStatistics> bySite) {
    ColumnType type = bySite.values().iterator().next().type();
    if (type == ColumnType.CATEGORICAL) {
      return categorical(name, bySite);
    }
    Scale scale = pooled(bySite);
    if (bySite.values().stream().allMatch(column -> column.mean() == null)) {
      warnAll(
          bySite,
          "column '%s' varies in too few rows to be scaled, and has no effect".formatted(name));
    }
    if (HeavyTails.isSuspected(bySite.values())) {
      heavyTailed.add(name);
    }
    TimeFeatures time = type == ColumnType.TIME ? time(bySite.values()) : null;
    List<Scale> scales = SchemaJson.defaultScales(time == null ? 1 : time.size(), null);
    scales.set(0, scale);
    return Optional.of(new FeatureColumn(name, List.of(), scale.mean(), scales, false, time));
  }

  private Optional<FeatureColumn> categorical(String name, Map<String, ColumnStatistics> bySite) {
    List<String> categories = new ArrayList<>(categories(bySite.values()));
    if (categories.isEmpty()) {
      warnAll(
          bySite, "column '%s' has no category with enough rows, and is left out".formatted(name));
      return Optional.empty();
    }
    bySite.keySet().forEach(site -> warnIfCodedDifferently(site, bySite));
    if (bySite.entrySet().stream()
        .anyMatch(each -> each.getValue().missing() >= sites.get(each.getKey()).minRows())) {
      categories.add(FeatureColumn.MISSING);
    }
    return Optional.of(
        new FeatureColumn(name, categories, 0, Collections.nCopies(categories.size(), Scale.NONE)));
  }

  /** A column with one category at a site, such as the site's name, is meant to differ. */
  private void warnIfCodedDifferently(String site, Map<String, ColumnStatistics> bySite) {
    Set<String> others = new HashSet<>();
    bySite.forEach((other, column) ->
        others.addAll(other.equals(site) ? Set.of() : Spellings.of(column).folded()));
    ColumnStatistics own = bySite.get(site);
    long surplus =
        own.categories().entrySet().stream()
            .mapToLong(each ->
                each.getValue() * (others.contains(SchemaCheck.folded(each.getKey())) ? -1 : 1))
            .sum();
    if (own.categories().size() > 1 && !others.isEmpty() && surplus > 0) {
      warn(
          site,
          "column '%s' has mostly categories that no other site has released; if the sites code it differently, map its values in site.conf"
              .formatted(own.name()));
    }
  }

  /**
   * Returns the most frequent categories, sorted. A site that spells a category in another case
   * than most sites contributes none, not even those that only it has released, so that the warning
   * about case goes to that site alone.
   */
  private static List<String> categories(Collection<ColumnStatistics> columns) {
    List<Spellings> all = columns.stream().map(Spellings::of).toList();
    Map<Spellings, Long> conflicts = new HashMap<>();
    all.forEach(own -> conflicts.put(own, all.stream().filter(own::conflictsWith).count()));
    List<Spellings> accepted = new ArrayList<>();
    CategoryIndex rows = new CategoryIndex(Integer.MAX_VALUE);
    for (Spellings own : all.stream().sorted(Comparator.comparing(conflicts::get)).toList()) {
      if (accepted.stream().noneMatch(own::conflictsWith)) {
        accepted.add(own);
        own.rows().forEach(rows::addRows);
      }
    }
    return rows.mostFrequent(0, ColumnStatistics.MAX_CATEGORIES);
  }

  /** One site's categories with their counts, and the same in lower case. */
  private record Spellings(Map<String, Long> rows, Set<String> folded) {
    static Spellings of(ColumnStatistics column) {
      return new Spellings(
          column.categories(),
          column.categories().keySet().stream()
              .map(SchemaCheck::folded)
              .collect(Collectors.toSet()));
    }

    /** A site that itself distinguishes categories by case conflicts with none. */
    boolean conflictsWith(Spellings other) {
      return folded.size() == rows.size()
          && other.folded.size() == other.rows.size()
          && rows.keySet().stream()
              .anyMatch(own ->
                  !other.rows.containsKey(own) && other.folded.contains(SchemaCheck.folded(own)));
    }
  }

  private static TimeFeatures time(Collection<ColumnStatistics> columns) {
    Set<DateOrder> orders =
        columns.stream()
            .map(column -> column.time().order())
            .filter(order -> order != DateOrder.AUTO)
            .collect(Collectors.toSet());
    if (orders.size() > 1) {
      throw refusal("some sites write the day first and others the month; write 2024-01-31");
    }
    return new TimeFeatures(
        orders.stream().findFirst().orElse(DateOrder.AUTO),
        columns.stream()
            .flatMap(column -> column.time().periodsSeconds().stream())
            .distinct()
            .toList());
  }

  /** Returns the scale of all sites' values, and warns the sites that are far from the others. */
  private Scale pooled(Map<String, ColumnStatistics> bySite) {
    Moments all =
        ColumnSummary.merged(bySite.values().stream().map(ColumnStatistics::summary)).moments();
    Map<String, Scale> varying = new TreeMap<>();
    bySite.forEach((site, column) -> {
      Scale own = column.summary().moments().scale();
      if (own.deviation() > 0 && column.type() == ColumnType.NUMERIC) {
        varying.put(site, own);
      }
    });
    varying.forEach((site, own) -> {
      long far = varying.values().stream().filter(other -> areFar(own, other)).count();
      if (2 * far > varying.size() - 1) {
        warn(
            site,
            "column '%s' is far from the other sites' values; if its unit differs, map it in site.conf"
                .formatted(bySite.get(site).name()));
      }
    });
    if (!Double.isFinite(all.squaredDeviations())) {
      throw refusal("the sites' values are too large to be scaled");
    }
    return all.scale();
  }

  /** Compares pairs of sites, because a site in another unit would distort pooled moments. */
  private static boolean areFar(Scale one, Scale other) {
    double deviation = Math.sqrt(one.deviation()) * Math.sqrt(other.deviation());
    double ratio = one.deviation() / other.deviation();
    return Math.abs(one.mean() - other.mean()) > FAR_DEVIATIONS * deviation
        || Math.max(ratio, 1 / ratio) > FAR_RATIO
        || (hasTwoCodes(one)
            && hasTwoCodes(other)
            && Math.floor(one.mean()) != Math.floor(other.mean()));
  }

  /** Only two successive integers, such as 0 and 1 or 1 and 2, have the variance p · (1 − p). */
  private static boolean hasTwoCodes(Scale scale) {
    double share = scale.mean() - Math.floor(scale.mean());
    return Math.abs(scale.deviation() * scale.deviation() - share * (1 - share)) < 1e-6;
  }

  private Target target(String task) {
    Map<String, ColumnStatistics> all = new TreeMap<>();
    sites.forEach((site, statistics) -> all.put(site, statistics.target()));
    Map<String, ColumnStatistics> bySite = ofCommonType(all);
    ColumnStatistics first = bySite.values().iterator().next();
    long discreteMajority =
        bySite.values().stream().mapToLong(each -> each.count() * (each.discrete() ? 1 : -1)).sum();
    if (task.equals("regression") || (!task.equals("classification") && discreteMajority <= 0)) {
      Scale scale = pooled(bySite);
      if (scale.deviation() == 0) {
        throw refusal("the target is not numeric, or varies in too few rows, for regression");
      }
      return Target.ofNumber(first.name(), scale);
    }
    List<String> classes = new ArrayList<>(categories(bySite.values()));
    if (classes.size() < 2) {
      throw refusal(
          "fewer than two classes of the target have enough rows to be named, or it has more than %d and is not listed in site.conf; declare them in a schema, or state --task regression"
              .formatted(ColumnValues.MAX_UNLISTED_VALUES));
    }
    if (first.type() == ColumnType.NUMERIC) {
      NumberText numbers = new NumberText(false);
      classes.sort(Comparator.comparingDouble(numbers::of));
    }
    classes.forEach(name -> warnIfAtOneSite(name, bySite));
    return Target.ofClasses(first.name(), classes);
  }

  /** Such a class is often another spelling of one that the other sites have. */
  private void warnIfAtOneSite(String name, Map<String, ColumnStatistics> bySite) {
    List<String> holders =
        bySite.keySet().stream()
            .filter(site -> bySite.get(site).categories().containsKey(name))
            .toList();
    if (holders.size() == 1 && bySite.size() > 1) {
      warn(
          holders.get(0),
          "no other site has released the class '%s' of the target; if the sites spell their classes differently, map them in site.conf"
              .formatted(name));
    }
  }

  private void warnAll(Map<String, ColumnStatistics> bySite, String warning) {
    bySite.keySet().forEach(site -> warn(site, warning));
  }

  private void warn(String site, String warning) {
    List<String> own = warnings.computeIfAbsent(site, name -> new ArrayList<>());
    if (!own.contains(warning)) {
      own.add(warning);
    }
  }

  private static DataException refusal(String reason) {
    return new DataException(reason).sharing(reason);
  }
}
