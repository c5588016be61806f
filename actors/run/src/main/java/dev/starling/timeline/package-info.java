/**
 * Execution traces of a run's threads, in a file format that Perfetto and Chrome open.
 *
 * <p>A {@link dev.starling.timeline.Track} turns one thread's activity reports into consecutive
 * {@link dev.starling.timeline.Span spans}, and a {@link dev.starling.timeline.TraceFile} writes
 * them. A {@link dev.starling.timeline.TraceQueue} between the two keeps lanes (worker threads)
 * from blocking on disk I/O.
 */
package dev.starling.timeline;
