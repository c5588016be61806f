package dev.starling.kryo;

import akka.actor.typed.ActorRef;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import java.util.List;

/**
 * Resolves classes by registered id only. Kryo's default resolver also accepts a class name from
 * the input, allocating a string of any length that the input claims and loading that class.
 */
final class FixedIdResolver extends DefaultClassResolver {

  /** Registrations of lists and actor references cover all of their implementations. */
  @Override
  @SuppressWarnings("rawtypes") // as Kryo declares it
  public Registration getRegistration(Class type) {
    if (List.class.isAssignableFrom(type)) {
      return super.getRegistration(List.class);
    }
    return super.getRegistration(ActorRef.class.isAssignableFrom(type) ? ActorRef.class : type);
  }

  @Override
  protected Registration readName(Input input) {
    throw new MalformedMessageException("a class is given by name instead of by id");
  }
}
