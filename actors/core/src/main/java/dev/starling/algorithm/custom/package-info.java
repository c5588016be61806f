/**
 * The interfaces for a user's own algorithm, selected by {@code --algorithm class:NAME}. See
 * docs/own-algorithm.md.
 *
 * <p><b>Experimental:</b> not covered by the compatibility promise; may change between releases.
 */
package dev.starling.algorithm.custom;
