/**
 * Chooses features and classes from a survey, or matches those of a model, and turns cells into
 * their unscaled values.
 */
package dev.starling.data.table.encoding;
