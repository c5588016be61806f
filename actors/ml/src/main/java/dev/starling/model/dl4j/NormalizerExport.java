package dev.starling.model.dl4j;

import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerMinMaxScaler;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerStandardize;
import org.nd4j.linalg.dataset.api.preprocessor.serializer.NormalizerSerializer;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Writes the scales of a schema as a DL4J normalizer. Stateless.
 *
 * <p>DL4J raises every deviation and range to at least 10⁻⁵. Smaller deviations are therefore
 * written as a min-max scaler from [mean, mean + k·deviation] to [0, k], which is the same function
 * for every k.
 */
final class NormalizerExport {
  /** Stands for a deviation of 0: a constant feature divided by it becomes 0. */
  private static final double OF_CONSTANTS = 1e30;

  private NormalizerExport() {}

  /** Returns the content of {@code normalizer.bin} for {@code data}. */
  static byte[] of(DataSchema data) {
    List<Scale> features = data.scales();
    List<Scale> target = data.target().isNumber() ? List.of(data.target().scale()) : List.of();
    List<Scale> varying =
        Stream.concat(features.stream(), target.stream())
            .filter(scale -> scale.deviation() > 0)
            .toList();
    return serialized(
        varying.stream().allMatch(scale -> (float) scale.deviation() >= (float) Nd4j.EPS_THRESHOLD)
            ? standardize(features, target)
            : minMax(features, target, stretch(varying)));
  }

  static byte[] serialized(DataNormalization normalizer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Uncheck.run(() -> NormalizerSerializer.getDefault().write(normalizer, bytes));
    return bytes.toByteArray();
  }

  private static DataNormalization standardize(List<Scale> features, List<Scale> target) {
    INDArray means = row(features, Scale::mean);
    INDArray deviations = row(features, NormalizerExport::divisor);
    return target.isEmpty()
        ? new NormalizerStandardize(means, deviations)
        : new NormalizerStandardize(
            means, deviations, row(target, Scale::mean), row(target, NormalizerExport::divisor));
  }

  private static DataNormalization minMax(List<Scale> features, List<Scale> target, double k) {
    ToDoubleFunction<Scale> upper =
        scale -> Math.min(Float.MAX_VALUE / 2, scale.mean() + k * divisor(scale));
    NormalizerMinMaxScaler scaler = new NormalizerMinMaxScaler(0, k);
    scaler.setFeatureStats(row(features, Scale::mean), row(features, upper));
    if (!target.isEmpty()) {
      scaler.fitLabel(true);
      scaler.setLabelStats(row(target, Scale::mean), row(target, upper));
    }
    return scaler;
  }

  /** Chooses k so that every range is at least 1 and is not rounded away beside its mean. */
  private static double stretch(List<Scale> varying) {
    return varying.stream()
        .mapToDouble(scale -> Math.max(1, Math.abs(scale.mean())) / scale.deviation())
        .max()
        .orElseThrow();
  }

  private static double divisor(Scale scale) {
    return scale.deviation() == 0 ? OF_CONSTANTS : scale.deviation();
  }

  private static INDArray row(List<Scale> scales, ToDoubleFunction<Scale> value) {
    float[] row = new float[scales.size()];
    for (int i = 0; i < row.length; i++) {
      row[i] = (float) value.applyAsDouble(scales.get(i));
    }
    return Nd4j.create(row, new int[] {1, row.length}, 'c');
  }
}
