package dev.starling.ops.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.api.GroupMember;
import dev.starling.api.GroupOptions;
import dev.starling.api.StarlingException;
import dev.starling.ops.Capture;
import dev.starling.ops.process.ExitCode;
import dev.starling.platform.Platform;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands that need Linux say on macOS and Windows. */
class LinuxOnlyTest {
  private static final String MACOS = "Mac OS X";
  private static final String WINDOWS = "Windows 11";

  @TempDir Path folder;

  @AfterEach
  void actAsThisMachine() {
    System.clearProperty(Platform.PROPERTY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node",
        "local",
        "member --group g --file f",
        "bench lan",
        "doctor --join 127.0.0.1"
      })
  void shouldRefuseInOneLine(String line) {
    String[] words = line.split(" ", -1);
    for (String osName : new String[] {MACOS, WINDOWS}) {
      System.setProperty(Platform.PROPERTY, osName);
      Capture refused = Capture.of(words);
      assertThat(refused.exit()).as(refused.err()).isEqualTo(ExitCode.ENVIRONMENT);
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err())
          .hasLineCount(1)
          .contains(words[0], "needs Linux", Platform.current().title());
    }
  }

  @Test
  void shouldStillShowTheirHelp() {
    System.setProperty(Platform.PROPERTY, WINDOWS);
    Capture help = Capture.of("node", "--help");
    assertThat(help.exit()).isEqualTo(ExitCode.OK);
    assertThat(help.out()).containsOnlyOnce("Usage:");
  }

  @Test
  void shouldRefuseAMemberOfTheJavaApi() {
    System.setProperty(Platform.PROPERTY, MACOS);
    assertThatThrownBy(() -> GroupMember.join(FloatBuffer.allocate(3), GroupOptions.of("g")))
        .isInstanceOf(StarlingException.class)
        .hasMessageContaining("needs Linux and does not run on macOS");
  }

  @Test
  void shouldWriteNoKeyThatOthersCouldRead() {
    System.setProperty(Platform.PROPERTY, WINDOWS);
    Capture refused = Capture.of("certificate", "authority", folder.resolve("ca").toString());
    assertThat(refused.exit()).as(refused.err()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(refused.err()).contains("make it on Linux or macOS");
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {MACOS, WINDOWS})
  void shouldGiveNoAdviceForLinux(String osName) {
    System.setProperty(Platform.PROPERTY, osName);
    Capture doctor = Capture.of("doctor", "--aeron-directory", folder.toString());
    assertThat(doctor.exit()).as(doctor.out()).isEqualTo(ExitCode.OK);
    assertThat(doctor.out())
        .contains(Platform.current().title() + " trains on one node", "6 checks")
        .doesNotContain("sysctl", "tmpfs", "/dev/shm", "systemd", "nft ", "ulimit", "cgroup");
  }
}
