package dev.starling.data.schema;

import dev.starling.data.preprocessing.Moments;
import dev.starling.data.table.survey.ColumnSummary;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The statistics of one column over all sites that have released it with the same type.
 *
 * @param count the number of values that are not missing
 * @param mean over the sites that have released their moments; NaN if none has
 * @param deviation the standard deviation of the same values; NaN if the mean is
 * @param categories the released counts, summed; a site releases no rare category
 */
public record PooledColumn(
    String name,
    ColumnStatistics.ColumnType type,
    boolean isTarget,
    int sites,
    long count,
    long missing,
    double mean,
    double deviation,
    SortedMap<String, Long> categories) {
  /** Returns the features in the order in which they first occur, and then the target. */
  public static List<PooledColumn> of(Collection<SiteStatistics> sites) {
    return Stream.concat(
            pooled(sites.stream().flatMap(site -> site.features().stream()), false),
            pooled(sites.stream().map(SiteStatistics::target), true))
        .toList();
  }

  private static Stream<PooledColumn> pooled(Stream<ColumnStatistics> columns, boolean isTarget) {
    return columns
        .collect(
            Collectors.groupingBy(
                column -> List.of(column.name(), column.type()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(parts -> merged(parts, isTarget));
  }

  private static PooledColumn merged(List<ColumnStatistics> parts, boolean isTarget) {
    ColumnSummary all = ColumnSummary.merged(parts.stream().map(ColumnStatistics::summary));
    Moments moments = all.moments();
    return new PooledColumn(
        parts.get(0).name(),
        parts.get(0).type(),
        isTarget,
        parts.size(),
        all.count(),
        all.missing(),
        moments.count() == 0 ? Double.NaN : moments.mean(),
        Math.sqrt(moments.squaredDeviations() / moments.count()),
        all.categories().counts());
  }
}
