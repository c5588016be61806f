package dev.starling.model.dl4j;

import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;
import org.nd4j.linalg.dataset.api.preprocessor.ImagePreProcessingScaler;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerMinMaxScaler;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerStandardize;
import org.nd4j.linalg.dataset.api.preprocessor.serializer.NormalizerSerializer;
import org.nd4j.linalg.dataset.api.preprocessor.serializer.NormalizerType;

/**
 * The {@code normalizer.bin} of a DL4J zip, translated to {@link Scale}s. The bytes are decoded on
 * demand, so a run that does not use the normalizer is never refused for it.
 *
 * <p>The normalizer is applied to the raw values, such as pixels from 0 to 255, or from 0 to 16 for
 * {@code digits}. A regression target is scaled only with {@code fitLabel(true)}. Without a
 * normalizer, the data are scaled as for any other model.
 *
 * @param file name of the zip, for messages
 */
record SavedNormalizer(String file, byte[] bytes) {
  private static final Set<NormalizerType> SUPPORTED =
      Set.of(NormalizerType.STANDARDIZE, NormalizerType.MIN_MAX, NormalizerType.IMAGE_MIN_MAX);

  private static final double ROUNDING = 1e-6;

  /**
   * Returns {@code data} with the scales of this normalizer. A regression target stays unscaled
   * unless the normalizer was fitted to labels.
   *
   * @throws IllegalArgumentException if the normalizer is unsupported or does not fit the data
   */
  DataSchema applyTo(DataSchema data, InputShape shape) {
    DataNormalization normalizer = decode();
    if (normalizer instanceof ImagePreProcessingScaler image) {
      Scale pixel = ofRange(0, image.getMaxPixelVal(), image.getMinRange(), image.getMaxRange());
      return data.scaled(repeated(List.of(pixel), data.features()), Scale.NONE);
    }
    List<Scale> features = scales(normalizer, false);
    // Fitted to images, a normalizer has one entry for each index of their first axis.
    boolean isPerChannel = shape.image().length > 0 && shape.image()[0] == features.size();
    if (features.size() != data.features() && !isPerChannel) {
      throw refusal(
          "was fitted to %d features, and the data have %d"
              .formatted(features.size(), data.features()));
    }
    Scale target = normalizer.isFitLabel() ? target(scales(normalizer, true), data) : Scale.NONE;
    return data.scaled(repeated(features, data.features()), target);
  }

  /** Returns whether {@code data} are scaled exactly as this normalizer scales them. */
  boolean yields(DataSchema data, InputShape shape) {
    try {
      return applyTo(data, shape).equals(data);
    } catch (IllegalArgumentException unusable) {
      return false;
    }
  }

  private DataNormalization decode() {
    NormalizerType type = type();
    if (!SUPPORTED.contains(type)) {
      throw refusal(
          "is of type "
              + type
              + ", and only NormalizerStandardize, NormalizerMinMaxScaler and"
              + " ImagePreProcessingScaler are supported");
    }
    try {
      return NormalizerSerializer.getDefault().restore(new ByteArrayInputStream(bytes));
    } catch (Exception damaged) {
      throw unreadable(damaged);
    }
  }

  /** Reads the header without DL4J, which would load the class that a custom normalizer names. */
  private NormalizerType type() {
    try (DataInputStream header = new DataInputStream(new ByteArrayInputStream(bytes))) {
      header.readUTF();
      header.readInt();
      return NormalizerType.valueOf(header.readUTF());
    } catch (IOException | IllegalArgumentException damaged) {
      throw unreadable(damaged);
    }
  }

  private List<Scale> scales(DataNormalization normalizer, boolean ofLabels) {
    if (normalizer instanceof NormalizerStandardize standard) {
      double[] means = values(ofLabels ? standard.getLabelMean() : standard.getMean());
      double[] deviations = values(ofLabels ? standard.getLabelStd() : standard.getStd());
      return IntStream.range(0, means.length)
          .mapToObj(i -> scale(means[i], deviations[i]))
          .toList();
    }
    NormalizerMinMaxScaler range = (NormalizerMinMaxScaler) normalizer;
    double[] min = values(ofLabels ? range.getLabelMin() : range.getMin());
    double[] max = values(ofLabels ? range.getLabelMax() : range.getMax());
    return IntStream.range(0, min.length)
        .mapToObj(i -> ofRange(min[i], max[i], range.getTargetMin(), range.getTargetMax()))
        .toList();
  }

  private Scale target(List<Scale> labels, DataSchema data) {
    if (data.target().isNumber()) {
      if (labels.size() != 1) {
        throw refusal("was fitted to " + labels.size() + " labels, and the data have 1 target");
      }
      return labels.get(0);
    }
    for (Scale label : labels) {
      if (Math.abs(label.apply(0)) > ROUNDING || Math.abs(label.apply(1) - 1) > ROUNDING) {
        throw refusal("rescales the labels, which must stay 0 and 1 for classification");
      }
    }
    return Scale.NONE;
  }

  /** Returns the scale that maps [min, max] to [targetMin, targetMax]. */
  private Scale ofRange(double min, double max, double targetMin, double targetMax) {
    double deviation = (max - min) / (targetMax - targetMin);
    return scale(min - targetMin * deviation, deviation);
  }

  private Scale scale(double mean, double deviation) {
    if (!Double.isFinite(mean) || !Double.isFinite(deviation) || deviation <= 0) {
      throw refusal("has an empty range or statistics that are not finite");
    }
    return new Scale(mean, deviation);
  }

  /** Repeats each scale equally often, to {@code count} in all. */
  private static List<Scale> repeated(List<Scale> scales, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> scales.get((int) ((long) i * scales.size() / count)))
        .toList();
  }

  private static double[] values(INDArray statistics) {
    return statistics.reshape(statistics.length()).toDoubleVector();
  }

  private IllegalArgumentException unreadable(Exception cause) {
    IllegalArgumentException refusal =
        refusal("is damaged or not in NormalizerSerializer's format");
    refusal.initCause(cause);
    return refusal;
  }

  private IllegalArgumentException refusal(String why) {
    return new IllegalArgumentException(
        "the normalizer in %s %s; set run.normalizer = ignore to train without it"
            .formatted(file, why));
  }
}
