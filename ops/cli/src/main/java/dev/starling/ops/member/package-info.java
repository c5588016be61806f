/** The messages between {@code starling member} and the trainer's process that has started it. */
package dev.starling.ops.member;
