/**
 * Low-level text input: encoding detection and number parsing. A {@link
 * dev.starling.data.text.TextFile} can be read in multiple passes.
 */
package dev.starling.data.text;
