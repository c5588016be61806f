package dev.starling.sim.staleness;

/**
 * Transmissions that arrive after a fixed hop delay, carrying the source's versions as of the send
 * time. A fixed delay makes delivery FIFO, so in-flight messages are kept in a growable ring
 * buffer. Not thread-safe.
 */
final class DelayedTransmission implements Transmission {
  private static final int FIRST_CAPACITY = 64;

  private final Scheme scheme;
  private final Population population;
  private final double delay;
  private final int width;

  private int capacity = FIRST_CAPACITY;
  private double[] arrivals = new double[FIRST_CAPACITY];
  private int[] targets = new int[FIRST_CAPACITY];
  private PackedRows models;
  private int head;
  private int count;

  DelayedTransmission(Scheme scheme, Population population, double delay) {
    this.scheme = scheme;
    this.population = population;
    this.delay = delay;
    width = population.versions().width();
    models = population.versions().rows().alike(FIRST_CAPACITY);
  }

  @Override
  public void transmit(int source, int target, double time) {
    leave(source, target, time);
    if (scheme == Scheme.EXCHANGE) {
      leave(target, source, time);
    }
  }

  /** Returns the arrival time of the next model; infinite if none is in flight. */
  double nextArrival() {
    return count == 0 ? Double.POSITIVE_INFINITY : arrivals[head];
  }

  /** Delivers the next model. */
  void arrive() {
    population.mix(models, head, targets[head], arrivals[head]);
    head = (head + 1) % capacity;
    count--;
  }

  private void leave(int source, int target, double time) {
    if (count == capacity) {
      grow();
    }
    int place = (head + count) % capacity;
    arrivals[place] = time + delay;
    targets[place] = target;
    population.stamp(source, time);
    if (scheme == Scheme.OWN_MODEL) {
      population.versions().captureOwn(source, models, place);
    } else {
      models.copy(place, population.versions().rows(), source);
    }
    count++;
  }

  /** Grows the ring buffer by half and moves the head to index 0. */
  private void grow() {
    int larger = (int) Math.min(3L * capacity / 2, VersionMatrix.LARGEST / width);
    if (larger <= capacity) {
      throw new IllegalStateException(
          "more than " + capacity + " models are in flight with a hop delay of " + delay);
    }
    double[] moreArrivals = new double[larger];
    int[] moreTargets = new int[larger];
    PackedRows moreModels = models.alike(larger);
    int tail = capacity - head;
    System.arraycopy(arrivals, head, moreArrivals, 0, tail);
    System.arraycopy(arrivals, 0, moreArrivals, tail, head);
    System.arraycopy(targets, head, moreTargets, 0, tail);
    System.arraycopy(targets, 0, moreTargets, tail, head);
    for (int place = 0; place < capacity; place++) {
      moreModels.copy(place, models, (head + place) % capacity);
    }
    arrivals = moreArrivals;
    targets = moreTargets;
    models = moreModels;
    capacity = larger;
    head = 0;
  }
}
