package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.StateBuffer;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import dev.starling.version.Version;
import java.io.BufferedReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Asynchronous algorithms without learners around them, on f_i(x) = (x − c_i)²/2: one event after
 * the other, or all in step. What they send may be lost, late and doubled.
 */
final class AsyncLab implements AutoCloseable {
  /** What counts begin at, so that a model can be older than that. */
  private static final long FIRST = 1_000;

  final List<AsyncAlgorithm> algorithms = new ArrayList<>();
  final ParameterVector[] models;

  private final AlgorithmSettings settings;
  private final Topology topology;
  private final double[] optima;
  private final double size;
  private final long seed;
  private final RandomStream random;
  private final ParameterVector gradient;
  private final Contents contents;
  private final long[] updates;
  private final int[] lives;
  private final boolean[] isGone;
  private final Map<List<Integer>, Long> newest = new HashMap<>();
  private final List<Flight> flights = new ArrayList<>();
  private double loss;
  private int longestDelay;
  private long now;
  private long sent;

  /**
   * Learners of one parameter, which begin at 0.
   *
   * @param optima c_i
   * @param size γ
   */
  AsyncLab(AlgorithmSettings settings, Topology topology, double[] optima, double size, long seed) {
    this(settings, topology, optima, size, seed, 1);
  }

  AsyncLab(
      AlgorithmSettings settings,
      Topology topology,
      double[] optima,
      double size,
      long seed,
      int parameters) {
    this.settings = settings;
    this.topology = topology;
    this.optima = optima;
    this.size = size;
    this.seed = seed;
    random = RandomStream.named(seed, "lab", 0);
    gradient = ParameterVector.allocate(parameters);
    contents = new Contents(parameters);
    updates = new long[optima.length];
    lives = new int[optima.length];
    isGone = new boolean[optima.length];
    models = new ParameterVector[optima.length];
    for (int i = 0; i < optima.length; i++) {
      models[i] = ParameterVector.allocate(parameters);
      algorithms.add(make(i, 0));
    }
  }

  /** Five learners with optima 0 to 4 on a ring. */
  static AsyncLab ofRing(String name, double size, long seed) {
    return new AsyncLab(
        TestSettings.of(name, 1, 1, 0, 1),
        Topologies.parse("ring", 5, seed),
        new double[] {0, 1, 2, 3, 4},
        size,
        seed);
  }

  /** A graph whose lines say who sends to whom. */
  static Topology arrows(int learners, String lines) {
    return Topologies.parse(
        "directed-edges:-", learners, 0, file -> new BufferedReader(new StringReader(lines)));
  }

  /** Sends nothing, and puts down in {@code targets} who was to get something. */
  static Outbox noting(List<Integer> targets) {
    return new Outbox() {
      @Override
      public void add(int target, int kind) {
        targets.add(target);
      }

      @Override
      public void discard() {
        // Nothing waits here.
      }
    };
  }

  /** From now on messages are lost with this probability, and late by up to so many events. */
  AsyncLab rough(double newLoss, int newLongestDelay) {
    loss = newLoss;
    longestDelay = newLongestDelay;
    return this;
  }

  /** One update of {@code learner}; what is due is delivered first. */
  void update(int learner) {
    deliver(now);
    compute(learner);
    now++;
  }

  /** One update of each learner, and then all is delivered that was sent {@code delay} before. */
  void updateAll(int delay) {
    for (int i = 0; i < models.length; i++) {
      if (!isGone[i]) {
        compute(i);
      }
    }
    deliver(now - delay);
    now++;
  }

  /** Updates of learners drawn at random; the last one is drawn {@code speed} times as often. */
  void run(int events, int speed) {
    for (int event = 0; event < events; event++) {
      int drawn = Math.min(random.nextInt(models.length - 1 + speed), models.length - 1);
      if (!isGone[drawn]) {
        update(drawn);
      }
    }
  }

  /** All that is on its way arrives. */
  void settle() {
    while (!flights.isEmpty()) {
      deliver(Long.MAX_VALUE);
    }
  }

  /** {@code target} gets a model of {@code value}, which is so many updates old. */
  void hand(int source, int target, float value, long age) {
    AsyncAlgorithm algorithm = algorithms.get(target);
    contents.begin(0, algorithm.firstOf(0), algorithm.endOf(0));
    contents.vector().fill(value);
    contents.setVersion(version(source, age), lives[source]);
    algorithm.receive(models[target], source, contents, from(target));
  }

  /** All algorithms are saved, and others go on from what was. */
  void saveAndRestore() {
    for (int i = 0; i < models.length; i++) {
      StateBuffer state = new StateBuffer();
      algorithms.get(i).save(state);
      algorithms.set(i, make(i, 0)).close();
      algorithms.get(i).restore(state.rewind());
    }
  }

