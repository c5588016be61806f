package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.data.SparseRows;
import dev.starling.model.Layer;
import dev.starling.summary.NumberFormats;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the dead ReLU units of an MLP: those that output 0 for every sample. Used once. */
final class DeadUnits {
  private final List<Layer> hidden;
  private final float[] theta;
  private final List<BitSet> alive;

  private DeadUnits(List<Layer> hidden, float[] theta) {
    this.hidden = hidden;
    this.theta = theta;
    alive = hidden.stream().map(layer -> new BitSet()).toList();
  }

  /**
   * Returns a note on the hidden layers in which most units are dead; empty if there are none.
   *
   * @param layers those of a model whose first layer reads the features
   */
  static Optional<String> note(List<Layer> layers, float[] theta, DataSet samples) {
    DeadUnits units =
        new DeadUnits(
            layers.stream().takeWhile(layer -> layer.end() == Layer.End.RELU).toList(), theta);
    // A healthy network shows half of its units within a few samples.
    for (int row = 0; row < samples.size() && units.mostlyDead().findAny().isPresent(); row++) {
      units.forward(samples, row);
    }
    String counts = units.mostlyDead().mapToObj(units::describe).collect(Collectors.joining(", "));
    return counts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "dead ReLU units, which output 0 for all of %s samples: %s; if the model underfits, lower the learning rate or the weight decay"
                .formatted(NumberFormats.count(samples.size()), counts));
  }

  private IntStream mostlyDead() {
    return IntStream.range(0, hidden.size())
        .filter(layer -> 2 * alive.get(layer).cardinality() < hidden.get(layer).outputs());
  }

  private String describe(int layer) {
    int width = hidden.get(layer).outputs();
    return "%d of %d in hidden layer %d"
        .formatted(width - alive.get(layer).cardinality(), width, layer + 1);
  }

  private void forward(DataSet samples, int row) {
    float[] inputs = new float[0];
    for (int index = 0; index < hidden.size(); index++) {
      Layer layer = hidden.get(index);
      float[] sums = Arrays.copyOfRange(theta, layer.biases(), layer.biases() + layer.outputs());
      if (index == 0) {
        addFeatures(layer, samples, row, sums);
      }
      for (int input = 0; input < inputs.length; input++) {
        add(layer, input, Math.max(0, inputs[input]), sums);
      }
      IntStream.range(0, sums.length).filter(unit -> sums[unit] > 0).forEach(alive.get(index)::set);
      inputs = sums;
    }
  }

  private void addFeatures(Layer layer, DataSet samples, int row, float[] sums) {
    if (samples.isSparse()) {
      SparseRows rows = samples.sparseRows();
      for (int entry = rows.start(row); entry < rows.start(row + 1); entry++) {
        add(layer, rows.column(entry), rows.value(entry), sums);
      }
      return;
    }
    float[] features = new float[samples.features()];
    samples.copyRow(row, features);
    for (int feature = 0; feature < features.length; feature++) {
      add(layer, feature, features[feature], sums);
    }
  }

  private void add(Layer layer, int input, float value, float[] sums) {
    if (value != 0) {
      int weights = layer.weights() + input * sums.length;
      for (int unit = 0; unit < sums.length; unit++) {
        sums[unit] += value * theta[weights + unit];
      }
    }
  }
}
