package dev.starling.params;

/**
 * The element-wise operations from which all passes over a model are composed, in the JVM's memory
 * or on a {@link Device}. Choose the implementation with {@code of}, and get every operand from it.
 * An operand is valid until its vector or view gives the next.
 */
interface Arithmetic {
  /** Returns the implementation for changing {@code target} alone. */
  static Arithmetic of(ParameterVector target) {
    Device device = target.device();
    return device == null ? HostArithmetic.INSTANCE : device;
  }

  /** The target follows its source onto a device. */
  static Arithmetic of(ParameterVector target, ParameterVector source) {
    return of(target, source.device());
  }

  static Arithmetic of(ParameterVector target, ParameterView source) {
    return of(target, source.device());
  }

  private static Arithmetic of(ParameterVector target, Device ofSource) {
    return ofSource != null && target.fits(ofSource) ? ofSource : of(target);
  }

  /**
   * Returns the implementation for a pass that takes all of these vectors as targets. A vector may
   * be passed twice.
   */
  static Arithmetic of(ParameterVector a, ParameterVector b, ParameterVector c, ParameterVector d) {
    Device device = a.device() != null ? a.device() : b.device();
    device = device != null ? device : c.device() != null ? c.device() : d.device();
    return device != null && a.fits(device) && b.fits(device) && c.fits(device) && d.fits(device)
        ? device
        : HostArithmetic.INSTANCE;
  }

  /** Returns the values per block of a pass, whose blocks on the host would fit the CPU's cache. */
  int blockLength(int onHost);

  /** Returns an operand that may be read and written. */
  FloatCursor target(ParameterVector vector, int offset, int count);

  /** Returns an operand that is only read. An operation may have only one such operand. */
  FloatCursor source(ParameterVector vector, int offset, int count);

  FloatCursor source(ParameterView view, int offset, int count);

  /** x ← value. */
  void fill(int count, float value, FloatCursor x);

  /** y ← x. The ranges are the same, or do not overlap. */
  void copy(int count, FloatCursor x, FloatCursor y);

  /** x ← a·x. For a = 0 it writes zeros instead of multiplying. */
  void scale(int count, float a, FloatCursor x);

  /** y ← y + a·x. */
  void axpy(int count, float a, FloatCursor x, FloatCursor y);

  /** y ← (1−w)·y + w·x. */
  void blend(int count, float w, FloatCursor x, FloatCursor y);

  /** Moves each value of x into the interval between those of a and b. */
  void clamp(int count, FloatCursor a, FloatCursor b, FloatCursor x);
}
