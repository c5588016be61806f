package dev.starling.ops.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.platform.Platform;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NativeCacheTest {
  private static final String MOUNTS =
      """
      /dev/sda1 / ext4 rw,relatime 0 0
      /dev/sda2 /home ext4 rw,nosuid,noexec 0 0
      tmpfs /home/my\\040tools tmpfs rw 0 0
      """;

  @Test
  void shouldGoByTheInnermostMount() {
    assertThat(NativeCache.isNoexec(Path.of("/home/u/.javacpp/cache"), MOUNTS)).isTrue();
    assertThat(NativeCache.isNoexec(Path.of("/home/my tools/cache"), MOUNTS)).isFalse();
    assertThat(NativeCache.isNoexec(Path.of("/homework"), MOUNTS)).isFalse();
    assertThat(NativeCache.isNoexec(Path.of("/home"), "")).isFalse();
  }

  @Test
  void shouldNameWhatEachPlatformNeeds() {
    assertThat(NativeCache.requirements(Platform.LINUX, "aarch64")).contains("aarch64", "libgomp1");
    assertThat(NativeCache.requirements(Platform.LINUX, "amd64")).doesNotContain("libgomp1");
    assertThat(NativeCache.requirements(Platform.MACOS, "aarch64"))
        .isEqualTo("a build of Starling for macOS on aarch64");
  }

  @Test
  void shouldNameTheLikeliestCause() {
    assertThat(new NativeCache("/c", true, 1L << 30).remedy())
        .contains("/c, which is mounted noexec");
    assertThat(new NativeCache("/c", false, 1L << 20).remedy()).contains("has 1 MiB free");
    assertThat(new NativeCache("/c", false, 1L << 30).remedy()).contains("glibc 2.27");
    assertThat(new NativeCache("", false, 0).remedy()).startsWith("no directory");
  }

  @Test
  void shouldNameTheCacheAndItsPropertyWhenALibraryDoesNotLoad() {
    Failure failure =
        Failure.of(new ExceptionInInitializerError(new UnsatisfiedLinkError("no jniopenblas")));

    assertThat(failure.code()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(failure.line())
        .contains(
            "no jniopenblas", NativeCache.read().directory(), "-Dorg.bytedeco.javacpp.cachedir=");
  }
}
