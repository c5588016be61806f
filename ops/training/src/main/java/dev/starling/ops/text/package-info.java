/**
 * Results in words, for people. Each fact is worded once, into a {@link
 * dev.starling.ops.text.FactList} or a {@link dev.starling.ops.text.FactTable}, which a terminal
 * and the HTML reports both show.
 */
package dev.starling.ops.text;
