/**
 * Writes the results of a finished run: {@code summary.json}, hashes, model metadata and exports.
 */
package dev.starling.ops.results;
