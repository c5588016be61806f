/** Checks of arguments, with uniform error texts. */
package dev.starling.check;
