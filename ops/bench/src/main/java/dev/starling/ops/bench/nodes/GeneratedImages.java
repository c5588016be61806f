package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.process.TemporaryFiles;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Generates synthetic images in MNIST's IDX format for nodes, which read their data from files. The
 * pixel values do not affect throughput.
 */
public final class GeneratedImages {
  private static final int UNSIGNED_BYTE = 0x0800;
  private static final int CLASSES = 10;
  private static final int VALUES = 256;
  private static final List<String> PARTS = List.of("train", "t10k");

  private GeneratedImages() {}

  /**
   * Dimensions of the generated data set.
   *
   * @param samples number of training images; a tenth of them is held out for validation
   * @param tests size of the test set
   * @param side image width and height in pixels
   */
  public record Shape(int samples, int tests, int side) {
    /** Returns the size of an MLP with one hidden layer that classifies these images. */
    int parametersOfMlp(int hidden) {
      return (side * side + 1) * hidden + (hidden + 1) * CLASSES;
    }
  }

  /** Writes the four IDX files to a new {@link TemporaryFiles} folder, which the caller removes. */
  public static Path write(Shape shape) {
    RandomStream random = RandomStream.named(1, "images", 0);
    try {
      Path folder = TemporaryFiles.folder("starling-bench-data-");
      for (String part : PARTS) {
        int count = part.equals("train") ? shape.samples() : shape.tests();
        Files.write(
            folder.resolve(part + "-images-idx3-ubyte"),
            array(random, VALUES, count, shape.side(), shape.side()));
        Files.write(folder.resolve(part + "-labels-idx1-ubyte"), array(random, CLASSES, count));
      }
      return folder;
    } catch (IOException fault) {
      throw new UncheckedIOException("the data cannot be written: " + fault.getMessage(), fault);
    }
  }

  /** Encodes a random IDX array. Half of the pixels are 0, as in real images. */
  private static byte[] array(RandomStream random, int values, int... sizes) {
    int length = 1;
    for (int size : sizes) {
      length = Math.multiplyExact(length, size);
    }
    ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES * (1 + sizes.length) + length);
    buffer.putInt(UNSIGNED_BYTE | sizes.length);
    for (int size : sizes) {
      buffer.putInt(size);
    }
    for (int i = 0; i < length; i++) {
      boolean isBlank = values == VALUES && random.nextInt(2) == 0;
      buffer.put((byte) (isBlank ? 0 : i < values ? i : random.nextInt(values)));
    }
    return buffer.array();
  }
}
