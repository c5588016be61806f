package dev.starling.ops.bench;

import dev.starling.params.OpenBlas;
import dev.starling.platform.SystemFiles;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.SystemUtils;

/**
 * The environment in which the benchmarks ran.
 *
 * @param processor processor count and model
 * @param system operating system
 * @param java Java version and vendor
 * @param kernels name of the OpenBLAS kernels in use
 * @param commit Git commit of the source tree that the program runs from; {@code unknown} outside
 *     one
 */
record BenchEnvironment(
    String processor, String system, String java, String kernels, String commit) {
  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
  private static final String UNKNOWN = "unknown";

  static BenchEnvironment here() {
    return new BenchEnvironment(
        Runtime.getRuntime().availableProcessors()
            + " × "
            + SystemFiles.field(CPU_INFO, "model name").orElse(UNKNOWN),
        String.join(" ", SystemUtils.OS_NAME, SystemUtils.OS_VERSION, SystemUtils.OS_ARCH),
        SystemUtils.JAVA_VERSION + " (" + SystemUtils.JAVA_VENDOR + ")",
        OpenBlas.kernels(),
        commitOfTree());
  }

  List<String> lines() {
    return List.of(
        "machine   " + processor,
        "system    " + system,
        "java      " + java,
        "blas      OpenBLAS, kernels " + kernels,
        "commit    " + commit);
  }

  private static String commitOfTree() {
    return tree()
        .flatMap(folder ->
            SystemFiles.answer(
                "git", "-C", folder.toString(), "describe", "--always", "--dirty", "--abbrev=12"))
        .orElse(UNKNOWN);
  }

  private static Optional<Path> tree() {
    try {
      Path code =
          Path.of(
              BenchEnvironment.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Optional.ofNullable(code.getParent());
    } catch (URISyntaxException | SecurityException noFile) {
      return Optional.empty();
    }
  }
}
