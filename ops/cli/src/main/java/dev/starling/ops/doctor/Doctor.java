package dev.starling.ops.doctor;

import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.ops.doctor.MachineFacts.Driver;
import dev.starling.ops.doctor.MachineFacts.Java;
import dev.starling.ops.doctor.MachineFacts.Memory;
import dev.starling.ops.doctor.MachineFacts.Natives;
import dev.starling.ops.doctor.MachineFacts.Processors;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.platform.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Checks {@link MachineFacts} against the requirements of a node. Stateless. */
final class Doctor {
  private static final double MAX_HEAP_SHARE = 0.8;
  private static final long MIN_AVAILABLE_BYTES = 1L << 30;
  private static final long MIN_OPEN_FILES = 4096;

  private static final String DIRECTORY = "driver directory";

  private Doctor() {}

  /** Returns one finding per check, in the order in which a starting node needs the resources. */
  static List<Finding> examine(MachineFacts facts) {
    List<Finding> findings = new ArrayList<>();
    findings.add(java(facts.java()));
    findings.add(natives(facts.natives()));
    findings.add(processors(facts.processors()));
    findings.add(memory(facts.memory(), MIN_AVAILABLE_BYTES));
    findings.add(directory(facts.driver(), facts.processors()));
    findings.add(leftovers(facts.driver()));
    findings.add(sharedMemory(facts.driver()));
    findings.add(logout(facts.driver()));
    findings.addAll(NetworkChecks.examine(facts.network()));
    findings.add(clock(facts.clockSynchronised()));
    findings.add(openFiles(facts.openFiles()));
    return List.copyOf(findings);
  }

  /** Checks a machine other than Linux, which runs one node and has none of Linux's settings. */
  static List<Finding> examineOneNode(
      Platform platform,
      Java java,
      Natives natives,
      Processors processors,
      Memory memory,
      Driver driver) {
    return List.of(
        Finding.warning(
            "platform",
            platform.title() + " trains on one node, simulates and predicts",
            "a cluster or a group needs Linux"),
        java(java),
        natives(natives),
        processors(processors),
        // macOS counts its file cache as used, so little free memory means nothing there.
        memory(memory, platform == Platform.MACOS ? 0 : MIN_AVAILABLE_BYTES),
        directoryOnDisk(driver));
  }

  private static Finding directoryOnDisk(Driver driver) {
    if (!driver.problem().isEmpty()) {
      return unusable(driver);
    }
    String free = driver.parent() + " has " + bytes(driver.available()) + " free";
    long neededBytes = TransportBudget.minimumBytes(driver.lanes().orElse(1));
    return driver.available() < neededBytes
        ? Finding.fault(
            DIRECTORY,
            free + ", a node needs at least " + TransportBudget.ceilMib(neededBytes) + " MiB",
            "free some space, or choose another with --aeron-directory")
        : Finding.ok(DIRECTORY, free);
  }

  private static Finding unusable(Driver driver) {
    return Finding.fault(
        DIRECTORY,
        driver.parent() + ": " + driver.problem(),
        "create it and make it writable for this user, or choose another with --aeron-directory");
  }

  private static Finding java(Java java) {
    if (!java.closedPackages().isEmpty()) {
      return Finding.fault(
          "java",
          java.version() + " was started without flags that Aeron and Akka need",
          "start it with bin/starling, or add "
              + java.closedPackages().stream()
                  .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED")
                  .collect(Collectors.joining(" ")));
    }
    return Finding.ok("java", java.version() + ", with the required flags");
  }

  private static Finding natives(Natives natives) {
    if (natives.blasThreads().isEmpty()) {
      return Finding.fault(
          "nd4j", "the native libraries do not load: " + natives.fault(), natives.cache().remedy());
    }
    int threads = natives.blasThreads().getAsInt();
    String blas = "OpenBLAS uses " + natives.kernels() + " kernels and ";
    return threads == 1
        ? Finding.ok(
            "nd4j",
            "native libraries load from " + natives.cache().directory() + ", " + blas + "1 thread")
        : Finding.warning(
            "nd4j",
            blas + threads + " threads, which compete with the lanes for CPU time",
            "start it with bin/starling, which sets OPENBLAS_NUM_THREADS=1");
  }

  private static Finding processors(Processors processors) {
    double limit = processors.limit().orElse(processors.available());
    if (limit < processors.available()) {
      return Finding.warning(
          "processors",
          String.format(
              Locale.ROOT,
              "%d, but the cgroup CPU limit is %.2f: additional lanes are throttled",
              processors.available(),
              limit),
          "give the container whole processors, or use --lanes " + Math.max(1, (int) limit));
    }
    return processors.available() == 1
        ? Finding.warning(
            "processors",
            "1: the lane shares it with all other threads, which increases staleness",
            "use a machine or a container with 2 or more")
        : Finding.ok(
            "processors",
            "%s: enough for %s plus the rest of the system"
                .formatted(processors.available(), lanes(processors.available() - 1)));
  }

  private static String lanes(int count) {
    return count == 1 ? "1 lane" : count + " lanes";
  }

