package dev.starling.data;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The client, such as a hospital or a user, that each sample comes from. Only clients with training
 * samples are listed. Immutable.
 */
public final class Clients {

  /** The value for data whose samples have no clients. */
  public static final Clients NONE = new Clients(List.of(), List.of(), List.of(), List.of());

  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern NUMBER =
      Pattern.compile("%1$s|%2$s=%1$s(/%2$s=%1$s)*".formatted("-?\\d+(\\.\\d+)?", "[^=/]+"));

  private final List<String> names;
  private final int[][] trainRows;
  private final int[][] validationRows;
  private final int[][] testRows;

  private Clients(
      List<String> names, List<String> ofTrain, List<String> ofValidation, List<String> ofTest) {
    validationRows = rowsByClient(names, ofValidation);
    this.names = names;
    trainRows = rowsByClient(names, ofTrain);
    testRows = rowsByClient(names, ofTest);
  }

  /**
   * Returns the clients {@link #inOrder}.
   *
   * @param ofTrain the client of each training sample
   * @param ofValidation the client of each validation sample; empty if unknown
   * @param ofTest likewise
   * @param knowsAllNumbers false for a stored run, in which only integers count as numbers
   */
  public static Clients of(
      List<String> ofTrain,
      List<String> ofValidation,
      List<String> ofTest,
      boolean knowsAllNumbers) {
    return new Clients(
        inOrder(ofTrain, knowsAllNumbers ? NUMBER : INTEGER), ofTrain, ofValidation, ofTest);
  }

  /**
   * Returns the distinct names in numerical order if all are numbers, and otherwise in alphabetical
   * order. A number may have a fraction, or be the value of a folder such as {@code client=7}.
   */
  public static List<String> inOrder(Collection<String> names) {
    return inOrder(names, NUMBER);
  }

  private static List<String> inOrder(Collection<String> names, Pattern number) {
    List<String> distinct = names.stream().distinct().sorted().toList();
    return distinct.stream().allMatch(number.asMatchPredicate())
        ? distinct.stream().sorted(Comparator.comparing(Clients::numbers, Arrays::compare)).toList()
        : distinct;
  }

  private static BigDecimal[] numbers(String name) {
    return Arrays.stream(name.split("/"))
        .map(level -> new BigDecimal(level.substring(level.indexOf('=') + 1)))
        .toArray(BigDecimal[]::new);
  }

  private static int[][] rowsByClient(List<String> names, List<String> ofRows) {
    Map<String, List<Integer>> rows = new HashMap<>();
    for (int row = 0; row < ofRows.size(); row++) {
      rows.computeIfAbsent(ofRows.get(row), name -> new ArrayList<>()).add(row);
    }
    return names.stream()
        .map(name -> rows.getOrDefault(name, List.of()).stream().mapToInt(row -> row).toArray())
        .toArray(int[][]::new);
  }

  /** Returns the names; a client's position in this list is the id of its learner. */
  public List<String> names() {
    return names;
  }

  /** Returns a client's rows of the training set in ascending order; at least one. */
  public int[] trainRows(int client) {
    return trainRows[client].clone();
  }

  /** Returns a client's rows of the validation set in ascending order; possibly none. */
  public int[] validationRows(int client) {
    return validationRows[client].clone();
  }

  /** Returns a client's rows of the test set in ascending order; possibly none. */
  public int[] testRows(int client) {
    return testRows[client].clone();
  }

  /** Returns a hash of the names and the rows that is the same on every machine. */
  public int fingerprint() {
    return Arrays.deepHashCode(new Object[] {names, trainRows, testRows});
  }
}
