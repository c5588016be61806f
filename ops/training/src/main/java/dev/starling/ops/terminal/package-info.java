/** Terminal output: streams, tables, shell quoting and progress bars. */
package dev.starling.ops.terminal;