  private static Finding memory(Memory memory, long minAvailableBytes) {
    String sizes =
        "%s, %s free; maximum Java heap %s"
            .formatted(bytes(memory.total()), bytes(memory.available()), bytes(memory.maxHeap()));
    if (memory.maxHeap() > MAX_HEAP_SHARE * memory.total()) {
      return Finding.warning(
          "memory",
          sizes + ", and models need off-heap memory in addition",
          "give the heap half of the memory: STARLING_JAVA_OPTS=-Xmx"
              + Math.max(1, (memory.total() >> 20) / 2)
              + "m");
    }
    return memory.available() < minAvailableBytes
        ? Finding.warning("memory", sizes, "close other programs, or use fewer learners")
        : Finding.ok("memory", sizes);
  }

  private static Finding directory(Driver driver, Processors processors) {
    if (!driver.problem().isEmpty()) {
      return unusable(driver);
    }
    TransportBudget budget = new TransportBudget(driver.available());
    LaneCount byDefault = LaneCount.of(budget, 1, processors.available());
    int lanes = driver.lanes().orElse(byDefault.lanes());
    String free = driver.parent() + " has " + bytes(driver.available()) + " free";
    int maxLanes = budget.maxLanes();
    if (lanes > maxLanes) {
      return Finding.fault(
          DIRECTORY,
          "%s, a node of %s needs at least %d MiB".formatted(free, lanes(lanes), minimumMib(lanes)),
          (maxLanes == 0 ? "" : "use --lanes " + maxLanes + " or less, ")
              + "enlarge it, or choose another with --aeron-directory");
    }
    String plan =
        "%s: a node runs %s with term buffers of %s, and uses %s before its first run"
            .formatted(
                free,
                lanes(lanes),
                bytes(budget.ownTermBytes(lanes)),
                bytes(budget.idleBytes(lanes)));
    return driver.lanes().isEmpty() && lanes < byDefault.lanesWithAmpleSpace()
        ? Finding.warning(
            DIRECTORY,
            plan,
            "for %s give it %d MiB (--shm-size=%2$dm for a container)"
                .formatted(lanes(byDefault.lanesWithAmpleSpace()), byDefault.ampleSpaceMib()))
        : Finding.ok(DIRECTORY, plan);
  }

  private static long minimumMib(int lanes) {
    return TransportBudget.ceilMib(TransportBudget.minimumBytes(lanes));
  }

  private static Finding leftovers(Driver driver) {
    if (driver.leftovers().isEmpty()) {
      return Finding.ok("leftovers", "no directories of dead media drivers");
    }
    return Finding.warning(
        "leftovers",
        driver.leftovers().size() + " left by dead media drivers, still using memory",
        "rm -r "
            + driver.leftovers().stream().map(Object::toString).collect(Collectors.joining(" ")));
  }

  private static Finding sharedMemory(Driver driver) {
    String subject = "shared memory";
    OptionalLong size = driver.sharedMemory();
    if (size.isEmpty()) {
      return Finding.warning(
          subject,
          "there is no /dev/shm, so Aeron's log buffers are on disk",
          "mount -t tmpfs tmpfs /dev/shm");
    }
    int lanes = driver.lanes().orElse(1);
    return size.getAsLong() < TransportBudget.minimumBytes(lanes)
        ? Finding.warning(
            subject,
            "/dev/shm is " + bytes(size.getAsLong()) + ", too small for Aeron's log buffers",
            "start the container with --shm-size=" + minimumMib(lanes) + "m or more")
        : Finding.ok(subject, "/dev/shm is " + bytes(size.getAsLong()));
  }

  private static Finding logout(Driver driver) {
    return driver.isRemovedAtLogout()
        ? Finding.warning(
            "logout",
            "your last logout deletes your files in /dev/shm, even while a node is" + " using them",
            "loginctl enable-linger, or choose another directory with --aeron-directory")
        : Finding.ok("logout", "does not delete the media driver's files");
  }

  private static Finding clock(Optional<Boolean> synchronised) {
    String remedy =
        "install chrony or systemd-timesyncd: certificates and signed requests need the"
            + " right time";
    if (synchronised.isEmpty()) {
      return Finding.warning("clock", "synchronisation status unknown", remedy);
    }
    return synchronised.get()
        ? Finding.ok("clock", "synchronised")
        : Finding.warning("clock", "not synchronised", remedy);
  }

  private static Finding openFiles(OptionalLong limit) {
    if (limit.isEmpty()) {
      return Finding.ok("open files", "unlimited");
    }
    return limit.getAsLong() < MIN_OPEN_FILES
        ? Finding.warning(
            "open files",
            limit.getAsLong() + " at most, which a large cluster may exceed",
            "ulimit -n 65536, or LimitNOFILE=65536 in the unit")
        : Finding.ok("open files", limit.getAsLong() + " at most");
  }

  /** Formats a size in binary units (powers of 1024), like {@code df -h}. */
  static String bytes(long bytes) {
    if (bytes < 1L << 20) {
      return (bytes >> 10) + " KiB";
    }
    return bytes < 1L << 30
        ? (bytes >> 20) + " MiB"
        : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
  }
}
