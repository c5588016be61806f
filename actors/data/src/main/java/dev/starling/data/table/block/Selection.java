package dev.starling.data.table.block;

import dev.starling.data.text.NumberText;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/**
 * The cells that a reader is to decode. The predicates are called on any thread.
 *
 * @param fromSlice the first part file or row group; a single text is one slice
 * @param toSlice exclusive
 * @param columns a format may leave the other columns empty
 */
public record Selection(
    int fromSlice, int toSlice, LongPredicate lines, IntPredicate columns, NumberText numbers) {}
