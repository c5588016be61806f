package dev.starling.model.dl4j;

import dev.starling.model.Batch;
import org.deeplearning4j.nn.conf.CNN2DFormat;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The shape in which a sample enters the first layer: a flat row, or a square image if the network
 * takes images without declaring their size.
 *
 * @param image channels, height and width in the network's order; empty for a flat row
 */
record InputShape(int features, long[] image) {
  private static final long[] ROW = {};

  static InputShape of(Dl4jNetwork layered, int features) {
    return new InputShape(
        features, layered.first().map(images -> image(images, features)).orElse(ROW));
  }

  /** Returns a view of the batch's features, without copying. */
  INDArray view(Batch batch) {
    return shaped(Rows.of(batch.features(), batch.rows(), features));
  }

  INDArray shaped(INDArray rows) {
    return image.length == 0 ? rows : rows.reshape('c', rows.size(0), image[0], image[1], image[2]);
  }

  private static long[] image(ConvolutionLayer first, int features) {
    long channels = first.getNIn();
    long side = (long) StrictMath.sqrt((double) features / channels);
    return first.getCnn2dDataFormat() == CNN2DFormat.NHWC
        ? new long[] {side, side, channels}
        : new long[] {channels, side, side};
  }
}
