package dev.starling.ops.bench.comparison;

import java.util.List;
import java.util.function.Supplier;

/**
 * One benchmark case, in which several implementations are measured side by side.
 *
 * @param name the case's name, such as {@code n = 1,000}
 * @param unit unit of all measurements, such as {@code events/s}
 * @param contenders starts the implementations, Starling first; they are closed after measuring
 * @param limit one line on the first contender's bottleneck
 */
public record Comparison(
    String name, String unit, Supplier<List<Contender>> contenders, String limit) {}
