package dev.starling.ops.report;

/**
 * The display unit of an axis: values are divided by a power of 1,000.
 *
 * @param unit the unit in the axis title; empty for plain numbers
 * @param divisor the size of one unit
 */
record Scale(String unit, double divisor) {
  static final Scale PLAIN = new Scale("", 1);

  /** Returns the largest decimal byte unit that does not exceed {@code bytes}. */
  static Scale ofBytes(double bytes) {
    String[] units = {"bytes", "kB", "MB", "GB", "TB"};
    int power = 0;
    double divisor = 1;
    while (power < units.length - 1 && bytes >= 1000 * divisor) {
      power++;
      divisor *= 1000;
    }
    return new Scale(units[power], divisor);
  }
}
