package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher ignores a failed warm-up, which would only show as a slower start. */
class ArchiveWarmUpTest {
  @Test
  void shouldCompleteEveryStep(@TempDir Path folder) throws IOException {
    for (String[] command : ArchiveWarmUp.commands(folder)) {
      Capture answer = Capture.of(command);
      assertThat(answer.code()).as(answer.err()).isZero();
    }
    ArchiveWarmUp.connectToOwnNode();

    assertThat(folder.resolve("run/report.html")).content().contains("centralised");
  }
}
