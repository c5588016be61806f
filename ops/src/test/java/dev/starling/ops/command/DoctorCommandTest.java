package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.Capture;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.OpenBlas;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DoctorCommandTest {

  @Test
  void shouldEndWithFourWhenThePortIsTaken() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
      Capture answer =
          Capture.of("doctor", "--bind", "127.0.0.1", "--port", "" + taken.getLocalPort());
      assertThat(answer.exit()).isEqualTo(ExitCode.ENVIRONMENT);
      assertThat(answer.out().lines())
          .anyMatch(
              line -> line.matches("fault +control port +tcp .* is not available: .*; .*ss -.*"))
          .anyMatch(line -> line.matches("fault +address +127.0.0.1 cannot be reached .*"))
          .anyMatch(line -> line.matches("ok +nd4j +native libraries load.*"))
          .anyMatch(line -> line.contains("OpenBLAS uses " + OpenBlas.kernels() + " kernels"));
    }
  }

  @Test
  void shouldPrintNothingButJsonWhenAsked() throws IOException {
    Capture answer = Capture.of("doctor", "--aeron-directory", "/no/such", "--format", "json");
    JsonNode root = new ObjectMapper().readTree(answer.out());
    assertThat(root.get("faults").asInt()).isPositive();
    assertThat(root.get("checks")).hasSize(20);
    assertThat(root.get("checks"))
        .anySatisfy(check -> {
          assertThat(check.get("check").asString()).isEqualTo("driver directory");
          assertThat(check.get("level").asString()).isEqualTo("fault");
          assertThat(check.get("remedy").asString()).contains("--aeron-directory");
        });
  }
}
