/** Where text for the user goes, and how numbers and progress look there. */
package dev.starling.ops.terminal;
