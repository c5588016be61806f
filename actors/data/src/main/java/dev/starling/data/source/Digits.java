package dev.starling.data.source;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceRows;
import dev.starling.data.sample.HoldOut;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Loads the embedded handwritten digits, scaling pixel counts of 0 to 16 to features in [0, 1]. The
 * file's format is known, so the table reader is not used: it takes 20 times as long to infer it.
 */
final class Digits {
  static final int CLASSES = 10;
  private static final String NAME = "digits";
  private static final int PIXELS = 64;
  private static final int BRIGHTEST = 16;

  private Digits() {}

  static DataSplit open(long seed, boolean validates) {
    DataSet all = read();
    byte[] partOf = HoldOut.parts(NAME, all.size(), seed, validates, true);
    DataSet train = all.subset(NAME + " train", HoldOut.rowsOf(0, partOf));
    return new DataSplit(
            train,
            validates ? all.subset(NAME + " validation", HoldOut.rowsOf(1, partOf)) : train,
            all.subset(NAME + " test", HoldOut.rowsOf(2, partOf)),
            IdxFolder.pixels(PIXELS, BRIGHTEST, CLASSES))
        .withSourceRows(SourceRows.of(partOf));
  }

  /** Each line has the pixel counts of one image and then its class, separated by commas. */
  private static DataSet read() {
    List<String> lines;
    try (InputStream in = DataSources.resource("digits/digits.csv.gz")) {
      lines = new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    } catch (IOException error) {
      throw new UncheckedIOException("cannot read the digits: " + error.getMessage(), error);
    }
    float[] features = new float[lines.size() * PIXELS];
    float[] targets = new float[lines.size()];
    for (int row = 0; row < targets.length; row++) {
      String[] cells = lines.get(row).split(",", -1);
      for (int pixel = 0; pixel < PIXELS; pixel++) {
        features[row * PIXELS + pixel] = (float) Integer.parseInt(cells[pixel]) / BRIGHTEST;
      }
      targets[row] = Integer.parseInt(cells[PIXELS]);
    }
    return new DataSet(NAME, PIXELS, CLASSES, features, targets);
  }
}
