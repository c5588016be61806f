/**
 * The commands of {@code starling}, a class for each: what it is called, what it takes and what it
 * does with that.
 */
package dev.starling.ops.command;
