package dev.starling.kryo;

import java.util.List;

/**
 * Lists the message types of one module. An implementation needs a no-argument constructor and must
 * be listed in {@code starling.kryo.registrations}; it is instantiated once per ActorSystem.
 */
public interface KryoRegistrations {

  /**
   * Returns the records, enums and interfaces that are sent as messages. The types of their
   * components need no entry. An interface stands for the subtypes that it permits, or else for
   * those that are declared in its file.
   */
  List<Class<?>> messages();
}
