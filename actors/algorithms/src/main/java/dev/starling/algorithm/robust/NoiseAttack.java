package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;

/** Adds Gaussian noise to each parameter. */
final class NoiseAttack implements Attack {
  private final double deviation;
  private RandomStream random;

  NoiseAttack(double deviation, long seed) {
    this.deviation = deviation;
    random = RandomStream.named(seed, "attack", 0);
  }

  @Override
  public void alter(ParameterVector sent) {
    for (int i = 0; i < sent.length(); i++) {
      sent.set(i, (float) (sent.get(i) + deviation * random.nextGaussian()));
    }
  }

  @Override
  public void save(StateWriter out) {
    out.putLong(random.state());
  }

  @Override
  public void restore(StateReader in) {
    random = RandomStream.restored(in.getLong());
  }
}
