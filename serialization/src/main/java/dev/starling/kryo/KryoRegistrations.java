package dev.starling.kryo;

/**
 * Registers the message types of one module. An implementation needs a no-argument constructor and
 * must be listed in {@code starling.kryo.registrations}; it is instantiated once per ActorSystem.
 */
public interface KryoRegistrations {

  /**
   * Registers every message type, with ids that are the same on every node and in every version.
   */
  void register(Registry registry);
}
