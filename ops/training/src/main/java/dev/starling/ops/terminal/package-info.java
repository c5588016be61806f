/** Terminal output: streams, shell quoting and progress bars. */
package dev.starling.ops.terminal;
