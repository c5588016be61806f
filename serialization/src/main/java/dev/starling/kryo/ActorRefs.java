package dev.starling.kryo;

import akka.actor.ActorPath;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;

/**
 * Converts actor references to and from text. The resolver is looked up on each use, because the
 * serializer is created before the actor system has finished starting.
 */
record ActorRefs(ExtendedActorSystem system) {
  private static final String PROTOCOL = "akka";

  /** Returns the reference's path, with an address that other nodes can reach. */
  String format(ActorRef<?> ref) {
    return resolver().toSerializationFormat(ref);
  }

  /**
   * Resolves a path; the path of a nonexistent actor resolves to dead letters.
   *
   * @throws MalformedMessageException if the text is not a local or remote actor path, which Akka
   *     would write to the log in full
   */
  ActorRef<?> resolve(String path) {
    Address address = addressIn(path);
    boolean isHere = address.system().equals(system.name());
    if (!address.protocol().equals(PROTOCOL) || !(isHere || address.hasGlobalScope())) {
      throw new MalformedMessageException(
          "a reference of " + path.length() + " characters leads nowhere");
    }
    return resolver().resolveActorRef(path);
  }

  private static Address addressIn(String path) {
    try {
      return ActorPath.fromString(path).address();
    } catch (Exception noPath) {
      // Scala throws checked exceptions that it does not declare.
      throw new MalformedMessageException(
          "a reference of " + path.length() + " characters is no path", noPath);
    }
  }

  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
