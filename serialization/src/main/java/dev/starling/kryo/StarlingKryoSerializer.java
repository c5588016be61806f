package dev.starling.kryo;

import akka.actor.ExtendedActorSystem;
import akka.serialization.JSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.InvocationTargetException;
import java.util.List;

/**
 * The Akka serializer for control plane messages. The package documentation gives the wire format
 * and the configuration. Akka creates one per ActorSystem. Thread-safe: each thread has its own
 * Kryo instance, because Kryo is stateful.
 */
public final class StarlingKryoSerializer extends JSerializer {
  /**
   * The serializer id that Akka sends with each message. It must never change; Akka reserves the
   * ids up to 40.
   */
  public static final int IDENTIFIER = 7827;

  /**
   * Maximum message size, enough for the result of a million learners. The control plane carries
   * only summaries; parameters use the data plane.
   */
  public static final int MAX_MESSAGE_BYTES = 128 << 20;

  /** Maximum nesting depth of messages. */
  static final int MAX_DEPTH = 32;

  private static final String REGISTRATIONS = "starling.kryo.registrations";
  private static final int INITIAL_BYTES = 256;

  private final Registry registry;
  private final ThreadLocal<Kryo> kryos;

  /**
   * Called by Akka.
   *
   * @throws IllegalArgumentException if a listed message cannot be serialized
   */
  public StarlingKryoSerializer(ExtendedActorSystem system) {
    registry =
        new Registry(
            registrations(system).stream()
                .flatMap(className -> instantiate(className, system).messages().stream())
                .toList());
    kryos = ThreadLocal.withInitial(() -> registry.newKryo(new ActorRefs(system)));
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  /** No manifest is needed: each message starts with its type id. */
  @Override
  public boolean includeManifest() {
    return false;
  }

  /**
   * Serializes a message.
   *
   * @throws IllegalArgumentException if the message is not registered, contains null, or is too
   *     large or too deeply nested
   */
  @Override
  public byte[] toBinary(Object message) {
    if (!registry.isMessage(message)) {
      throw new IllegalArgumentException(
          "%s is not registered: add it to a KryoRegistrations that %s names"
              .formatted(message == null ? null : message.getClass().getName(), REGISTRATIONS));
    }
    Output output = new Output(INITIAL_BYTES, MAX_MESSAGE_BYTES);
    output.setVariableLengthEncoding(false);
    try {
      kryos.get().writeClassAndObject(output, message);
    } catch (KryoException e) {
      throw new IllegalArgumentException(
          "a " + message.getClass().getName() + " cannot be written: " + reason(e), e);
    }
    return output.toBytes();
  }

  /**
   * Deserializes a message.
   *
   * @throws MalformedMessageException for any input that is not a valid message
   */
  @Override
  public Object fromBinaryJava(byte[] bytes, Class<?> ignored) {
    Input input = new Input(bytes);
    input.setVariableLengthEncoding(false);
    Object message;
    try {
      message = kryos.get().readClassAndObject(input);
    } catch (RuntimeException e) {
      throw new MalformedMessageException(
          "the " + bytes.length + " bytes are no message: " + reason(e), e);
    }
    if (!registry.isMessage(message)) {
      throw new MalformedMessageException(
          "the " + bytes.length + " bytes are a value, and no message");
    }
    if (input.position() != bytes.length) {
      throw new MalformedMessageException(
          (bytes.length - input.position())
              + " bytes are left over after a "
              + message.getClass().getName());
    }
    return message;
  }

  /**
   * Returns the text of the original failure. Kryo wraps every failure, even an error of the JVM.
   */
  private static String reason(Throwable fault) {
    if (fault instanceof Error error) {
      throw error;
    }
    boolean isWrapper =
        fault instanceof KryoException || fault instanceof InvocationTargetException;
    return isWrapper && fault.getCause() != null ? reason(fault.getCause()) : fault.getMessage();
  }

  private static List<String> registrations(ExtendedActorSystem system) {
    if (!system.settings().config().hasPath(REGISTRATIONS)) {
      throw new IllegalArgumentException(
          REGISTRATIONS + " is missing: list the KryoRegistrations classes there");
    }
    return system.settings().config().getStringList(REGISTRATIONS);
  }

  private static KryoRegistrations instantiate(String className, ExtendedActorSystem system) {
    try {
      Class<?> type = Class.forName(className, true, system.dynamicAccess().classLoader());
      var constructor = type.asSubclass(KryoRegistrations.class).getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw new IllegalArgumentException(
          "%s names %s, which is no class that implements KryoRegistrations and has a constructor without arguments"
              .formatted(REGISTRATIONS, className),
          e);
    }
  }
}
