package dev.starling.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.doctor.Finding.Level;
import dev.starling.ops.doctor.MachineFacts.Address;
import dev.starling.ops.doctor.MachineFacts.Bbr;
import dev.starling.ops.doctor.MachineFacts.Driver;
import dev.starling.ops.doctor.MachineFacts.Firewall;
import dev.starling.ops.doctor.MachineFacts.Java;
import dev.starling.ops.doctor.MachineFacts.Memory;
import dev.starling.ops.doctor.MachineFacts.Natives;
import dev.starling.ops.doctor.MachineFacts.Network;
import dev.starling.ops.doctor.MachineFacts.Processors;
import dev.starling.ops.doctor.MachineFacts.TcpData;
import dev.starling.ops.process.NativeCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DoctorTest {
  private static final long MIB = 1L << 20;
  private static final NativeCache CACHE = new NativeCache("/cache", false, 8192 * MIB);
  private static final TcpData TCP = new TcpData(25_571, "", true, Bbr.SELECTED);
  private static final List<Address> ADDRESSES =
      List.of(
          new Address("lo", "127.0.0.1", true),
          new Address("eth0", "192.0.2.10", false),
          new Address("wlan0", "198.51.100.7", false));

  private Java java = new Java("25.0.3", List.of());
  private Natives natives = new Natives(OptionalInt.of(1), "Haswell", "", CACHE);
  private Processors processors = new Processors(4, OptionalDouble.empty());
  private Memory memory = new Memory(16_384 * MIB, 12_000 * MIB, 4096 * MIB);
  private Driver driver = driver(8192 * MIB, "", List.of(), OptionalLong.of(8192 * MIB));
  private Network network = network(Optional.of("192.0.2.10"), false, "", "");
  private Optional<Boolean> clock = Optional.of(true);
  private OptionalLong openFiles = OptionalLong.of(65_536);

  @Test
  void shouldFindNothingOnASoundMachine() {
    assertThat(examine())
        .hasSize(18)
        .allSatisfy(finding -> assertThat(finding.level()).isEqualTo(Level.OK));
  }

  @Test
  void shouldNameTheFlagThatJavaLacks() {
    java = new Java("25.0.3", List.of("jdk.internal.misc"));
    assertThat(found("java").level()).isEqualTo(Level.FAULT);
    assertThat(found("java").remedy())
        .contains("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
  }

  @Test
  void shouldTellWhenNativeCodeDoesNotLoadOrBlasTakesTheLanesCores() {
    natives =
        new Natives(
            OptionalInt.empty(),
            "",
            "no jnind4jcpu",
            new NativeCache("/home/u/.javacpp/cache", true, 8192 * MIB));
    assertThat(found("nd4j").remedy())
        .contains("/home/u/.javacpp/cache", "noexec", "-Dorg.bytedeco.javacpp.cachedir");
    assertThat(found("nd4j").level()).isEqualTo(Level.FAULT);
    assertThat(found("nd4j").text()).contains("no jnind4jcpu");
    natives = new Natives(OptionalInt.of(4), "Haswell", "", CACHE);
    assertThat(found("nd4j").level()).isEqualTo(Level.WARNING);
    assertThat(found("nd4j").remedy()).contains("OPENBLAS_NUM_THREADS=1");
  }

  @Test
  void shouldNameTheBlasKernels() {
    assertThat(found("nd4j").text())
        .isEqualTo("native libraries load from /cache, OpenBLAS uses Haswell kernels and 1 thread");
    natives = new Natives(OptionalInt.of(4), "SkylakeX", "", CACHE);
    assertThat(found("nd4j").text()).startsWith("OpenBLAS uses SkylakeX kernels and 4 threads");
  }

  @Test
  void shouldKnowTheLimitOfAControlGroup() {
    processors = new Processors(4, OptionalDouble.of(2.5));
    assertThat(found("processors").level()).isEqualTo(Level.WARNING);
    assertThat(found("processors").text()).contains("4, but the cgroup CPU limit is 2.50");
    assertThat(found("processors").remedy()).contains("--lanes 2");
    processors = new Processors(1, OptionalDouble.empty());
    assertThat(found("processors").level()).isEqualTo(Level.WARNING);
  }

  @Test
  void shouldMindAHeapThatLeavesNothingForModels() {
    memory = new Memory(4096 * MIB, 3000 * MIB, 3500 * MIB);
    assertThat(found("memory").remedy()).contains("-Xmx2048m");
    memory = new Memory(4096 * MIB, 300 * MIB, 1024 * MIB);
    assertThat(found("memory").level()).isEqualTo(Level.WARNING);
    assertThat(found("memory").text()).contains("300 MiB free");
  }

  @Test
  void shouldRefuseADirectoryWithoutRoomForTheLogs() {
    driver = driver(20 * MIB, "", List.of(), OptionalLong.of(32 * MIB));
    assertThat(found("driver directory").level()).isEqualTo(Level.FAULT);
    assertThat(found("driver directory").text())
        .isEqualTo("/dev/shm has 20 MiB free, a node of 1 lane needs at least 49 MiB");
    assertThat(found("shared memory").remedy()).contains("--shm-size=49m");
    driver = driver(0, "no such directory", List.of(), OptionalLong.empty());
    assertThat(found("driver directory").level()).isEqualTo(Level.FAULT);
    assertThat(found("shared memory").text()).contains("there is no /dev/shm");
  }

  @Test
  void shouldTellHowManyLanesFitAndWhatSpaceAllowsMore() {
    OptionalLong size = OptionalLong.of(1024 * MIB);
    driver = driver(1024 * MIB, "", List.of(), size);
    processors = new Processors(6, OptionalDouble.empty());
    assertThat(found("driver directory").level()).isEqualTo(Level.OK);
    assertThat(found("driver directory").text()).contains("a node runs 6 lanes");

    processors = new Processors(64, OptionalDouble.empty());
    assertThat(found("driver directory").level()).isEqualTo(Level.OK);
    driver = driver(64 * MIB, "", List.of(), size);
    assertThat(found("driver directory").level()).isEqualTo(Level.WARNING);
    assertThat(found("driver directory").text()).contains("a node runs 3 lanes");
    assertThat(found("driver directory").remedy()).contains("for 64 lanes", "--shm-size=433m");

    driver = new Driver(driver.parent(), "", 64 * MIB, OptionalInt.of(84), List.of(), size, false);
    assertThat(found("driver directory").level()).isEqualTo(Level.FAULT);
    assertThat(found("driver directory").remedy()).startsWith("use --lanes 83 or less");
  }

  @Test
  void shouldSayHowToRemoveWhatDeadDriversLeft() {
    Path left = Path.of("/dev/shm/starling-driver-ada-42");
    driver = driver(8192 * MIB, "", List.of(left), OptionalLong.of(8192 * MIB));
    assertThat(found("leftovers").level()).isEqualTo(Level.WARNING);
    assertThat(found("leftovers").remedy()).isEqualTo("rm -r " + left);
  }

  @Test
  void shouldCompareTheBuffersWithAeronsWindow() {
    network = buffers(OptionalLong.of(65_536), OptionalLong.of(212_992));
    assertThat(found("net.core.rmem_max").level()).isEqualTo(Level.FAULT);
    assertThat(found("net.core.rmem_max").text()).contains("less than the 131072");
    assertThat(found("net.core.wmem_max").level()).isEqualTo(Level.WARNING);
    assertThat(found("net.core.wmem_max").remedy()).contains("sysctl -w net.core.wmem_max=2097152");
    network = buffers(OptionalLong.empty(), OptionalLong.of(4 * MIB));
    assertThat(found("net.core.rmem_max").remedy()).startsWith("on the host: ");
    assertThat(found("net.core.wmem_max").level()).isEqualTo(Level.OK);
  }

  @Test
  void shouldNameTheProgramThatFindsWhoHasAPort() {
    network = network(Optional.empty(), false, "Address already in use", "");
    assertThat(found("control port").level()).isEqualTo(Level.FAULT);
    assertThat(found("control port").remedy()).contains("ss -lnpt 'sport = :25520'");
    network = network(Optional.empty(), false, "", "Address already in use");
    assertThat(found("data port").remedy()).contains("ss -lnpu 'sport = :25521'");
  }

  @Test
  void shouldRefuseAnAddressThatOthersCannotReach() {
    network = network(Optional.of("127.0.0.1"), true, "", "");
    assertThat(found("address").level()).isEqualTo(Level.FAULT);
    assertThat(found("address").remedy())
        .isEqualTo("use --bind 192.0.2.10 (eth0) or --bind 198.51.100.7 (wlan0)");
    network = network(Optional.of("203.0.113.1"), false, "", "");
    assertThat(found("address").text()).contains("203.0.113.1 is not an address of this machine");
  }

  @Test
  void shouldListTheAddressesWhenNoneIsChosen() {
    network = network(Optional.empty(), false, "", "");
    assertThat(found("address").level()).isEqualTo(Level.OK);
    assertThat(found("address").remedy()).contains("192.0.2.10 (eth0)", "198.51.100.7 (wlan0)");
  }

  @Test
  void shouldGiveTheLinesForTheFirewallThatIsThere() {
    assertThat(found("firewall").remedy())
        .contains("nft", "tcp dport 25520", "tcp dport 25571", "udp dport 25521");
    network = firewall(Firewall.UFW);
    assertThat(found("firewall").level()).isEqualTo(Level.WARNING);
    assertThat(found("firewall").remedy())
        .isEqualTo("ufw allow 25520/tcp && ufw allow 25571/tcp && ufw allow 25521/udp");
    network = firewall(Firewall.FIREWALLD);
    assertThat(found("firewall").remedy())
        .contains("--add-port=25520/tcp --add-port=25571/tcp --add-port=25521/udp");
  }

  @Test
  void shouldOpenAndCheckOnlyWhatTheChosenTransportNeeds() {
    network = tcp("", false, Bbr.SELECTED);
    assertThat(found("firewall").remedy()).isEqualTo("ufw allow 25520/tcp && ufw allow 25571/tcp");
    network = firewall(Firewall.UFW, Optional.empty());
    assertThat(found("firewall").remedy()).isEqualTo("ufw allow 25520/tcp && ufw allow 25521/udp");
    assertThat(examine())
        .extracting(Finding::subject)
        .doesNotContain("tcp data port", "congestion control");
  }

  @Test
  void shouldOnlyWarnOfATakenTcpDataPort() {
    network = tcp("Address already in use", true, Bbr.SELECTED);
    assertThat(found("tcp data port").level()).isEqualTo(Level.WARNING);
    assertThat(found("tcp data port").remedy())
        .contains("--data-port", "ss -lnpt 'sport = :25571'");
  }

  @Test
  void shouldSayWhatToExpectWithoutBbr() {
    network = tcp("", true, Bbr.UNAVAILABLE);
    assertThat(found("congestion control").level()).isEqualTo(Level.WARNING);
    assertThat(found("congestion control").text()).contains("packet loss", "tries UDP");
    assertThat(found("congestion control").remedy()).contains("modprobe tcp_bbr");
    network = tcp("", false, Bbr.UNAVAILABLE);
    assertThat(found("congestion control").text()).doesNotContain("UDP");
    network = tcp("", true, Bbr.NOT_WANTED);
    assertThat(found("congestion control").level()).isEqualTo(Level.OK);
  }

  @Test
  void shouldMindClocksAndOpenFiles() {
    clock = Optional.of(false);
    assertThat(found("clock").text()).isEqualTo("not synchronised");
    clock = Optional.empty();
    assertThat(found("clock").level()).isEqualTo(Level.WARNING);
    openFiles = OptionalLong.of(1024);
    assertThat(found("open files").remedy()).contains("LimitNOFILE=65536");
    openFiles = OptionalLong.empty();
    assertThat(found("open files").level()).isEqualTo(Level.OK);
  }

  @Test
  void shouldReadQuotasAsLinuxWritesThem() {
    assertThat(ControlGroups.quota("150000 100000\n")).hasValue(1.5);
    assertThat(ControlGroups.quota("max 100000\n")).isEmpty();
    assertThat(ControlGroups.quota("-1 100000")).isEmpty();
    assertThat(ControlGroups.quota(" ")).isEmpty();
  }

  private List<Finding> examine() {
    return Doctor.examine(
        new MachineFacts(java, natives, processors, memory, driver, network, clock, openFiles));
  }

  private Finding found(String subject) {
    List<Finding> findings =
        examine().stream().filter(finding -> finding.subject().equals(subject)).toList();
    assertThat(findings).hasSize(1);
    return findings.get(0);
  }

  private static Driver driver(
      long usable, String problem, List<Path> leftovers, OptionalLong sharedMemory) {
    Path parent = Path.of("/dev/shm");
    return new Driver(parent, problem, usable, OptionalInt.empty(), leftovers, sharedMemory, false);
  }

  private static Network network(
      Optional<String> bind, boolean loopback, String controlProblem, String dataProblem) {
    return new Network(
        bind,
        bind,
        loopback,
        ADDRESSES,
        25_520,
        25_521,
        controlProblem,
        dataProblem,
        Optional.of(TCP),
        OptionalLong.of(4 * MIB),
        OptionalLong.of(4 * MIB),
        Optional.empty());
  }

  private static Network buffers(OptionalLong receive, OptionalLong send) {
    Optional<String> bind = Optional.empty();
    return new Network(
        bind,
        bind,
        false,
        ADDRESSES,
        25_520,
        25_521,
        "",
        "",
        Optional.of(TCP),
        receive,
        send,
        Optional.empty());
  }

  private static Network firewall(Firewall firewall) {
    return firewall(firewall, Optional.of(TCP));
  }

  private static Network tcp(String portProblem, boolean hasFallback, Bbr bbr) {
    return firewall(Firewall.UFW, Optional.of(new TcpData(25_571, portProblem, hasFallback, bbr)));
  }

  private static Network firewall(Firewall firewall, Optional<TcpData> tcp) {
    Optional<String> bind = Optional.empty();
    OptionalLong enough = OptionalLong.of(4 * MIB);
    return new Network(
        bind,
        bind,
        false,
        ADDRESSES,
        25_520,
        25_521,
        "",
        "",
        tcp,
        enough,
        enough,
        Optional.of(firewall));
  }
}
