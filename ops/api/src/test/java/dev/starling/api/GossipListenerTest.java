package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.List;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.junit.jupiter.api.Test;

class GossipListenerTest {
  @Test
  void shouldLocateTheTensorsOfAGraphWhoseLayersWereAddedInReverse() {
    ComputationGraph graph =
        new ComputationGraph(
            new NeuralNetConfiguration.Builder()
                .graphBuilder()
                .addInputs("in")
                .addLayer("out", new OutputLayer.Builder().nIn(3).nOut(2).build(), "batch_norm")
                .addLayer(
                    "batch_norm",
                    new BatchNormalization.Builder().useLogStd(false).nIn(3).nOut(3).build(),
                    "in")
                .setOutputs("out")
                .build());
    graph.init();

    TensorSpans spans = GossipListener.spansOf(graph);

    List<String> found = new ArrayList<>();
    for (int start = 0; start < graph.numParams(); start = spans.endAt(start)) {
      found.add(start + " " + spans.kindAt(start));
    }
    assertThat(found)
        .containsExactly(
            "0 WEIGHTS", "3 WEIGHTS", "6 STATISTIC", "9 VARIANCE", "12 WEIGHTS", "18 WEIGHTS");
  }
}
