/** This process: its exit codes and the faults behind them, signals, logs, memory and version. */
package dev.starling.ops.process;
