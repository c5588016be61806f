/**
 * Tables and LIBSVM files: what parts their cells, what their columns hold, and which of them
 * become features.
 *
 * <p>The last column is the target unless {@code target=} names another by its header or its
 * number. Words are classes, and so are few whole numbers that repeat; all else is a number; what
 * is in doubt is refused until {@code task=classification}, {@code task=regression} or {@code
 * classes=K} decides.
 */
package dev.starling.data.table;
