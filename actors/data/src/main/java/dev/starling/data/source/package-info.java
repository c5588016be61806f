/**
 * Data sources. {@link dev.starling.data.source.DataSources} loads a data set from a name such as
 * {@code fashion-mini} or {@code prices.csv}.
 *
 * <p>Two data sets are embedded, each with its licence: {@code fashion-mini}, which the test class
 * {@code FashionMini} generates from Fashion-MNIST, and {@code digits}. Images, {@code
 * synthetic:sine}, {@code synthetic:teacher} and {@code synthetic:two-means} are never
 * standardized.
 */
package dev.starling.data.source;
