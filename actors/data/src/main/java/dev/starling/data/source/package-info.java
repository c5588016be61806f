/**
 * Data sources. {@link dev.starling.data.SourceSpec} is a parsed name such as {@code fashion-mini}
 * or {@code prices.csv}, {@link dev.starling.data.source.DataSource} finds and classifies its
 * files, and {@link dev.starling.data.source.DataSources} loads the data set.
 *
 * <p>Two data sets are embedded, each with its licence: {@code fashion-mini}, which the test class
 * {@code FashionMini} generates from Fashion-MNIST, and {@code digits}. Images, {@code
 * synthetic:sine}, {@code synthetic:teacher} and {@code synthetic:two-means} are never
 * standardized.
 */
package dev.starling.data.source;
