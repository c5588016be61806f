/**
 * The result of a run, for both hosts. {@link dev.starling.summary.RunSummary} has a record for
 * each section of {@code summary.json}, {@link dev.starling.summary.RunSummariser} fills it, and
 * {@link dev.starling.summary.SummaryJson} converts it to and from JSON.
 *
 * <p>An unknown value is null and has no JSON key; 0 means measured as 0. A value over learners is
 * kept as a {@link dev.starling.summary.Spread}.
 */
package dev.starling.summary;
