/**
 * The table of changes that alter results. A stored run records versions, and keeps its results
 * because code asks whether those versions have a {@link dev.starling.change.Change}.
 */
package dev.starling.change;
