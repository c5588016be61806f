package dev.starling.data.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Invented tables of clinics whose patients differ by up to one and a half deviations. */
final class Clinics {
  static final int MIN_ROWS = 5;
  static final List<String> HEADER = List.of("age", "smoker", "pain", "pulse", "disease");
  private static final List<String> PAINS = List.of("none", "dull", "sharp");

  private Clinics() {}

  /** Returns the header and {@code rows} rows; the clinic's number is the seed. */
  static List<List<String>> table(int clinic, int rows) {
    Random random = new Random(clinic);
    List<List<String>> table = new ArrayList<>(List.of(new ArrayList<>(HEADER)));
    for (int row = 0; row < rows; row++) {
      table.add(
          new ArrayList<>(
              List.of(
                  Long.toString(Math.round(48 + 4 * clinic + 8 * random.nextGaussian())),
                  random.nextDouble() < 0.25 + 0.15 * clinic ? "1" : "0",
                  PAINS.get(random.nextInt(PAINS.size())),
                  String.format(Locale.ROOT, "%.3f", 150 - 9 * clinic + 22 * random.nextGaussian()),
                  random.nextBoolean() ? "yes" : "no")));
    }
    return table;
  }

  static List<List<String>> change(
      List<List<String>> table, String column, UnaryOperator<String> change) {
    int at = table.get(0).indexOf(column);
    table.stream().skip(1).forEach(row -> row.set(at, change.apply(row.get(at))));
    return table;
  }

  static String months(String years) {
    return Integer.toString(12 * Integer.parseInt(years));
  }

  static String capitalised(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }

  static SiteTables site(Path parent, List<List<String>> table) throws IOException {
    Path directory = Files.createTempDirectory(parent, "site");
    write(directory.resolve("train.csv"), table);
    return SiteTables.in(directory, SiteMapping.NONE);
  }

  static void write(Path file, List<List<String>> table) throws IOException {
    Files.write(file, table.stream().map(row -> String.join(",", row)).toList());
  }

  static SiteStatistics statistics(SiteTables site) {
    return SiteStatistics.fromJson(
        site.statistics("disease", SiteColumns.of(name -> true, MIN_ROWS), Set.of()).toJson());
  }

  static SchemaDraft draft(SiteTables site, String target) {
    return SchemaDraft.of(
        site.trainFile(),
        site.mapping(),
        target,
        SiteColumns.of(name -> true, MIN_ROWS),
        Set.of(),
        "");
  }
}
