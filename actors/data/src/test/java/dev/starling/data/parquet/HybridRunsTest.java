package dev.starling.data.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.junit.jupiter.api.Test;

class HybridRunsTest {
  private static final long SEED = 87;

  @Test
  void shouldDecodeWhatTheReferenceEncoderWritesInAnySteps() throws IOException {
    Random random = new Random(SEED);
    for (int width = 0; width <= Integer.SIZE; width++) {
      int[] values = new int[3000];
      try (var encoder =
          new RunLengthBitPackingHybridEncoder(width, 64, 1 << 16, new HeapByteBufferAllocator())) {
        for (int i = 0; i < values.length; i++) {
          values[i] =
              i > 1000 && random.nextInt(10) > 0
                  ? values[i - 1]
                  : (int) random.nextLong(1L << width);
          encoder.writeInt(values[i]);
        }
        HybridRuns runs = new HybridRuns(width, encoder.toBytes().toInputStream());
        int from = 0;
        while (from < values.length) {
          int[] read = new int[Math.min(values.length - from, random.nextInt(100))];
          runs.read(read, read.length);
          assertThat(read)
              .as("width %d, seed %d", width, SEED)
              .isEqualTo(Arrays.copyOfRange(values, from, from + read.length));
          from += read.length;
        }
      }
    }
  }
}
