package dev.starling.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PlatformTest {
  @TempDir Path folder;

  private int tries;

  @ParameterizedTest
  @CsvSource({
    "Linux, LINUX",
    "Mac OS X, MACOS",
    "Windows 11, WINDOWS",
    "Windows Server 2022, WINDOWS",
    "FreeBSD, OTHER"
  })
  void shouldKnowTheNamesThatJavaReports(String osName, Platform expected) {
    assertThat(Platform.of(osName)).isEqualTo(expected);
  }

  @Test
  void shouldFindAUsersDirectoryByItsVariableAndElseInTheHome() {
    assertThat(Platform.userDirectory(Map.of("HOME", "/home/a", "X", "/big"), "X", ".cache"))
        .isEqualTo(Path.of("/big/starling"));
    assertThat(Platform.userDirectory(Map.of("HOME", "/home/a", "X", "relative"), "X", ".cache"))
        .isEqualTo(Path.of("/home/a/.cache/starling"));
  }

  @Test
  void shouldCloseANewDirectoryItsNewParentsAndAnExistingOneToOtherUsers() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path nested = folder.resolve("a/b");

    Platform.LINUX.createPrivateDirectory(nested);
    assertThat(modeOf(nested)).isEqualTo(modeOf(nested.getParent())).isEqualTo("rwx------");
    assertThat(modeOf(folder)).isEqualTo("rwxrwxrwx");

    Platform.LINUX.createPrivateDirectory(folder);
    assertThat(modeOf(folder)).isEqualTo("rwx------");
  }

  private static String modeOf(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @ParameterizedTest
  @EnumSource(Platform.class)
  void shouldReplaceAFile(Platform platform) throws IOException {
    Path target = Files.writeString(folder.resolve("target"), "old");
    Path source = Files.writeString(folder.resolve("source"), "new");
    platform.replace(source, target);
    platform.force(folder);
    assertThat(target).hasContent("new");
    assertThat(source).doesNotExist();
  }

  @Test
  void shouldWaitOnWindowsUntilAReaderHasClosedTheFile() throws IOException {
    failTimes(Platform.WINDOWS, 3, new AccessDeniedException("f"));
    assertThat(tries).isEqualTo(4);
    failTimes(Platform.WINDOWS, 1, new FileSystemException("f", null, "used by another process"));
    assertThat(tries).isEqualTo(2);
  }

  @Test
  void shouldGiveUpOnAFileThatStaysOpen() {
    IOException denied = new AccessDeniedException("f");
    assertThatThrownBy(() -> failTimes(Platform.WINDOWS, 1000, denied)).isSameAs(denied);
    assertThat(tries).isEqualTo(40);
  }

  @Test
  void shouldNotRetryOtherErrorsOrOnOtherPlatforms() {
    IOException missing = new NoSuchFileException("f");
    assertThatThrownBy(() -> failTimes(Platform.WINDOWS, 1, missing)).isSameAs(missing);
    IOException denied = new AccessDeniedException("f");
    assertThatThrownBy(() -> failTimes(Platform.LINUX, 1, denied)).isSameAs(denied);
  }

  private void failTimes(Platform platform, int failures, IOException fault) throws IOException {
    tries = 0;
    platform.retryWhileOpen(
        () -> {
          if (++tries <= failures) {
            throw fault;
          }
        },
        NoOpIdleStrategy.INSTANCE);
  }
}
