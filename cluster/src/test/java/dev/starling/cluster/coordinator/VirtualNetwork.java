package dev.starling.cluster.coordinator;

import akka.actor.ActorPath;
import akka.actor.Address;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Virtual time, and messages that may be lost, late and out of order. */
final class VirtualNetwork {
  private record Event(long atNs, long order, Runnable action) {}

  final Random random;
  double lossRate;
  double lateRate;
  Predicate<Object> drops = message -> false;

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::order));
  private long nowNs;
  private long scheduled;

  VirtualNetwork(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  long nowNs() {
    return nowNs;
  }

  double seconds() {
    return nowNs / 1e9;
  }

  void after(double seconds, Runnable action) {
    events.add(new Event(nowNs + 1 + (long) (seconds * 1e9), scheduled++, action));
  }

  void run(double seconds) {
    runUntil(() -> false, seconds);
  }

  /** Returns whether the condition came true within so many seconds. */
  boolean runUntil(BooleanSupplier condition, double seconds) {
    long endNs = nowNs + (long) (seconds * 1e9);
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.peek().atNs > endNs) {
        nowNs = endNs;
        return false;
      }
      Event next = events.remove();
      nowNs = next.atNs;
      next.action.run();
    }
    return true;
  }

  static Address addressOf(String host) {
    return new Address("akka", "starling", host, 25520);
  }

  <M> ActorRef<M> actor(String host, Consumer<M> receiver) {
    ActorPath path = new RootActorPath(addressOf(host), "/").child("actor-" + scheduled++);
    return new ActorRef<>() {
      private static final long serialVersionUID = 1;

      @Override
      public void tell(M message) {
        if (!drops.test(message) && random.nextDouble() >= lossRate) {
          after(
              random.nextDouble() < lateRate ? random.nextDouble(12) : 0.002,
              () -> receiver.accept(message));
        }
      }

      @Override
      public <U extends M> ActorRef<U> narrow() {
        return unsafeUpcast();
      }

      @Override
      @SuppressWarnings("unchecked")
      public <U> ActorRef<U> unsafeUpcast() {
        return (ActorRef<U>) this;
      }

      @Override
      public ActorPath path() {
        return path;
      }

      @Override
      public int compareTo(ActorRef<?> other) {
        return path.compareTo(other.path());
      }
    };
  }
}
