/**
 * The operating system: its files in {@code /proc}, its ports, and the few calls that differ
 * between Linux, macOS and Windows. This package depends on no other part of Starling.
 */
package dev.starling.platform;
