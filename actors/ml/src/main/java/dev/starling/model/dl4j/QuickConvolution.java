package dev.starling.model.dl4j;

import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.bytedeco.javacpp.FloatPointer;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.conf.CNN2DFormat;
import org.deeplearning4j.nn.conf.ConvolutionMode;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer.AlgoMode;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer.BwdDataAlgo;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer.BwdFilterAlgo;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer.FwdAlgo;
import org.deeplearning4j.nn.gradient.DefaultGradient;
import org.deeplearning4j.nn.gradient.Gradient;
import org.deeplearning4j.nn.layers.convolution.ConvolutionHelper;
import org.deeplearning4j.nn.layers.convolution.ConvolutionLayer;
import org.deeplearning4j.nn.params.ConvolutionParamInitializer;
import org.deeplearning4j.nn.workspace.ArrayType;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.deeplearning4j.util.ConvolutionUtils;
import org.nd4j.common.primitives.Pair;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.memory.MemoryWorkspace;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.api.shape.Shape;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Installs an {@link ImageConvolution} in a DL4J layer through the helper hook meant for cuDNN.
 * DL4J's own convolution lays out feature maps in a different order than the following layers read
 * them, which cost four fifths of LeNet's time. Supports one image size; used by one thread at a
 * time.
 */
final class QuickConvolution implements ConvolutionHelper, AutoCloseable {
  private final boolean hasBias;
  private ImageConvolution convolution;

  private QuickConvolution(boolean hasBias) {
    this.hasBias = hasBias;
  }

  /**
   * Installs a helper in each plain float32 convolution among {@code layers}.
   *
   * @return the helpers, which the caller must close
   */
  static List<QuickConvolution> in(Layer[] layers) {
    List<QuickConvolution> all = new ArrayList<>();
    for (Layer layer : layers) {
      // Skip layers with weight noise: with a helper, DL4J would keep one batch's noise forever.
      if (layer instanceof ConvolutionLayer plain
          && plain.getClass() == ConvolutionLayer.class
          && plain.layerConf().getCnn2dDataFormat() == CNN2DFormat.NCHW
          && plain.layerConf().getWeightNoise() == null) {
        all.add(in(plain));
      }
    }
    return all;
  }

  private static QuickConvolution in(ConvolutionLayer layer) {
    QuickConvolution quick = new QuickConvolution(layer.hasBias());
    try {
      Field helper = ConvolutionLayer.class.getDeclaredField("helper");
      helper.setAccessible(true);
      helper.set(layer, quick);
    } catch (ReflectiveOperationException other) {
      throw new LinkageError(
          "the DL4J version differs from the one that Starling was built with", other);
    }
    return quick;
  }

  @Override
  public INDArray preOutput(
      INDArray input,
      INDArray weights,
      INDArray bias,
      int[] kernel,
      int[] strides,
      int[] pad,
      AlgoMode mode,
      FwdAlgo fwdAlgo,
      ConvolutionMode convolutionMode,
      int[] dilation,
      CNN2DFormat format,
      LayerWorkspaceMgr workspaceMgr) {
    int[] size =
        ConvolutionUtils.getOutputSize(
            input,
            kernel,
            strides,
            convolutionMode == ConvolutionMode.Same ? null : pad,
            convolutionMode,
            dilation,
            format);
    if (convolution == null) {
      ImageWindows.Axis[] axes = new ImageWindows.Axis[2];
      for (int i = 0; i < axes.length; i++) {
        axes[i] =
            new ImageWindows.Axis(
                (int) input.size(2 + i), kernel[i], strides[i], pad[i], dilation[i], size[i]);
      }
      // Memory allocated inside a DL4J workspace is reclaimed after the batch.
      try (MemoryWorkspace outside = Nd4j.getMemoryManager().scopeOutOfWorkspaces()) {
        convolution =
            new ImageConvolution(
                new ImageWindows((int) input.size(1), axes[0], axes[1]), (int) weights.size(0));
      }
    }
    long[] shape = {input.size(0), weights.size(0), size[0], size[1]};
    INDArray sums =
        workspaceMgr.createUninitialized(ArrayType.ACTIVATIONS, DataType.FLOAT, shape, 'c');
    INDArray images = inOrder(input);
    convolution.setWeights(memoryOf(weights));
    try {
      convolution.forward(memoryOf(images), biasOf(bias), memoryOf(sums));
    } finally {
      Reference.reachabilityFence(images);
    }
    return sums;
  }

  /** Relies on DL4J having run the forward pass with the same weights. */
  @Override
  public Pair<Gradient, INDArray> backpropGradient(
      INDArray input,
      INDArray weights,
      INDArray bias,
      INDArray delta,
      int[] kernel,
      int[] strides,
      int[] pad,
      INDArray biasGradView,
      INDArray weightGradView,
      IActivation afn,
      AlgoMode mode,
      BwdFilterAlgo bwdFilterAlgo,
      BwdDataAlgo bwdDataAlgo,
      ConvolutionMode convolutionMode,
      int[] dilation,
      CNN2DFormat format,
      LayerWorkspaceMgr workspaceMgr) {
    INDArray byPixels =
        workspaceMgr.createUninitialized(
            ArrayType.ACTIVATION_GRAD, DataType.FLOAT, input.shape(), 'c');
    INDArray images = inOrder(input);
    INDArray deltas = inOrder(delta);
    try {
      convolution.backward(
          memoryOf(images),
          memoryOf(deltas),
          memoryOf(weightGradView),
          biasOf(biasGradView),
          memoryOf(byPixels));
    } finally {
      Reference.reachabilityFence(images);
      Reference.reachabilityFence(deltas);
    }
    Gradient gradient = new DefaultGradient();
    if (hasBias) {
      gradient.setGradientFor(ConvolutionParamInitializer.BIAS_KEY, biasGradView);
    }
    gradient.setGradientFor(ConvolutionParamInitializer.WEIGHT_KEY, weightGradView, 'c');
    return new Pair<>(gradient, byPixels);
  }

  @Override
  public INDArray activate(INDArray z, IActivation afn, boolean training) {
    return afn.getActivation(z, training);
  }

  @Override
  public boolean checkSupported() {
    return true;
  }

  @Override
  public Map<String, Long> helperMemoryUse() {
    return Map.of();
  }

  @Override
  public void close() {
    CloseHelper.close(convolution);
  }

  /**
   * Returns the bias, or a dummy buffer if there is none: DL4J's placeholder may not be float32.
   */
  private FloatBuffer biasOf(INDArray bias) {
    return hasBias ? memoryOf(bias) : FloatBuffer.allocate((int) bias.length());
  }

  private static INDArray inOrder(INDArray array) {
    return array.ordering() == 'c' && Shape.hasDefaultStridesForShape(array)
        ? array
        : array.dup('c');
  }

  /** Returns a buffer over a contiguous array's memory, valid while the array is reachable. */
  private static FloatBuffer memoryOf(INDArray array) {
    return new FloatPointer(array.data().addressPointer()).capacity(array.length()).asBuffer();
  }
}
