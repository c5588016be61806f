/**
 * The page on which a run can be watched, in a browser of this machine.
 *
 * <p>{@code RunBoard} takes up what is told of a run, from any thread, and {@code SharedSnapshot}
 * turns it into one text a second for all who watch. {@code WatchServer} sends that on, and the
 * files of the page. All names in it go out as JSON, and the page puts them in as text.
 */
package dev.starling.ops.web;
