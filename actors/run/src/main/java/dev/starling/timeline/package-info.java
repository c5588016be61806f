/**
 * What the threads of a run do, moment by moment, as a file for Perfetto and Chrome.
 *
 * <p>A {@link dev.starling.timeline.Track} turns what one thread says into {@link
 * dev.starling.timeline.Span spans} that follow each other. A {@link
 * dev.starling.timeline.TraceFile} takes them; between lanes and it stands a {@link
 * dev.starling.timeline.TraceQueue}, so that no lane waits for a disk.
 */
package dev.starling.timeline;
