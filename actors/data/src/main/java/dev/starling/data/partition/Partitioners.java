package dev.starling.data.partition;

import dev.starling.check.Check;
import dev.starling.data.DataSet;
import dev.starling.data.NearestName;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Creates a partitioner from its name, the value of {@code split}.
 *
 * <pre>
 * iid               equal random shares
 * dirichlet:ALPHA   Dirichlet proportions per class: label skew, unequal sizes
 * equal-dirichlet:ALPHA   the same label skew, with equal sizes
 * shards:K          K shards of the label-sorted samples per learner: few classes each
 * sorted            one shard each, in label and learner order: neighbours hold similar labels
 * ranges            one shard each, sorted (stably) by the first feature: neighbours hold
 *                   similar inputs
 * quantity:ALPHA    Dirichlet sizes, random samples: quantity skew
 * copies:Q:SPLIT    SPLIT, and each learner also gets the partitions of the next Q − 1 learners
 * by:COLUMN         one learner per value of a column, the natural partition
 * sites             one learner per file, subfolder or LEAF user of the data source
 * file:PATH         one learner per list of row numbers; see PartitionsFile
 * </pre>
 */
public final class Partitioners {
  private static final List<String> NAMES =
      List.of(
          "iid",
          "dirichlet:ALPHA",
          "equal-dirichlet:ALPHA",
          "shards:K",
          "sorted",
          "ranges",
          "quantity:ALPHA",
          "copies:Q:SPLIT",
          "by:COLUMN",
          "sites",
          "file:PATH");
  private static final List<String> KINDS =
      NAMES.stream().map(name -> name.split(":", 2)[0]).toList();

  private Partitioners() {}

  /** Returns the known names as a user types them; capitals are placeholders. */
  public static List<String> describe() {
    return NAMES;
  }

  /**
   * Parses a partitioner name.
   *
   * @throws IllegalArgumentException if the name is unknown; the message suggests the closest one
   */
  public static Partitioner parse(String spec) {
    int colon = spec.indexOf(':');
    String kind = colon < 0 ? spec : spec.substring(0, colon);
    String argument = colon < 0 ? "" : spec.substring(colon + 1);
    return switch (kind) {
      case "iid" -> new Partitioner(bare(spec, argument), Partitioners::iid);
      case "sorted" -> new Partitioner(bare(spec, argument), new ShardPartitioner(1, false));
      case "ranges" -> new Partitioner(bare(spec, argument), Partitioners::ranges);
      case "dirichlet" -> new Partitioner(spec, new DirichletPartitioner(alpha(spec, argument)));
      case "equal-dirichlet" ->
          new Partitioner(spec, new EqualDirichletPartitioner(alpha(spec, argument)));
      case "quantity" -> new Partitioner(spec, quantitySkew(alpha(spec, argument)));
      case "shards" -> new Partitioner(spec, new ShardPartitioner(shards(spec, argument), true));
      case "copies" -> copies(spec, argument);
      case "sites" -> Partitioner.given(bare(spec, argument));
      case "by", "file" -> {
        if (argument.isBlank()) {
          throw new IllegalArgumentException(
              "split '%s' needs a %s"
                  .formatted(
                      spec,
                      kind.equals("by")
                          ? "column after the colon, such as by:hospital"
                          : "path after the colon, such as file:partitions.json"));
        }
        yield Partitioner.given(spec);
      }
      default ->
          throw new IllegalArgumentException(
              "unknown split '%s'%s; known: %s"
                  .formatted(spec, NearestName.question(kind, KINDS), String.join(", ", NAMES)));
    };
  }

  public static boolean isByClient(String spec) {
    return spec.equals("sites") || !clientColumn(spec).isEmpty();
  }

  /** Returns whether {@code spec} takes the partitions, and so their number, as they are given. */
  public static boolean fixesLearners(String spec) {
    return isByClient(spec) || spec.startsWith(PartitionsFile.PREFIX);
  }

  /** Returns the column of {@code by:COLUMN}; "" for any other split. */
  public static String clientColumn(String spec) {
    return spec.startsWith("by:") ? spec.substring("by:".length()).strip() : "";
  }

  private static int[][] iid(DataSet train, int learners, RandomStream random) {
    return RowOrder.pieces(random.permutation(train.size()), learners);
  }

  private static int[][] ranges(DataSet train, int learners, RandomStream unused) {
    return RowOrder.pieces(RowOrder.byFirstFeature(train), learners);
  }

  private static Partitioner.Strategy quantitySkew(double alpha) {
    return (train, learners, random) ->
        DirichletShares.cut(random.permutation(train.size()), learners, alpha, random);
  }

  private static Partitioner copies(String spec, String argument) {
    String[] countAndSplit = argument.split(":", 2);
    String needed = "a number of copies and another split, such as copies:2:dirichlet:0.1";
    boolean hasSplit = countAndSplit.length == 2 && !fixesLearners(countAndSplit[1]);
    int copies = (int) positive(spec, hasSplit ? countAndSplit[0] : "", Integer::parseInt, needed);
    return parse(countAndSplit[1]).copied(spec, copies);
  }

  private static String bare(String spec, String argument) {
    Check.argument(argument.isEmpty(), "split '%s' takes no argument", spec);
    return spec;
  }

  private static double alpha(String spec, String argument) {
    return positive(
        spec,
        argument,
        Double::parseDouble,
        "a finite number above 0 after the colon, such as 0.1");
  }

  private static int shards(String spec, String argument) {
    return (int)
        positive(
            spec,
            argument,
            Integer::parseInt,
            "an integer of at least 1 after the colon, such as 2");
  }

  private static double positive(
      String spec, String text, ToDoubleFunction<String> parser, String needed) {
    String message = "split '" + spec + "' needs " + needed;
    try {
      double value = parser.applyAsDouble(text);
      if (value > 0 && value < Double.POSITIVE_INFINITY) {
        return value;
      }
    } catch (NumberFormatException error) {
      throw new IllegalArgumentException(message, error);
    }
    throw new IllegalArgumentException(message);
  }
}
