package dev.starling.ops.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.DriverNeeds;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.ops.doctor.MachineFacts.Driver;
import dev.starling.ops.doctor.MachineFacts.Java;
import dev.starling.ops.doctor.MachineFacts.Memory;
import dev.starling.ops.doctor.MachineFacts.Natives;
import dev.starling.ops.doctor.MachineFacts.Processors;
import dev.starling.ops.process.NativeCache;
import dev.starling.params.Kernels;
import dev.starling.params.OpenBlas;
import dev.starling.params.ParameterVector;
import dev.starling.platform.Platform;
import dev.starling.platform.SystemFiles;
import dev.starling.python.PythonException;
import dev.starling.python.PythonWorker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.agrona.concurrent.SystemNanoClock;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Collects this machine's {@link MachineFacts} and changes nothing. Unreadable values are empty.
 */
public final class MachineReader {
  private static final List<String> PACKAGES =
      List.of("jdk.internal.misc", "java.util.zip", "sun.nio.ch");
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");
  private static final Path CONTROL_GROUPS = Path.of("/sys/fs/cgroup");
  private static final Path TIME_SYNCHRONISED = Path.of("/run/systemd/timesync/synchronized");

  private MachineReader() {}

  /**
   * Collects the facts and runs all checks. Takes a second or two, mostly to load native libraries.
   */
  public static List<Finding> examine(PlannedNode wanted) {
    Natives natives = natives();
    if (Platform.current() != Platform.LINUX) {
      Processors processors =
          new Processors(Runtime.getRuntime().availableProcessors(), OptionalDouble.empty());
      return Doctor.examineOneNode(
          Platform.current(), java(), natives, processors, memory(), driver(wanted));
    }
    List<Finding> findings =
        new ArrayList<>(
            Doctor.examine(
                new MachineFacts(
                    java(),
                    natives,
                    new Processors(
                        Runtime.getRuntime().availableProcessors(),
                        ControlGroups.processors(
                            SystemFiles.text(Path.of("/proc/self/cgroup")), CONTROL_GROUPS)),
                    memory(),
                    driver(wanted),
                    NetworkReader.read(wanted),
                    clockSynchronised(),
                    openFiles())));
    if (natives.blasThreads().isPresent()) {
      NodeStrength strength =
          NodeStrength.measure(wanted.bind().orElse("127.0.0.1"), SystemNanoClock.INSTANCE);
      findings.add(Finding.ok("for stages", strength.text()));
    }
    findings.add(python());
    return findings;
  }

  private static Finding python() {
    try (PythonWorker worker = PythonWorker.acquire("environment")) {
      return Finding.ok("python", PythonWorker.interpreter() + " is " + worker.call("versions"));
    } catch (PythonException unfit) {
      return Finding.warning(
          "python",
          unfit.getMessage(),
          "only Python code needs it: pip install torch numpy, or choose another Python with "
              + PythonWorker.VARIABLE);
    }
  }

  private static Java java() {
    Module module = MachineReader.class.getModule();
    List<String> closed =
        PACKAGES.stream().filter(name -> !Object.class.getModule().isOpen(name, module)).toList();
    return new Java(System.getProperty("java.version"), closed);
  }

  private static Natives natives() {
    try (ParameterVector vector = ParameterVector.allocate(1)) {
      // Comes first, since ND4J would load OpenBLAS without a choice of kernels.
      String kernels = OpenBlas.kernels();
      // Forces ND4J to initialize, which otherwise only DL4J networks do.
      vector.array();
      return new Natives(OptionalInt.of(Kernels.blasThreads()), kernels, "", NativeCache.read());
    } catch (LinkageError | RuntimeException fault) {
      Throwable root = ExceptionUtils.getRootCause(fault);
      return new Natives(
          OptionalInt.empty(), "", String.valueOf(root.getMessage()), NativeCache.read());
    }
  }

  private static Memory memory() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long available =
        SystemFiles.bytes(Path.of("/proc/meminfo"), "MemAvailable")
            .orElseGet(system::getFreeMemorySize);
    return new Memory(
        system.getTotalMemorySize(),
        Math.min(available, system.getTotalMemorySize()),
        Runtime.getRuntime().maxMemory());
  }

  private static Driver driver(PlannedNode wanted) {
    Path parent = wanted.driverParent();
    try {
      OptionalLong sharedMemory =
          Files.isDirectory(SHARED_MEMORY)
              ? OptionalLong.of(Files.getFileStore(SHARED_MEMORY).getTotalSpace())
              : OptionalLong.empty();
      if (!Files.isDirectory(parent)) {
        return new Driver(
            parent, "no such directory", 0, wanted.lanes(), List.of(), sharedMemory, false);
      }
      return new Driver(
          parent,
          Files.isWritable(parent) ? "" : "not writable by this user",
          wanted
              .bind()
              .map(host -> TransportBudget.ofSharedDriver(parent, wanted.cluster(), host))
              .orElseGet(() -> TransportBudget.ofAnySharedDriver(parent))
              .availableBytes(),
          wanted.lanes(),
          DriverNeeds.leftovers(parent),
          sharedMemory,
          parent.toRealPath().startsWith(SHARED_MEMORY) && isRemovedAtLogout());
    } catch (IOException | DataPlaneException fault) {
      String problem = "cannot be read: " + fault.getMessage();
      return new Driver(parent, problem, 0, wanted.lanes(), List.of(), OptionalLong.empty(), false);
    }
  }

  private static boolean isRemovedAtLogout() throws IOException {
    int user = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    return Logouts.removeSharedMemory(
        Path.of("/"), System.getProperty("user.name", "unknown"), user);
  }

  private static OptionalLong openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? OptionalLong.of(unix.getMaxFileDescriptorCount())
        : OptionalLong.empty();
  }

  private static Optional<Boolean> clockSynchronised() {
    if (Files.exists(TIME_SYNCHRONISED)) {
      return Optional.of(true);
    }
    return SystemFiles.answer("timedatectl", "show", "--property=NTPSynchronized", "--value")
        .flatMap(said ->
            switch (said) {
              case "yes" -> Optional.of(true);
              case "no" -> Optional.of(false);
              default -> Optional.empty();
            });
  }
}
