package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.data.SourceRows;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.SchemaChange;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Reads the four IDX files of an MNIST-style data set. Pixels are scaled to [0, 1]. The test set is
 * kept as it is, and a tenth of the training set is held out for validation.
 */
final class IdxFolder {
  static final String TRAIN_IMAGES = "train-images-idx3-ubyte";
  static final String TRAIN_LABELS = "train-labels-idx1-ubyte";
  static final String TEST_IMAGES = "t10k-images-idx3-ubyte";
  static final String TEST_LABELS = "t10k-labels-idx1-ubyte";

  static final int BRIGHTEST = 255;
  private static final double MIN_DEVIATION = 0.001;
  private static final float[] BRIGHTNESS = new float[BRIGHTEST + 1];

  static {
    for (int i = 0; i < BRIGHTNESS.length; i++) {
      BRIGHTNESS[i] = (float) i / BRIGHTEST;
    }
  }

  private IdxFolder() {}

  /** Opens one of the four files by its standard name. */
  interface Opener {
    /** Returns the file's decompressed bytes. */
    InputStream open(String fileName) throws IOException;
  }

  /**
   * Returns whether {@code folder} has the training images, and so should have the other three
   * files.
   */
  static boolean isPresent(Path folder) {
    return locate(folder, TRAIN_IMAGES) != null;
  }

  /** Returns whether {@code folder} has test images but no training images. */
  static boolean hasOnlyTestSet(Path folder) {
    return locate(folder, TEST_IMAGES) != null && !isPresent(folder);
  }

  /** Reads the folder that a source names. */
  static DataSplit open(SourceSpec source, long seed) {
    source.requireOptionsAmong(Set.of("classes", "mean", "std", ReadingVersion.OPTION));
    int classes = source.whole("classes", 0, 2);
    Path folder = source.path();
    Path last = folder.toAbsolutePath().normalize().getFileName();
    return read(
        last == null ? folder.toString() : last.toString(),
        folder,
        classes,
        seed,
        source.validates());
  }

  /**
   * Reads the four files in {@code folder}, gzipped or not, with "-idx3" or ".idx3" in their names.
   *
   * @param classes the number of classes, or 0 to infer it from the training labels, which must
   *     then include every class from 0 to the largest
   */
  static DataSplit read(String name, Path folder, int classes, long seed, boolean validates) {
    if (!Files.isDirectory(folder)) {
      throw new DataException(
          "%s is not a folder; expected a folder with the four IDX files (%s[.gz] and so on)"
              .formatted(folder, TRAIN_IMAGES));
    }
    return read(
        name, fileName -> DataFile.open(require(folder, fileName)), classes, seed, validates);
  }

  static DataSplit read(String name, Opener opener, int classes, long seed, boolean validates) {
    IdxArray trainImages = array(opener, name, TRAIN_IMAGES, IdxArray.IMAGE_DIMENSIONS);
    IdxArray trainLabels = array(opener, name, TRAIN_LABELS, IdxArray.LABEL_DIMENSIONS);
    IdxArray testImages = array(opener, name, TEST_IMAGES, IdxArray.IMAGE_DIMENSIONS);
    IdxArray testLabels = array(opener, name, TEST_LABELS, IdxArray.LABEL_DIMENSIONS);
    int known = classes > 0 ? classes : classesOf(name + "/" + TRAIN_LABELS, trainLabels);
    requireLabels(name + "/" + TRAIN_LABELS, trainImages, trainLabels, known);
    requireLabels(name + "/" + TEST_LABELS, testImages, testLabels, known);
    byte[] parts =
        validates
            ? HoldOut.trainAndValidationParts(name, trainImages.count(), seed)
            : new byte[trainImages.count()];
    int[] testRows = IntStream.range(0, testImages.count()).toArray();
    try {
      IntFunction<DataSet> set =
          part ->
              dataSet(
                  name + (part == 0 ? " train" : " validation"),
                  trainImages,
                  trainLabels,
                  HoldOut.rowsOf(part, parts),
                  known);
      DataSet train = set.apply(0);
      return new DataSplit(
              train,
              validates ? set.apply(1) : train,
              dataSet(name + " test", testImages, testLabels, testRows, known),
              pixels(trainImages.itemLength(), BRIGHTEST, known))
          .withSourceRows(SourceRows.of(parts));
    } catch (OutOfMemoryError full) {
      throw trainImages.tooLarge(name, full);
    }
  }

