/**
 * Where data come from: {@link dev.starling.data.source.DataSources} turns a name such as {@code
 * fashion-mini} or {@code prices.csv} into data.
 *
 * <p>Two data sets are embedded, each with its licence beside it: {@code fashion-mini}, which
 * {@link dev.starling.data.source.FashionMini} makes out of Fashion-MNIST, and {@code digits}.
 * Images and synthetic:sine and two-means are never standardised.
 */
package dev.starling.data.source;
