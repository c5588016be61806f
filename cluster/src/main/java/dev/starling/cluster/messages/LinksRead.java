package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.measure.LinkPart;

/**
 * One page of a node's link statistics, read after the clocks have stopped.
 *
 * @param part empty if the node does not know the run
 */
public record LinksRead(LinkPart part) implements ControlMessage {}
