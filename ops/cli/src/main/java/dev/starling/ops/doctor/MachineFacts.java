package dev.starling.ops.doctor;

import dev.starling.ops.process.NativeCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Raw observations of a machine, before any diagnosis. Sizes are in bytes. */
record MachineFacts(
    Java java,
    Natives natives,
    Processors processors,
    Memory memory,
    Driver driver,
    Network network,
    Optional<Boolean> clockSynchronised,
    OptionalLong openFiles) {

  /**
   * The JVM.
   *
   * @param closedPackages JDK packages that Aeron and Akka need but that are not opened to them
   */
  record Java(String version, List<String> closedPackages) {}

  /**
   * The native libraries.
   *
   * @param blasThreads number of BLAS threads; empty if the libraries failed to load
   * @param kernels name of the OpenBLAS kernels in use; empty if the libraries failed to load
   * @param fault the reason why loading failed
   * @param cache where the libraries are unpacked
   */
  record Natives(OptionalInt blasThreads, String kernels, String fault, NativeCache cache) {}

  /**
   * The CPU resources.
   *
   * @param available processor count reported by the JVM
   * @param limit cgroup quota in processors, possibly fractional; empty if there is none
   */
  record Processors(int available, OptionalDouble limit) {}

  /**
   * The memory sizes.
   *
   * @param total memory of the machine or container
   * @param available memory currently available
   * @param maxHeap maximum size of the Java heap
   */
  record Memory(long total, long available, long maxHeap) {}

  /**
   * The Aeron media driver's directory.
   *
   * @param parent directory in which the driver's own directory will be created
   * @param problem why {@code parent} is not writable; empty if it is
   * @param available space for the driver's files, as a starting node measures it
   * @param lanes number of lanes (worker threads) given by the user; empty for the default
   * @param leftovers stale directories of drivers that no longer run
   * @param sharedMemory size of {@code /dev/shm}; empty if it does not exist
   * @param isRemovedAtLogout whether the system removes the directory when this user logs out
   */
  record Driver(
      Path parent,
      String problem,
      long available,
      OptionalInt lanes,
      List<Path> leftovers,
      OptionalLong sharedMemory,
      boolean isRemovedAtLogout) {}

  /**
   * The network configuration.
   *
   * @param bind the requested host name or address; empty if none was given
   * @param bindAddress the address that {@code bind} resolves to; empty if it does not resolve
   * @param bindIsLoopback whether that is a loopback address
   * @param addresses this machine's addresses, IPv4 first, then in interface order
   * @param controlPortProblem why the control port cannot be bound; empty if it can
   * @param dataPortProblem why the UDP port cannot be bound; empty if it can
   * @param tcp empty if the node uses only UDP
   * @param maxReceive {@code net.core.rmem_max}; empty if unreadable
   * @param maxSend {@code net.core.wmem_max}; empty if unreadable
   */
  record Network(
      Optional<String> bind,
      Optional<String> bindAddress,
      boolean bindIsLoopback,
      List<Address> addresses,
      int controlPort,
      int dataPort,
      String controlPortProblem,
      String dataPortProblem,
      Optional<TcpData> tcp,
      OptionalLong maxReceive,
      OptionalLong maxSend,
      Optional<Firewall> firewall) {}

  /**
   * The TCP side of the data plane.
   *
   * @param portProblem why the TCP data port cannot be bound; empty if it can
   * @param hasFallback whether the node may also use UDP
   */
  record TcpData(int port, String portProblem, boolean hasFallback, Bbr bbr) {}

  /** Whether data connections get BBR as their congestion control. */
  enum Bbr {
    SELECTED,
    UNAVAILABLE,
    /** The environment tells Starling to keep the system's algorithm. */
    NOT_WANTED
  }

  /**
   * An IP address of this machine.
   *
   * @param device the network interface, such as eth0
   */
  record Address(String device, String text, boolean loopback) {}

  /** An active firewall manager. */
  enum Firewall {
    UFW,
    FIREWALLD
  }
}
