/**
 * Text as people save it: its encoding, and how numbers are written. A {@link
 * dev.starling.data.text.TextFile} is read again and again.
 */
package dev.starling.data.text;
