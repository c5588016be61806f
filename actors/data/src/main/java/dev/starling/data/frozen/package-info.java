/**
 * The rules by which earlier releases parsed, split and preprocessed data. A run of those releases
 * stores neither its split nor, until it ends, its schema, so both must be derived again as that
 * release did.
 *
 * <p>The package is frozen. Later runs store their schema and split, so a change to fitting or
 * splitting needs no rule here. Only stored data select an earlier {@link
 * dev.starling.data.frozen.ReadingVersion}: the migration of a run directory, and a stored schema
 * that shows by which rule it was made.
 */
package dev.starling.data.frozen;
