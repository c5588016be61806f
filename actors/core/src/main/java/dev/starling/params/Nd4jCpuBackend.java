package dev.starling.params;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.nio.file.Path;
import java.util.Properties;
import org.bytedeco.javacpp.Loader;
import org.nd4j.linalg.cpu.nativecpu.CpuBackend;

/**
 * ND4J's CPU backend, after selecting the native build that this processor can run. JavaCPP alone
 * loads the AVX2 build whenever its jar is on the class path, which crashes a processor without
 * AVX2. If the selected build is a {@link CompressedLibrary}, the backend decompresses it.
 *
 * <p>ND4J finds this class as a service and calls it before it loads native code, also where a
 * user's code is the first to use ND4J.
 */
public final class Nd4jCpuBackend extends CpuBackend {
  private static final String BINDINGS = "/org/nd4j/linalg/cpu/nativecpu/bindings/";
  private static final String EXTENSION = "platform.extension";
  private static final String AVX2 = "-avx2";

  /** The extension by which ND4J's preset means its generic build. */
  private static final String GENERIC = "-";

  /** Returns the file name of ND4J's library on Linux or Windows, by JavaCPP's platform name. */
  public static String library(String platform) {
    return platform.startsWith("windows") ? "libnd4jcpu.dll" : "libnd4jcpu.so";
  }

  /** Precedes ND4J's own CPU backend, but not a GPU backend. */
  @Override
  public int getPriority() {
    return super.getPriority() + 1;
  }

  @Override
  public boolean isAvailable() {
    // JavaCPP reads this object at each load.
    Properties javacpp = Loader.loadProperties();
    String platform = javacpp.getProperty("platform");
    String extension = platform.equals("linux-x86_64") ? selectExtension(javacpp) : "";
    provide(BINDINGS + platform + extension + "/" + library(platform), javacpp);
    return super.isAvailable();
  }

  /** Returns the suffix of the selected build's directory. The user's own choice wins. */
  private static String selectExtension(Properties javacpp) {
    if (!javacpp.containsKey(EXTENSION) && !hasAvx2()) {
      javacpp.setProperty(EXTENSION, GENERIC);
    }
    return javacpp.getProperty(EXTENSION, AVX2).equals(AVX2) ? AVX2 : "";
  }

  /** If the resource is compressed, decompresses it into JavaCPP's search path. */
  private static void provide(String resource, Properties javacpp) {
    URL compressed = CpuBackend.class.getResource(resource + CompressedLibrary.SUFFIX);
    if (compressed == null) {
      return;
    }
    try {
      Path library = CompressedLibrary.decompress(compressed, Loader.getCacheDir().toPath());
      javacpp.merge(
          "platform.preloadpath",
          library.getParent().toAbsolutePath().toString(),
          (others, own) -> own + File.pathSeparator + others);
    } catch (IOException fault) {
      // ND4J would swallow an exception and go on to its own backend.
      Error error = new UnsatisfiedLinkError("cannot decompress " + compressed + ": " + fault);
      error.initCause(fault);
      throw error;
    }
  }

  /** Asks HotSpot, which reads CPUID; {@code /proc/cpuinfo} shows the host under an emulator. */
  private static boolean hasAvx2() {
    try {
      HotSpotDiagnosticMXBean vm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return vm == null || Integer.parseInt(vm.getVMOption("UseAVX").getValue()) >= 2;
    } catch (IllegalArgumentException | LinkageError otherVm) {
      return true;
    }
  }
}
