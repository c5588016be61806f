package dev.starling.ops.doctor;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The node that this machine shall run.
 *
 * @param cluster name of its cluster
 * @param bind its address or name; empty when none is chosen yet
 * @param controlPort TCP port of the control plane, from 1; frames take the next one, over UDP
 * @param lanes threads that run learners; empty for the default
 * @param driverParent where the media driver keeps its files
 */
public record PlannedNode(
    String cluster, Optional<String> bind, int controlPort, OptionalInt lanes, Path driverParent) {}
