package dev.starling.params;

import java.util.Arrays;
import java.util.Optional;
import org.agrona.UnsafeApi;
import org.bytedeco.javacpp.Loader;
import org.bytedeco.openblas.global.openblas_nolapack;

/**
 * Loads OpenBLAS with chosen kernels and one thread. OpenBLAS reads its {@link KernelSet} from
 * {@value #VARIABLE} once, as it is loaded, so the first choice in a process is final. A value that
 * the user has set always wins. Thread-safe.
 */
public final class OpenBlas {
  public static final String VARIABLE = "OPENBLAS_CORETYPE";

  /** The name of kernels that cannot be identified. */
  public static final String UNKNOWN = "unknown";

  private static final String ARM_KERNELS = "ARMV8";

  /** Null until OpenBLAS is loaded. */
  private static String kernels;

  private OpenBlas() {}

  /** Returns the name of the kernels in use, after loading the fastest if none are loaded. */
  public static synchronized String kernels() {
    return kernels != null ? kernels : load(KernelSet.fastest(Processor.here()));
  }

  /**
   * Loads OpenBLAS unless it is loaded, and returns the name of the kernels in use.
   *
   * @param wanted a set that this processor can run; empty leaves the choice to OpenBLAS
   */
  public static synchronized String load(Optional<KernelSet> wanted) {
    if (kernels == null) {
      boolean isFirst =
          Loader.getLoadedLibraries().keySet().stream()
              .noneMatch(name -> name.contains("openblas"));
      Optional<KernelSet> passed = usersChoice().flatMap(KernelSet::named);
      if (wanted.isPresent()
          && usersChoice().isEmpty()
          && NativeEnvironment.with(VARIABLE, wanted.get().coreName(), OpenBlas::loadLibrary)) {
        passed = wanted.filter(set -> isFirst);
      }
      loadLibrary();
      kernels = nameOfLoaded(passed);
    }
    return kernels;
  }

  /** Returns the value of {@value #VARIABLE} with which the process was started. */
  public static Optional<String> usersChoice() {
    return Optional.ofNullable(System.getenv(VARIABLE)).filter(value -> !value.isEmpty());
  }

  /** Loads OpenBLAS if necessary, and confines it to the calling thread. */
  static void useOneThread() {
    kernels();
    keepOneThread();
  }

  /**
   * Takes back the threads that ND4J gives OpenBLAS when it starts without {@code OMP_NUM_THREADS},
   * which an embedding program may cause at any time. Costs one read of a Java field.
   */
  static void keepOneThread() {
    if (openblas_nolapack.blas_get_num_threads() != 1) {
      openblas_nolapack.blas_set_num_threads(1);
    }
  }

  private static void loadLibrary() {
    Loader.load(openblas_nolapack.class);
  }

  /**
   * Reads OpenBLAS's pointer to its kernel table, as {@code openblas_get_corename} does, for which
   * JavaCPP has no binding. Falls back on {@code passed} where the pointer is not exported.
   */
  private static String nameOfLoaded(Optional<KernelSet> passed) {
    if (Loader.getPlatform().endsWith("arm64")) {
      return ARM_KERNELS;
    }
    long pointer = NativeEnvironment.addressOf("gotoblas");
    Optional<KernelSet> loaded =
        pointer == 0
            ? passed
            : Arrays.stream(KernelSet.values())
                .filter(set ->
                    NativeEnvironment.addressOf("gotoblas_" + set.name())
                        == UnsafeApi.getLong(pointer))
                .findFirst();
    return loaded.map(KernelSet::coreName).orElse(UNKNOWN);
  }
}
