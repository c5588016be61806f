package dev.starling.model.dl4j;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.conf.ComputationGraphConfiguration;
import org.deeplearning4j.nn.conf.graph.LayerVertex;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.updater.graph.ComputationGraphUpdater;
import org.nd4j.linalg.api.ndarray.INDArray;

/** Adapter for a DL4J {@code ComputationGraph} with one input and one output. */
record GraphNetwork(ComputationGraph graph) implements Dl4jNetwork {
  @Override
  public Model network() {
    return graph;
  }

  @Override
  public boolean isForked() {
    return graph.getNumInputArrays() != 1 || graph.getNumOutputArrays() != 1;
  }

  @Override
  public Layer[] layers() {
    return graph.getLayers();
  }

  @Override
  public List<Trainable> inOrder() {
    return Arrays.stream(graph.topologicalSortOrder())
        .<Trainable>mapToObj(vertex -> graph.getVertices()[vertex])
        .toList();
  }

  @Override
  public Optional<ConvolutionLayer> first() {
    ComputationGraphConfiguration plan = graph.getConfiguration();
    String input = plan.getNetworkInputs().get(0);
    return plan.getVertexInputs().entrySet().stream()
        .filter(vertex -> vertex.getValue().contains(input))
        .map(vertex -> plan.getVertices().get(vertex.getKey()))
        .filter(vertex -> vertex instanceof LayerVertex layer && layer.getPreProcessor() == null)
        .map(vertex -> ((LayerVertex) vertex).getLayerConf().getLayer())
        .filter(ConvolutionLayer.class::isInstance)
        .map(ConvolutionLayer.class::cast)
        .findFirst();
  }

  @Override
  public Layer last() {
    return graph.getOutputLayer(0);
  }

  @Override
  public void take(INDArray features, INDArray labels, INDArray weights) {
    graph.setInputs(features);
    graph.setLabels(labels);
    if (weights != null) {
      graph.setLayerMaskArrays(null, new INDArray[] {weights});
    }
  }

  @Override
  public INDArray output(INDArray features) {
    graph.clearLayerMaskArrays();
    return graph.outputSingle(false, features);
  }

  @Override
  public BaseMultiLayerUpdater<?> newUpdater() {
    return new ComputationGraphUpdater(graph);
  }

  @Override
  public int iteration() {
    return graph.getConfiguration().getIterationCount();
  }

  @Override
  public int epoch() {
    return graph.getConfiguration().getEpochCount();
  }

  @Override
  public void setProgress(int iteration, int epoch) {
    graph.getConfiguration().setIterationCount(iteration);
    graph.getConfiguration().setEpochCount(epoch);
  }
}
