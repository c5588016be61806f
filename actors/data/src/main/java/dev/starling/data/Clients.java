package dev.starling.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The client, such as a hospital or a user, that each training and test sample comes from. Only
 * clients with training samples are listed. Immutable.
 */
public final class Clients {

  /** The value for data whose samples have no clients. */
  public static final Clients NONE = new Clients(List.of(), List.of(), List.of());

  private final List<String> names;
  private final int[][] trainRows;
  private final int[][] testRows;

  private Clients(List<String> names, List<String> ofTrain, List<String> ofTest) {
    this.names = names;
    trainRows = rowsByClient(names, ofTrain);
    testRows = rowsByClient(names, ofTest);
  }

  /**
   * Returns the clients in alphabetical order, or in numerical order if all names are integers.
   *
   * @param ofTrain the client of each training sample
   * @param ofTest the client of each test sample; empty if unknown
   */
  public static Clients of(List<String> ofTrain, List<String> ofTest) {
    List<String> distinct = ofTrain.stream().distinct().sorted().toList();
    boolean areIntegers = distinct.stream().allMatch(name -> name.matches("-?\\d{1,18}"));
    List<String> names =
        areIntegers
            ? distinct.stream().sorted(Comparator.comparingLong(Long::parseLong)).toList()
            : distinct;
    return new Clients(names, ofTrain, ofTest);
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

  /** Returns a client's rows of the test set in ascending order; possibly none. */
  public int[] testRows(int client) {
    return testRows[client].clone();
  }

  /** Returns a hash of the names and the rows that is the same on every machine. */
  public int fingerprint() {
    return Arrays.deepHashCode(new Object[] {names, trainRows, testRows});
  }
}
