package dev.starling.model.dl4j;

import dev.starling.model.Convolution;
import dev.starling.model.ConvolutionalNetwork.Shape;
import dev.starling.model.Model;
import java.util.List;
import org.deeplearning4j.nn.conf.ConvolutionMode;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.conf.layers.SubsamplingLayer;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/**
 * LeNet for square images: two 5 × 5 convolutions, each followed by 2 × 2 max pooling, then a dense
 * layer and a softmax output. Based on LeCun, Bottou, Bengio and Haffner, "Gradient-based learning
 * applied to document recognition" (1998), with the layer widths of DL4J's examples.
 */
final class LeNet {
  private static final int[] WINDOW = {5, 5};
  private static final int[] POOL = {2, 2};
  private static final int FIRST_MAPS = 20;
  private static final int SECOND_MAPS = 50;
  private static final int HIDDEN = 500;

  /**
   * Smaller images get "same" padding, because the second convolution would shrink them to nothing.
   */
  private static final int SMALLEST_WITHOUT_MARGIN = 16;

  private static final int SMALLEST = 4;
  private static final int COLOURS = 3;

  private LeNet() {}

  /** Implements {@link dev.starling.model.ModelSpec#create}. */
  static Model create(int features, int classes, int maxBatch) {
    return new LeNetModel(shape(features, classes), classes, maxBatch);
  }

  /** Creates the same model computed by DL4J, as earlier releases did. It rounds differently. */
  static Model createInDl4j(int features, int classes, int maxBatch) {
    return network(shape(features, classes), classes).create(features, classes, maxBatch);
  }

  static NetworkSpec network(Shape shape, int classes) {
    return NetworkSpec.of("lenet", layers(shape, classes).toJson());
  }

  /**
   * Returns the network configuration for images of {@code features} values.
   *
   * @throws IllegalArgumentException if that is not the size of a square image with one or three
   *     channels
   */
  static MultiLayerConfiguration layers(int features, int classes) {
    return layers(shape(features, classes), classes);
  }

  private static Shape shape(int features, int classes) {
    if (classes < 2) {
      throw new IllegalArgumentException(
          "the model lenet is a classifier, but the data have a regression target;"
              + " use linear or mlp");
    }
    int channels = isSquare(features) ? 1 : COLOURS;
    int side = (int) StrictMath.sqrt((double) features / channels);
    if (side * side * channels != features || side < SMALLEST) {
      throw new IllegalArgumentException(
          "the model lenet expects square greyscale or RGB images; the data have "
              + features
              + " features, which match neither; use softmax or mlp");
    }
    int padding = side < SMALLEST_WITHOUT_MARGIN ? Convolution.KERNEL / 2 : 0;
    Convolution first = new Convolution(channels, side, side, FIRST_MAPS, padding, padding > 0);
    return new Shape(first, first.then(SECOND_MAPS, padding), List.of(HIDDEN));
  }

  private static MultiLayerConfiguration layers(Shape shape, int classes) {
    Convolution first = shape.first();
    ConvolutionMode mode = first.padding() > 0 ? ConvolutionMode.Same : ConvolutionMode.Truncate;
    return new NeuralNetConfiguration.Builder()
        .seed(0)
        .weightInit(WeightInit.XAVIER)
        .convolutionMode(mode)
        .list()
        .layer(convolution(FIRST_MAPS))
        .layer(pool())
        .layer(convolution(SECOND_MAPS))
        .layer(pool())
        .layer(new DenseLayer.Builder().nOut(HIDDEN).activation(Activation.RELU).build())
        .layer(
            new OutputLayer.Builder(LossFunction.MCXENT)
                .nOut(classes)
                .activation(Activation.SOFTMAX)
                .build())
        .setInputType(InputType.convolutionalFlat(first.height(), first.width(), first.channels()))
        .build();
  }

  private static ConvolutionLayer convolution(int maps) {
    return new ConvolutionLayer.Builder(WINDOW).nOut(maps).activation(Activation.RELU).build();
  }

  private static SubsamplingLayer pool() {
    return new SubsamplingLayer.Builder(SubsamplingLayer.PoolingType.MAX)
        .kernelSize(POOL)
        .stride(POOL)
        .build();
  }

  private static boolean isSquare(int number) {
    int root = (int) StrictMath.sqrt(number);
    return root * root == number;
  }
}
