package dev.starling.model.dl4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import java.util.List;
import org.deeplearning4j.nn.conf.ConvolutionMode;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.junit.jupiter.api.Test;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.learning.config.Sgd;

class QuickConvolutionTest {
  private static final int HEIGHT = 13;
  private static final int WIDTH = 16;
  private static final int CLASSES = 3;

  @Test
  void shouldStepAsDl4jsOwnConvolutionWhateverTheWindowsAre() {
    // To ND4J a seed of 0 is none.
    for (int seed = 1; seed <= 40; seed++) {
      int channels = 1 + seed % 3;
      MultiLayerNetwork theirs = network(seed, channels);
      MultiLayerNetwork ours = network(seed, channels);
      List<QuickConvolution> quick = QuickConvolution.in(ours.getLayers());
      for (int rows : new int[] {3, 1, 2}) {
        INDArray images = Nd4j.rand(rows, channels * HEIGHT * WIDTH);
        INDArray labels = Nd4j.zeros(rows, CLASSES);
        labels.getColumn(rows - 1).assign(1);
        theirs.fit(images, labels);
        ours.fit(images, labels);
      }
      quick.forEach(QuickConvolution::close);

      assertThat(quick).hasSize(2);
      assertThat(ours.params().toFloatVector())
          .as("seed %d", seed)
          .containsExactly(theirs.params().toFloatVector(), within(1e-5f));
    }
  }

  private static MultiLayerNetwork network(int seed, int channels) {
    RandomStream random = RandomStream.named(seed, "windows", 0);
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            new NeuralNetConfiguration.Builder()
                .seed(seed)
                .updater(new Sgd(0.05))
                .list()
                .layer(convolution(random))
                .layer(convolution(random))
                .layer(
                    new OutputLayer.Builder().nOut(CLASSES).activation(Activation.SOFTMAX).build())
                .setInputType(InputType.convolutionalFlat(HEIGHT, WIDTH, channels))
                .build());
    network.init();
    return network;
  }

  private static ConvolutionLayer convolution(RandomStream random) {
    boolean isSame = random.nextInt(2) == 0;
    return new ConvolutionLayer.Builder(1 + random.nextInt(3), 1 + random.nextInt(3))
        .stride(1 + random.nextInt(2), 1 + random.nextInt(2))
        .dilation(1 + random.nextInt(2), 1 + random.nextInt(2))
        .padding(isSame ? 0 : random.nextInt(2), isSame ? 0 : random.nextInt(3))
        .convolutionMode(isSame ? ConvolutionMode.Same : ConvolutionMode.Truncate)
        .hasBias(random.nextInt(3) > 0)
        .nOut(1 + random.nextInt(4))
        .activation(Activation.TANH)
        .helperAllowFallback(false)
        .build();
  }
}
