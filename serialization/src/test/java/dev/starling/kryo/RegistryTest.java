package dev.starling.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.kryo.SampleMessages.Nested;
import dev.starling.kryo.SampleMessages.Order;
import dev.starling.kryo.SampleMessages.Pong;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistryTest {

  record Maybe(Optional<String> value) {}

  @SuppressWarnings("rawtypes")
  record RawList(List values) {}

  record Table(Map<String, Long> values) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Grid(long[][] cells) {}

  @Test
  void shouldNameTheComponentThatCannotTravel() {
    List<Class<? extends Record>> types = List.of(Maybe.class, RawList.class, Grid.class);
    for (Class<? extends Record> type : types) {
      assertThatThrownBy(() -> new Registry(List.of(type)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("component " + type.getRecordComponents()[0].getName())
          .hasMessageContaining(type.getName())
          .hasMessageContaining("cannot be serialized");
    }
  }

  @Test
  void shouldNameTheComponentForWhichNothingIsRegistered() {
    assertThatThrownBy(() -> new Registry(List.of(Table.class)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("component values of record")
        .hasMessageContaining(
            "java.util.Map<java.lang.String, java.lang.Long>, which cannot be serialized");
  }

  @Test
  void shouldRegisterTheTypesOfComponentsButNoLocalMessage() {
    assertThat(new Registry(List.of(Nested.class)).types())
        .contains(Nested.class, Pong.class, Order.class, SampleMessages.Shape.class)
        .doesNotContain(SampleMessages.Unregistered.class);
  }

  @Test
  void shouldNameARegistrationThatCannotBeMade() {
    assertStartFails("", "starling.kryo.registrations is missing");
    assertStartFails(
        "starling.kryo.registrations = [\"no.such.Messages\"]", "names no.such.Messages");
    assertStartFails(
        "starling.kryo.registrations = [\"java.lang.String\"]", "implements KryoRegistrations");
  }

  private static void assertStartFails(String config, String message) {
    assertThatThrownBy(() -> new SampleSystem(config)).hasStackTraceContaining(message);
  }
}
