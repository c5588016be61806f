package dev.starling.ops.training;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.terminal.Console;
import dev.starling.recording.RecordingFile;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecordingTest {
  private final CompletableFuture<Void> diskReady = new CompletableFuture<>();

  private final OutputStream stalledDisk =
      new OutputStream() {
        @Override
        public void write(int value) {
          diskReady.join();
        }
      };

  @Test
  void shouldReportTheFinalCountsOfATruncatedRecording() {
    assertThat(warningAfterWriting(20))
        .contains("learner 3 in inputs.bin is truncated after 8 bytes")
        .contains("12 bytes were dropped");
  }

  @Test
  void shouldStaySilentWhenEveryByteWasWritten() {
    assertThat(warningAfterWriting(8)).isEmpty();
  }

  /** Writes to a backlog of 8 bytes while the disk stalls, then closes the recording. */
  private String warningAfterWriting(int bytes) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, UTF_8);
    RecordingFile file = new RecordingFile(Channels.newChannel(stalledDisk), 2, 4);
    file.write(ByteBuffer.allocate(bytes));
    diskReady.complete(null);
    new Recording(new Console(out, out, 0), 3, Path.of("inputs.bin"), file).close();
    return text.toString(UTF_8);
  }
}
