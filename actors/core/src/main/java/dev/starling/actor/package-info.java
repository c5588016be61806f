/**
 * The learner as an Akka actor: a mailbox around a slot on a lane (worker thread). Arithmetic,
 * clocks and frames are handled elsewhere. One message runs one mini-batch, so mixing happens
 * between steps and needs no lock. A learner's actor is unaware of cluster sharding.
 */
package dev.starling.actor;
