package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;

/**
 * Generates the embedded {@code fashion-mini} from the first 6,000 training and first 1,000 test
 * images of Fashion-MNIST. Images are downsampled from 28×28 to 14×14 by 2×2 average pooling,
 * rounded half up. Labels are unchanged.
 *
 * <p>Takes two arguments: the directory of the four original files, and the output directory. The
 * uncompressed bytes are the same on every machine; the compressed ones depend on the JDK's zlib.
 */
public final class FashionMini {
  static final String NAME = "fashion-mini";
  private static final int TRAIN_IMAGES = 6_000;
  private static final int TEST_IMAGES = 1_000;

  private FashionMini() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 2) {
      throw new IllegalArgumentException(
          "two folders are needed: the one of Fashion-MNIST and the one to write to; got "
              + args.length);
    }
    Path source = Path.of(args[0]);
    Path target = Files.createDirectories(Path.of(args[1]));
    for (String fileName :
        new String[] {
          IdxFolder.TRAIN_IMAGES,
          IdxFolder.TRAIN_LABELS,
          IdxFolder.TEST_IMAGES,
          IdxFolder.TEST_LABELS
        }) {
      try (OutputStream out =
          new GZIPOutputStream(Files.newOutputStream(target.resolve(fileName + ".gz")))) {
        out.write(toBytes(make(source, fileName)));
      }
    }
  }

  /** Returns the reduced version of one of Fashion-MNIST's four files. */
  static IdxArray make(Path source, String fileName) {
    int count = fileName.startsWith("train") ? TRAIN_IMAGES : TEST_IMAGES;
    boolean images = fileName.contains("images");
    IdxArray whole =
        IdxFolder.array(
            name -> DataFile.open(IdxFolder.require(source, name)),
            source.toString(),
            fileName,
            images ? IdxArray.IMAGE_DIMENSIONS : IdxArray.LABEL_DIMENSIONS);
    if (whole.count() < count) {
      throw new DataException(
          fileName + " holds " + whole.count() + " items; at least " + count + " are needed");
    }
    return images ? pooled(whole, count) : firstLabels(whole, count);
  }

  /**
   * Returns the first {@code count} images at half the height and width; an odd last row or column
   * is dropped.
   */
  static IdxArray pooled(IdxArray images, int count) {
    int rows = images.sizes()[1] / 2;
    int columns = images.sizes()[2] / 2;
    byte[] pooled = new byte[count * rows * columns];
    int next = 0;
    for (int image = 0; image < count; image++) {
      for (int row = 0; row < rows; row++) {
        for (int column = 0; column < columns; column++) {
          pooled[next++] = (byte) mean(images, image, 2 * row, 2 * column);
        }
      }
    }
    return new IdxArray(new int[] {count, rows, columns}, pooled);
  }

  private static int mean(IdxArray images, int image, int row, int column) {
    int width = images.sizes()[2];
    int corner = row * width + column;
    int sum =
        images.value(image, corner)
            + images.value(image, corner + 1)
            + images.value(image, corner + width)
            + images.value(image, corner + width + 1);
    return (sum + 2) / 4;
  }

  private static IdxArray firstLabels(IdxArray labels, int count) {
    byte[] first = new byte[count];
    for (int i = 0; i < count; i++) {
      first[i] = (byte) labels.value(i, 0);
    }
    return new IdxArray(new int[] {count}, first);
  }

  /** Returns the array in uncompressed IDX format. */
  static byte[] toBytes(IdxArray array) {
    ByteBuffer buffer =
        ByteBuffer.allocate(Integer.BYTES * (1 + array.sizes().length) + array.values().length);
    buffer.putInt(IdxArray.UNSIGNED_BYTE | array.sizes().length);
    for (int size : array.sizes()) {
      buffer.putInt(size);
    }
    return buffer.put(array.values()).array();
  }
}
