package dev.starling.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as systemd and Linux write them, in a directory of the test's. */
class SystemFilesTest {
  private static final String UNIT = "/system.slice/starling.service";

  @TempDir private Path root;

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  @Test
  void shouldFindTheQuotaOfAUnitInItsOwnGroup() throws IOException {
    write("system.slice/starling.service/cpu.max", "150000 100000\n");
    write("system.slice/cpu.max", "max 100000\n");
    assertThat(ControlGroups.processors("0::" + UNIT + "\n", root)).hasValue(1.5);
    assertThat(ControlGroups.processors("0::/system.slice/other.service\n", root)).isEmpty();
  }

  @Test
  void shouldFindTheQuotaOfAUnitInTheFirstVersionOfGroupsToo() throws IOException {
    String groups = "5:memory:%1$s\n4:cpu,cpuacct:%1$s\n1:name=systemd:%1$s\n".formatted(UNIT);
    write("cpu,cpuacct/system.slice/starling.service/cpu.cfs_quota_us", "50000\n");
    write("cpu,cpuacct/system.slice/starling.service/cpu.cfs_period_us", "100000\n");
    write("cpu,cpuacct/cpu.cfs_quota_us", "-1\n");
    write("cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    assertThat(ControlGroups.processors(groups, root)).hasValue(0.5);
  }

  @Test
  void shouldFindTheQuotaOfAContainerThatKnowsItsGroupByTheHostsPath() throws IOException {
    write("cpu/cpu.cfs_quota_us", "250000\n");
    write("cpu/cpu.cfs_period_us", "100000\n");
    assertThat(ControlGroups.processors("4:cpu,cpuacct:/docker/4f1c\n", root)).hasValue(2.5);
    write("cpu.max", "200000 100000\n");
    assertThat(ControlGroups.processors("0::/../..\n", root)).hasValue(2);
  }

  @Test
  void shouldSubtractWhatAContainerUsesFromItsLimitButNotThePageCache() throws IOException {
    write("proc/meminfo", "MemTotal: 9000 kB\nMemAvailable: 8000 kB\n");
    write("proc/self/cgroup", "0::/\n");
    write("sys/fs/cgroup/memory.max", "4000\n");
    write("sys/fs/cgroup/memory.current", "3900\n");
    write("sys/fs/cgroup/memory.stat", "file 900\nshmem 600\ninactive_file 200\nactive_file 100\n");
    assertThat(AvailableMemory.bytes(root)).isEqualTo(400);

    write("sys/fs/cgroup/memory.current", "5000\n");
    assertThat(AvailableMemory.bytes(root)).as("above a limit that was lowered").isZero();

    write("sys/fs/cgroup/memory.max", "max\n");
    assertThat(AvailableMemory.bytes(root)).isEqualTo(8000 * 1024);
  }

  @Test
  void shouldTakeTheMemoryLeftInTheFullestAncestorInTheFirstVersionOfGroups() throws IOException {
    write("proc/self/cgroup", "4:memory:/pod/trainer\n1:cpu:/\n0::/\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    write("sys/fs/cgroup/memory/pod/trainer/memory.limit_in_bytes", "3000\n");
    write("sys/fs/cgroup/memory/pod/trainer/memory.usage_in_bytes", "1000\n");
    assertThat(AvailableMemory.bytes(root)).isEqualTo(2000);

    write("sys/fs/cgroup/memory/pod/memory.limit_in_bytes", "4000\n");
    write("sys/fs/cgroup/memory/pod/memory.usage_in_bytes", "3500\n");
    write("sys/fs/cgroup/memory/pod/memory.stat", "inactive_file 7\ntotal_inactive_file 200\n");
    assertThat(AvailableMemory.bytes(root)).isEqualTo(700);
  }

  @Test
  void shouldKnowNoMemoryLimitWithoutTheFilesOfLinux() {
    assertThat(AvailableMemory.bytes(root)).isEqualTo(Long.MAX_VALUE);
    assertThat(AvailableMemory.bytes()).isBetween(1L, Long.MAX_VALUE - 1);
  }

  @Test
  void shouldKnowWhenALogoutTakesTheDriversFiles() throws IOException {
    assertThat(isRemoved(1000)).as("no systemd").isFalse();
    write("run/systemd/users/1000", "NAME=ada\n");
    write("etc/systemd/logind.conf", "[Login]\n#RemoveIPC=no\n");
    assertThat(isRemoved(1000)).isTrue();
    assertThat(isRemoved(999)).as("a user of the system").isFalse();
    write("usr/lib/systemd/logind.conf.d/10-vendor.conf", "[Login]\nRemoveIPC=no\n");
    assertThat(isRemoved(1000)).isFalse();
    write("etc/systemd/logind.conf.d/20-own.conf", "[Login]\nRemoveIPC=yes\n");
    assertThat(isRemoved(1000)).isTrue();
    write("var/lib/systemd/linger/ada", "");
    assertThat(isRemoved(1000)).as("she stays when she logs out").isFalse();
  }

  private boolean isRemoved(int userId) {
    return Logouts.removeSharedMemory(root, "ada", userId);
  }
}
