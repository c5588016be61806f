package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;

/** Single-threaded pass over a model that either copies it or mixes it in frame by frame. */
final class BareMixing extends LoopContender {
  private static final int FRAME = 16_000;
  private static final float WEIGHT = 0.5f;

  private final boolean mixes;
  private final ParameterVector source;
  private final ParameterVector target;
  private final ParameterView frame = new ParameterView();

  BareMixing(String name, int parameters, boolean mixes) {
    super(name);
    this.mixes = mixes;
    source = own(ParameterVector.allocate(parameters));
    target = own(ParameterVector.allocate(parameters));
    source.fill(1);
  }

  @Override
  protected double runBatch() {
    if (mixes) {
      for (int at = 0; at < source.length(); at += FRAME) {
        frame.wrap(source, at, Math.min(FRAME, source.length() - at));
        Kernels.mix(target, at, frame, WEIGHT);
      }
    } else {
      target.copyFrom(source);
    }
    return source.bytes();
  }
}
