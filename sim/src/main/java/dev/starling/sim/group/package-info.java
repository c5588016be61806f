/**
 * Groups in virtual time: the second host of {@link dev.starling.group}. Roster, lifecycle, gossip,
 * inbox and quantization are the production classes.
 *
 * <pre>
 *   GroupTraining       trains a built-in model in a group, for experiments
 *     VirtualGroup      the event queue, and the links between machines
 *       VirtualMember   a trainer, its shared memory, and a VirtualNode that can be restarted
 * </pre>
 *
 * <p>Not simulated: encryption, the refusal of members with another layout, retransmission, and the
 * time that computing takes in a node. A duty cycle is atomic, so races between a trainer and its
 * node inside one cycle are left to the tests of real members.
 */
package dev.starling.sim.group;
