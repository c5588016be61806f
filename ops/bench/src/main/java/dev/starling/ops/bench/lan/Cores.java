package dev.starling.ops.bench.lan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cores to which a benchmark may pin its processes. Needs Linux and util-linux.
 *
 * @param ids the kernel's numbers of the cores, which need not start at 0 in a container
 */
record Cores(List<Integer> ids) {
  private static final String KEY = "Cpus_allowed_list:";

  /** Returns the cores of this process, but no more than its CPU quota covers. */
  static Cores allowed() {
    try {
      String status = Files.readString(Path.of("/proc/self/status"));
      String line = status.lines().filter(each -> each.startsWith(KEY)).findFirst().orElseThrow();
      return parse(line.substring(KEY.length()), Runtime.getRuntime().availableProcessors());
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read the CPU affinity: " + fault, fault);
    }
  }

  /** Returns the first {@code limit} cores of a list such as {@code 0-3,8}. */
  static Cores parse(String list, int limit) {
    IntStream ids = Arrays.stream(list.strip().split(",", -1)).flatMapToInt(Cores::range);
    return new Cores(ids.limit(limit).boxed().toList());
  }

  private static IntStream range(String text) {
    int[] ends = Arrays.stream(text.split("-", -1)).mapToInt(Integer::parseInt).toArray();
    return IntStream.rangeClosed(ends[0], ends[ends.length - 1]);
  }

  /** Returns the words that precede a command to run it on the cores with these indices. */
  List<String> pin(int... indices) {
    List<String> chosen = Arrays.stream(indices).mapToObj(i -> ids.get(i).toString()).toList();
    return List.of("taskset", "-c", String.join(",", chosen));
  }
}
