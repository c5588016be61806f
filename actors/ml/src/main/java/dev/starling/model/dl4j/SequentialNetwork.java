package dev.starling.model.dl4j;

import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.MultiLayerUpdater;
import org.nd4j.linalg.api.ndarray.INDArray;

/** Adapter for a DL4J {@code MultiLayerNetwork}. */
record SequentialNetwork(MultiLayerNetwork list) implements Dl4jNetwork {
  @Override
  public Model network() {
    return list;
  }

  @Override
  public Layer[] layers() {
    return list.getLayers();
  }

  @Override
  public List<Trainable> inOrder() {
    return List.of(list.getLayers());
  }

  @Override
  public Optional<ConvolutionLayer> first() {
    boolean isAdapted = list.getLayerWiseConfigurations().getInputPreProcess(0) != null;
    return !isAdapted && list.getLayer(0).conf().getLayer() instanceof ConvolutionLayer images
        ? Optional.of(images)
        : Optional.empty();
  }

  @Override
  public Layer last() {
    return list.getOutputLayer();
  }

  @Override
  public void take(INDArray features, INDArray labels, INDArray weights) {
    list.setInput(features);
    list.setLabels(labels);
    if (weights != null) {
      list.setLayerMaskArrays(null, weights);
    }
  }

  @Override
  public INDArray output(INDArray features) {
    list.clearLayerMaskArrays();
    return list.output(features, false);
  }

  @Override
  public BaseMultiLayerUpdater<?> newUpdater() {
    return new MultiLayerUpdater(list);
  }

  @Override
  public int iteration() {
    return list.getLayerWiseConfigurations().getIterationCount();
  }

  @Override
  public int epoch() {
    return list.getLayerWiseConfigurations().getEpochCount();
  }

  @Override
  public void setProgress(int iteration, int epoch) {
    list.getLayerWiseConfigurations().setIterationCount(iteration);
    list.getLayerWiseConfigurations().setEpochCount(epoch);
  }
}
