package dev.starling.ops.doctor;

import dev.starling.cluster.aeron.TransportChoice;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Settings of the node for which this machine is checked.
 *
 * @param cluster the cluster name
 * @param bind the node's address or host name; empty if not chosen yet
 * @param controlPort TCP port of the control plane, at least 1
 * @param dataPort UDP port for frames, at least 1
 * @param transport the transports that the node allows
 * @param lanes number of worker threads that run learners; empty for the default
 * @param driverParent directory in which the media driver keeps its files
 */
public record PlannedNode(
    String cluster,
    Optional<String> bind,
    int controlPort,
    int dataPort,
    TransportChoice transport,
    OptionalInt lanes,
    Path driverParent) {}
