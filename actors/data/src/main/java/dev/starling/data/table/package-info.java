/**
 * The loaders of tables: {@link dev.starling.data.table.TableFile} for a whole table, {@link
 * dev.starling.data.table.TableScan} for a sharded one, and {@link
 * dev.starling.data.table.TableRows} for inference. They share the steps in the subpackages {@code
 * format}, {@code block}, {@code survey} and {@code encoding}.
 *
 * <p>The target is the last column unless {@code target=} selects another by name or number. Text
 * targets, or a few repeating integers, mean classification; anything else means regression.
 * Ambiguous targets are rejected until {@code task=classification}, {@code task=regression} or
 * {@code classes=K} is given.
 */
package dev.starling.data.table;
