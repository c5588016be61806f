/**
 * Preflight checks of whether this machine can run a node. {@link
 * dev.starling.ops.doctor.MachineReader} collects {@link dev.starling.ops.doctor.MachineFacts}, and
 * {@link dev.starling.ops.doctor.Doctor} evaluates them without accessing the machine.
 */
package dev.starling.ops.doctor;
