package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.function.Consumer;

/**
 * One pass over an algorithm's fields that either saves or restores them, so that each field is
 * listed once and both directions have the same order. In {@code steps = state.field(steps)},
 * saving writes the value and returns it, and restoring returns the stored one.
 *
 * @param out null while restoring
 * @param in null while saving
 */
public record StateFields(StateWriter out, StateReader in) {
  public boolean isRestoring() {
    return in != null;
  }

  public boolean field(boolean value) {
    return field(value ? 1 : 0) == 1;
  }

  public int field(int value) {
    if (isRestoring()) {
      return in.getInt();
    }
    out.putInt(value);
    return value;
  }

  public long field(long value) {
    if (isRestoring()) {
      return in.getLong();
    }
    out.putLong(value);
    return value;
  }

  public double field(double value) {
    if (isRestoring()) {
      return in.getDouble();
    }
    out.putDouble(value);
    return value;
  }

  /** Saves a vector, or restores it in place. */
  public void vector(ParameterVector vector) {
    part(writer -> writer.putParameters(vector), reader -> reader.getParameters(vector));
  }

  /** Saves or restores an object that has its own method for each. */
  public void part(Consumer<StateWriter> save, Consumer<StateReader> restore) {
    if (isRestoring()) {
      restore.accept(in);
    } else {
      save.accept(out);
    }
  }
}
