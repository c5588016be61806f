package dev.starling.params;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Properties;
import org.bytedeco.javacpp.Loader;
import org.nd4j.linalg.cpu.nativecpu.CpuBackend;

/**
 * ND4J's CPU backend, after selecting the native build that this processor can run. JavaCPP alone
 * loads the AVX2 build whenever its jar is on the class path, which crashes a processor without
 * AVX2.
 *
 * <p>ND4J finds this class as a service and calls it before it loads native code, also where a
 * user's code is the first to use ND4J.
 */
public final class Nd4jCpuBackend extends CpuBackend {
  private static final String EXTENSION = "platform.extension";

  /** The extension by which ND4J's preset means its generic build. */
  private static final String GENERIC = "-";

  /** Precedes ND4J's own CPU backend, but not a GPU backend. */
  @Override
  public int getPriority() {
    return super.getPriority() + 1;
  }

  @Override
  public boolean isAvailable() {
    // JavaCPP reads this object at each load.
    Properties javacpp = Loader.loadProperties();
    // The user's own choice wins.
    if (javacpp.getProperty("platform").equals("linux-x86_64") && !hasAvx2()) {
      javacpp.putIfAbsent(EXTENSION, GENERIC);
    }
    return super.isAvailable();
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