  /** {@code learner} makes no more updates, and nothing reaches it. */
  void stop(int learner) {
    isGone[learner] = true;
    flights.removeIf(flight -> flight.target == learner);
  }

  /** {@code learner}, which has stopped, comes back with a model of its own. */
  void bringBack(int learner, float model) {
    lives[learner]++;
    algorithms.set(learner, make(learner, lives[learner])).close();
    models[learner].fill(model);
    isGone[learner] = false;
    newest.keySet().removeIf(edge -> edge.get(1) == learner);
    flights.removeIf(flight -> flight.source == learner || flight.target == learner);
  }

  /** The same with what was saved of it, by {@link #save}. */
  void bringBack(int learner, float model, StateBuffer saved) {
    bringBack(learner, model);
    algorithms.get(learner).restore(saved);
    algorithms.get(learner).onReturned();
  }

  StateBuffer save(int learner) {
    StateBuffer state = new StateBuffer();
    algorithms.get(learner).save(state);
    return state.rewind();
  }

  double[] values() {
    return Arrays.stream(models).mapToDouble(model -> model.get(0)).toArray();
  }

  double mean() {
    return Arrays.stream(values()).average().orElseThrow();
  }

  @Override
  public void close() {
    algorithms.forEach(AsyncAlgorithm::close);
    Arrays.stream(models).forEach(ParameterVector::close);
    gradient.close();
    contents.close();
  }

  private AsyncAlgorithm make(int learner, int incarnation) {
    return AlgorithmRegistry.asynchronous(
        new AlgorithmSetup(
            settings,
            new SgdOptimizer(0),
            gradient.length(),
            seed,
            learner,
            incarnation,
            topology,
            (other, version) -> FIRST + updates[other] - Version.count(version),
            TestSettings.modelOf(gradient.length())));
  }

  private long version(int source, long age) {
    return Version.of(lives[source], FIRST + updates[source] - age);
  }

  private void compute(int learner) {
    for (int i = 0; i < gradient.length(); i++) {
      gradient.set(i, models[learner].get(i) - (float) optima[learner]);
    }
    algorithms.get(learner).step(models[learner], gradient, size);
    updates[learner]++;
    algorithms.get(learner).onUpdate(models[learner], updates[learner], from(learner));
  }

  private Outbox from(int learner) {
    return new Outbox() {
      @Override
      public void add(int target, int kind) {
        send(learner, target, kind);
      }

      @Override
      public void discard() {
        // Nothing waits here.
      }
    };
  }

  private void send(int source, int target, int kind) {
    if (isGone[target]) {
      return;
    }
    AsyncAlgorithm algorithm = algorithms.get(source);
    contents.begin(kind, algorithm.firstOf(kind), algorithm.endOf(kind));
    algorithm.fill(target, models[source], contents);
    algorithm.pack(target, contents);
    Flight flight = new Flight(source, target, kind, ++sent, contents, version(source, 0));
    int copies = random.nextDouble() < loss ? 0 : random.nextDouble() < loss ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      flights.add(flight.due(now + (longestDelay == 0 ? 0 : random.nextInt(longestDelay + 1))));
    }
  }

  /** Whatever is due by {@code until}, in the order in which it was sent. */
  private void deliver(long until) {
    List<Flight> due = new ArrayList<>();
    for (Iterator<Flight> each = flights.iterator(); each.hasNext(); ) {
      Flight flight = each.next();
      if (flight.atEvent <= until) {
        due.add(flight);
        each.remove();
      }
    }
    for (Flight flight : due) {
      List<Integer> edge = List.of(flight.source, flight.target, flight.kind);
      if (isGone[flight.target] || newest.getOrDefault(edge, 0L) >= flight.number) {
        continue;
      }
      newest.put(edge, flight.number);
      AsyncAlgorithm algorithm = algorithms.get(flight.target);
      contents.begin(flight.kind, algorithm.firstOf(flight.kind), algorithm.endOf(flight.kind));
      contents.vector().copyFrom(flight.vector);
      contents.setNumber(flight.scalar);
      contents.setVersion(flight.version, Version.incarnation(flight.version));
      algorithm.unpack(flight.source, models[flight.target], contents, null);
      CumulativeSums sums = algorithm.sumsOf(flight.kind);
      if (sums == null || sums.open(flight.source, contents)) {
        algorithm.receive(models[flight.target], flight.source, contents, from(flight.target));
      }
    }
  }

  /** A message on its way. */
  private record Flight(
      int source,
      int target,
      int kind,
      long number,
      float[] vector,
      double scalar,
      long version,
      long atEvent) {
    Flight(int source, int target, int kind, long number, Contents contents, long version) {
      this(
          source, target, kind, number, contents.vector().toArray(), contents.number(), version, 0);
    }

    Flight due(long event) {
      return new Flight(source, target, kind, number, vector, scalar, version, event);
    }
  }
}
