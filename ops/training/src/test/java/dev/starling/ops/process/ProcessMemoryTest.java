package dev.starling.ops.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.metrics.MetricsRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessMemoryTest {
  @Test
  void shouldCountResidentMemoryInMillionsOfBytes(@TempDir Path folder) throws IOException {
    Path status =
        Files.writeString(
            folder.resolve("status"), "Name:\tjava\nVmRSS:\t  250000 kB\nThreads:\t9\n");

    assertThat(ProcessMemory.read(status).residentMegabytes()).isEqualTo(256.0);
  }

  @Test
  void shouldNotKnowResidentMemoryWhereTheMachineDoesNotSay(@TempDir Path folder) {
    assertThat(ProcessMemory.read(folder.resolve("absent")).residentMegabytes()).isNull();
  }

  @Test
  void shouldMeasureThisProcess() {
    MetricsRow.Memory memory = ProcessMemory.now();

    assertThat(memory.heapMegabytes()).isPositive();
    assertThat(memory.residentMegabytes()).isGreaterThan(1);
  }
}
