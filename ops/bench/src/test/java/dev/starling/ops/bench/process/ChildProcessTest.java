package dev.starling.ops.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
  @Test
  void shouldSkipWhatLibrariesPrintBetweenReplies() throws IOException {
    String gloo = "[Gloo] Rank 0 is connected to 2 peer ranks.\n";
    BufferedReader lines =
        new BufferedReader(new StringReader(gloo + "= ready torch 2.10.0\n= 1.5\n" + gloo));

    assertThat(ChildProcess.nextReply(lines)).isEqualTo("ready torch 2.10.0");
    assertThat(ChildProcess.nextReply(lines)).isEqualTo("1.5");
    assertThat(ChildProcess.nextReply(lines)).isNull();
  }
}
