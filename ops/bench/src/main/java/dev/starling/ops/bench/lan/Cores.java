package dev.starling.ops.bench.lan;

import dev.starling.platform.SystemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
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

  /** Returns the cores of this process, but no more than its CPU quota covers. */
  static Cores allowed() {
    String list =
        SystemFiles.field(Path.of("/proc/self/status"), "Cpus_allowed_list")
            .orElseThrow(
                () -> new UncheckedIOException("cannot read the CPU affinity", new IOException()));
    return parse(list, Runtime.getRuntime().availableProcessors());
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
