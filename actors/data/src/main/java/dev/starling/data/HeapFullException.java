package dev.starling.data;

import java.util.function.Supplier;

/**
 * The Java heap is too small for the data. The one-line message suggests a sufficient heap size.
 */
public final class HeapFullException extends DataException {
  private static final long serialVersionUID = 1L;

  /** The setting that raises the heap limit; every out-of-memory message contains it. */
  private static final String REMEDY = "STARLING_JAVA_OPTS=-Xmx";

  private static final long MEGABYTE = 1 << 20;
  private static final long LARGE = 1024 * MEGABYTE;
  private static final int STEP_MEGABYTES = 100;

  /** Heap that a run needs in addition to its data. */
  private static final int REST_MEGABYTES = 100;

  private final boolean hasOtherRemedy;

  private HeapFullException(String message, OutOfMemoryError cause) {
    this(message, cause, false);
  }

  private HeapFullException(String message, OutOfMemoryError cause, boolean hasOtherRemedy) {
    super(message, cause);
    this.hasOtherRemedy = hasOtherRemedy;
  }

  /**
   * @param name name of the data set that does not fit
   * @param bytes total size of the data set
   * @param cause null if the need was known before the allocation
   */
  public static HeapFullException of(String name, long bytes, OutOfMemoryError cause) {
    HeapFullException full =
        new HeapFullException(
            "%s takes %,d MB of memory, more than the Java heap allows: increase the heap with %s"
                .formatted(name, 1 + bytes / MEGABYTE, remedy(heapFor(bytes))),
            cause);
    return ShareableText.attach(
        full,
        "the data take %,d MB of memory, more than the Java heap allows: increase the heap with "
            + REMEDY
            + "%dm",
        1 + bytes / MEGABYTE,
        roundedMegabytes(heapFor(bytes)));
  }

  /**
   * Returns the error of an input that is past a limit which follows the heap.
   *
   * @param cause names the input, its size and the limit
   * @param bytes the memory with which the input can be read
   * @param otherRemedy what helps without a larger heap, as an imperative
   */
  public static HeapFullException pastLimit(String cause, long bytes, String otherRemedy) {
    String remedy = "increase the heap with " + remedy(heapFor(bytes));
    return ShareableText.attach(
        new HeapFullException("%s: %s, or %s".formatted(cause, remedy, otherRemedy), null, true),
        "reading the data takes more memory than the Java heap allows: increase the heap with "
            + REMEDY
            + "%dm",
        suggestedMegabytes(bytes));
  }

  /** Returns a size as "12 MB", rounded down. */
  public static String megabytes(long bytes) {
    return "%,d MB".formatted(bytes / MEGABYTE);
  }

  /**
   * Returns the error of a node that cannot hold the rows of {@code hosted} of a run's learners.
   */
  public static HeapFullException ofShare(int hosted, int learners, long bytes) {
    String format =
        "the rows of %d of the %d learners take %,d MB on one node, more than its Java heap allows: add nodes, or increase the heap with "
            + REMEDY
            + "%dm";
    long megabytes = 1 + bytes / MEGABYTE;
    long heap = roundedMegabytes(heapFor(bytes));
    return ShareableText.attach(
        new HeapFullException(format.formatted(hosted, learners, megabytes, heap), null),
        format,
        hosted,
        learners,
        megabytes,
        heap);
  }

  /** Returns the heap, in megabytes, that the messages suggest for data of the given size. */
  public static long suggestedMegabytes(long bytes) {
    return roundedMegabytes(heapFor(bytes));
  }

  /** Returns this error with a constant hint after both of its texts, unless it has its own. */
  public HeapFullException withHint(String hint) {
    if (hasOtherRemedy) {
      return this;
    }
    HeapFullException hinted =
        new HeapFullException(getMessage() + "; " + hint, (OutOfMemoryError) getCause());
    return ShareableText.attach(
        hinted, ShareableText.of(this).orElseThrow().replace("%", "%%") + "; " + hint);
  }

  /** Returns whether small objects of this total size fit the heap without constant collection. */
  public static boolean fits(long bytes) {
    return fits(bytes, Runtime.getRuntime().maxMemory());
  }

  public static boolean fits(long bytes, long heapBytes) {
    return bytes <= usableBytes(heapBytes);
  }

  /** Returns the largest size that {@link #fits}. */
  public static long usableBytes(long heapBytes) {
    return heapBytes / 4 * 3;
  }

  /**
   * Refuses small objects of this total size, before they are allocated, unless they {@link #fits}.
   *
   * @param subject continued by "takes 900 MB of memory"
   */
  public static void require(long bytes, Supplier<String> subject) {
    if (!fits(bytes)) {
      throw of(subject.get(), bytes, null);
    }
  }

  /** Like {@link #require}, for large arrays, whose allocation fails at once if they nearly fit. */
  public static void requireArrays(long bytes, Supplier<String> subject) {
    if (bytes > Runtime.getRuntime().maxMemory()) {
      throw of(subject.get(), bytes, null);
    }
  }

  /**
   * Returns the heap size needed: large arrays live in the old generation, which is two thirds of
   * the heap.
   */
  private static long heapFor(long bytes) {
    return bytes + bytes / 2 + REST_MEGABYTES * MEGABYTE;
  }

  /**
   * Returns advice for an out-of-memory error with a heap of {@code heapBytes}. The required size
   * is unknown, so the advice suggests a much larger heap.
   */
  public static String line(OutOfMemoryError full, long heapBytes) {
    return "out of memory (%s): increase the heap with %s"
        .formatted(full.getMessage(), remedy((heapBytes < LARGE ? 4 : 2) * heapBytes));
  }

  /** Returns whether the Java heap ran out, as opposed to threads or mapped files. */
  public static boolean isHeapFull(Throwable error) {
    return error instanceof OutOfMemoryError
        && error.getMessage() != null
        && (error.getMessage().contains("heap") || error.getMessage().contains("GC overhead"));
  }

  /** Returns whether {@code fault} is or wraps this exception, and so suggests a heap size. */
  public static boolean isIn(Throwable fault) {
    return fault != null && (fault instanceof HeapFullException || isIn(fault.getCause()));
  }

  /**
   * Returns whether a site's {@code line} suggests a heap size. The site protocol reports a table
   * that is too large as any other fault of the data, so only the text shows the difference.
   */
  public static boolean isOutOfMemoryMessage(String line) {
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
