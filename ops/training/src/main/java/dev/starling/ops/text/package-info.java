/** Text formatting of results, chiefly the summary table that a command prints after a run. */
package dev.starling.ops.text;
