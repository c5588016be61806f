package dev.starling.measure;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * Marks a {@code double} that is NaN in Java exactly when its key is absent from the JSON. Records
 * that are also control messages need this, because a message cannot hold null.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = OptionalNumber.NotFinite.class)
@JsonDeserialize(using = OptionalNumber.NanIfAbsent.class)
public @interface OptionalNumber {

  /** Jackson omits the values that a filter equals. */
  final class NotFinite {
    @Override
    public boolean equals(Object value) {
      return value instanceof Double number && !Double.isFinite(number);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** Reads a missing key or a JSON null as NaN. */
  final class NanIfAbsent extends ValueDeserializer<Double> {
    @Override
    public Double deserialize(JsonParser parser, DeserializationContext context) {
      return context.readValue(parser, double.class);
    }

    @Override
    public Double getNullValue(DeserializationContext context) {
      return Double.NaN;
    }
  }
}
