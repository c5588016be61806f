package dev.starling.data;

/**
 * Java's heap has no room for what has to be held; the message is one line that names a heap that
 * has.
 */
public final class HeapFullException extends DataException {
  private static final long serialVersionUID = 1L;

  /** How more is given, as every such message says it. */
  private static final String REMEDY = "STARLING_JAVA_OPTS=-Xmx";

  private static final long MEGABYTE = 1 << 20;
  private static final long LARGE = 1024 * MEGABYTE;
  private static final int STEP_MEGABYTES = 100;

  /** What a run takes beside its data. */
  private static final int REST_MEGABYTES = 100;

  private HeapFullException(String message, OutOfMemoryError cause) {
    super(message, cause);
  }

  /**
   * @param name of the data that there is no room for
   * @param bytes that all of them take
   */
  public static HeapFullException of(String name, long bytes, OutOfMemoryError cause) {
    HeapFullException full =
        new HeapFullException(
            "%s takes %,d MB of memory, more than Java may have: give it more with %s"
                .formatted(name, 1 + bytes / MEGABYTE, remedy(heapFor(bytes))),
            cause);
    return ShareableText.attach(
        full,
        "the data take %,d MB of memory, more than Java may have: give it more with "
            + REMEDY
            + "%dm",
        1 + bytes / MEGABYTE,
        roundedMegabytes(heapFor(bytes)));
  }

  /** Large arrays lie in the part of the heap for what lives long, which is two thirds of it. */
  private static long heapFor(long bytes) {
    return bytes + bytes / 2 + REST_MEGABYTES * MEGABYTE;
  }

  /**
   * What to do when memory ran out while {@code heapBytes} were all there was. Nobody knows how
   * much is needed then, so it names much more.
   */
  public static String line(OutOfMemoryError full, long heapBytes) {
    return ("out of memory (%s): give more with %s, use fewer learners or a smaller model, or cut"
            + " it with --stages")
        .formatted(full.getMessage(), remedy((heapBytes < LARGE ? 4 : 2) * heapBytes));
  }

  /** Whether it is Java's heap that ran out, and not threads or mapped files. */
  public static boolean isHeapFull(Throwable fault) {
    return fault instanceof OutOfMemoryError
        && fault.getMessage() != null
        && (fault.getMessage().contains("heap") || fault.getMessage().contains("GC overhead"));
  }

  /** Whether {@code line}, which may come from another node, says that memory ran out. */
  public static boolean isToldBy(String line) {
    return line.contains(REMEDY);
  }

  private static String remedy(long bytes) {
    return REMEDY + roundedMegabytes(bytes) + "m";
  }

  private static long roundedMegabytes(long bytes) {
    long steps = 1 + (bytes - 1) / (STEP_MEGABYTES * MEGABYTE);
    return steps * STEP_MEGABYTES;
  }
}