  /** Returns the schema of images whose raw pixel values range from 0 to {@code brightest}. */
  static DataSchema pixels(int count, int brightest, int classes) {
    return DataSchema.ofNumbers("pixel", count, new Scale(0, brightest), Target.unnamed(classes));
  }

  /** Applies the options {@code mean} and {@code std}, as torchvision's {@code Normalize} does. */
  static DataSplit normalized(SourceSpec source, DataSplit images) {
    if (!source.has("mean") && !source.has("std")) {
      return images;
    }
    double brightest = images.schema().scales().get(0).deviation();
    Scale scale =
        new Scale(
            brightest * source.number("mean", 0, 0),
            brightest * source.number("std", 1, MIN_DEVIATION));
    return SchemaChange.of(images, images.schema().rescaled(pixel -> scale, Scale.NONE));
  }

  /**
   * Reads one image file and its label file.
   *
   * @param classes as for {@link #read(String, Path, int, long, boolean)}
   */
  static DataSet readPair(Path folder, String imagesName, String labelsName, int classes) {
    String name = folder.toString();
    Opener opener = fileName -> DataFile.open(require(folder, fileName));
    IdxArray images = array(opener, name, imagesName, IdxArray.IMAGE_DIMENSIONS);
    IdxArray labels = array(opener, name, labelsName, IdxArray.LABEL_DIMENSIONS);
    int known = classes > 0 ? classes : classesOf(name + "/" + labelsName, labels);
    requireLabels(name + "/" + labelsName, images, labels, known);
    return dataSet(name, images, labels, IntStream.range(0, images.count()).toArray(), known);
  }

  /** Reads one of the four files; {@code name} identifies the data set in error messages. */
  static IdxArray array(Opener opener, String name, String fileName, int dimensions) {
    String fullName = name + "/" + fileName;
    try (InputStream in = opener.open(fileName)) {
      return IdxArray.read(in, fullName, dimensions);
    } catch (IOException e) {
      throw DataFile.unreadable(fullName, e);
    }
  }

  static Path require(Path folder, String fileName) {
    Path file = locate(folder, fileName);
    if (file == null) {
      throw new DataException(folder + " lacks " + fileName + " (or " + fileName + ".gz)");
    }
    return file;
  }

  /** Finds the file under one of its common names, or returns null. */
  private static Path locate(Path folder, String fileName) {
    String dotted = fileName.replace("-idx", ".idx");
    for (String candidate : new String[] {fileName, fileName + ".gz", dotted, dotted + ".gz"}) {
      Path file = folder.resolve(candidate);
      if (Files.isRegularFile(file)) {
        return file;
      }
    }
    return null;
  }

  // Rows are gathered from the bytes: a float copy of all rows first would double the memory.
  private static DataSet dataSet(
      String name, IdxArray images, IdxArray labels, int[] rows, int classes) {
    int features = images.itemLength();
    float[] featureArray = new float[Math.multiplyExact(rows.length, features)];
    float[] targets = new float[rows.length];
    for (int i = 0; i < rows.length; i++) {
      images.copyItem(rows[i], BRIGHTNESS, featureArray, i * features);
      targets[i] = labels.value(rows[i], 0);
    }
    return new DataSet(name, features, classes, featureArray, targets);
  }

  private static void requireLabels(String name, IdxArray images, IdxArray labels, int classes) {
    if (images.count() != labels.count()) {
      throw new DataException(
          name + " has " + labels.count() + " labels for " + images.count() + " images");
    }
    for (int i = 0; i < labels.count(); i++) {
      if (labels.value(i, 0) >= classes) {
        throw new DataException(
            "%s has the label %s in row %s; labels must be between 0 and %s"
                .formatted(name, labels.value(i, 0), i + 1, classes - 1));
      }
    }
  }

  // Requires every label up to the largest: one corrupt byte would otherwise create dozens of
  // empty classes.
  private static int classesOf(String name, IdxArray labels) {
    boolean[] seen = new boolean[BRIGHTNESS.length];
    int rowOfLargest = 0;
    for (int i = 0; i < labels.count(); i++) {
      seen[labels.value(i, 0)] = true;
      rowOfLargest = labels.value(i, 0) > labels.value(rowOfLargest, 0) ? i : rowOfLargest;
    }
    int largest = labels.value(rowOfLargest, 0);
    for (int label = 0; label < largest; label++) {
      if (!seen[label]) {
        throw new DataException(
            "%s has the label %s in row %s but no label %s; if this is intended, add ?classes=%s"
                .formatted(name, largest, rowOfLargest + 1, label, largest + 1));
      }
    }
    return Math.max(2, largest + 1);
  }
}
