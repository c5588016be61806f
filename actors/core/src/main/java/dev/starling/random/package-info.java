/**
 * Named, seeded random streams that are passed as arguments and can be checkpointed. This package
 * depends on no other part of Starling.
 */
package dev.starling.random;
